import 'server-only';
import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { expecting } from '@/lib/core/input/rule';
import { checkReplicas, replicaView } from '@/lib/operations/replicas/health/check';
import { repairsOf } from '@/lib/operations/replicas/health/diagnose';
import { problemKinds, type ReplicaView, repairKinds } from '@/lib/operations/replicas/health/types';
import { dataOf, figuresOf, onlyOn, partitionsOf, tableDetail } from '@/lib/workspace/data/data';
import { firstRows } from '@/lib/workspace/data/first-rows';
import { TableRef } from '@/lib/workspace/data/types';
import { request } from '../request';
import { Text, Time } from '../schemas';

const ReplicaReport = z.object({
  checkedAt: Time.optional(),
  failure: Text.optional().describe(
    'Why the last replica check failed. If this field is present, the rest of the report comes from an earlier check.',
  ),
  chunks: z.number(),
  offline: z.array(z.string()).describe('The data nodes that could not be checked.'),
  unknown: z
    .array(z.string())
    .optional()
    .describe('The data nodes that the leader lists but that are not registered in Deck.'),
  counts: z
    .record(z.string(), z.number().optional())
    .describe('The number of chunks with each kind of problem.'),
  problems: z
    .array(
      z.object({
        id: z
          .string()
          .describe('The chunk ID. Pass it to the `repair-replicas` operation to repair this chunk.'),
        path: z.string(),
        kind: z.enum(problemKinds),
        cold: z
          .boolean()
          .optional()
          .describe('The chunk is in cold storage, so DolphinDB neither recovers nor copies it.'),
        repairs: z
          .array(z.enum(repairKinds))
          .describe('The repair methods that can fix this problem, with the least invasive first.'),
        replicas: z.array(z.object({ alias: z.string(), version: z.number(), state: z.string() })),
      }),
    )
    .describe('Lists only the most serious replica problems. The totals in `counts` include every problem.'),
});

const reportOf = ({ checkedAt, problems, ...report }: ReplicaView): z.input<typeof ReplicaReport> => ({
  ...report,
  checkedAt: checkedAt === undefined ? undefined : new Date(checkedAt).toISOString(),
  problems: problems.map((problem) => ({ ...problem, repairs: repairsOf(problem) })),
});

const OfTable = OfCluster.extend(TableRef.shape);
const Alias = z
  .string()
  .regex(/^[\w.-]{1,200}$/, expecting({ en: 'a node alias', zh: '节点别名' }, 'datanode1'));
/** Separated by commas. */
const Aliases = z
  .string()
  .transform((list) => list.split(','))
  .pipe(z.array(Alias).max(1000));

const read = { method: 'GET', role: 'viewer' } as const;
const postedRead = { method: 'POST', exempt: 'reads' } as const;

export const data = {
  listTables: request({ ...read, input: OfCluster, run: ({ clusterId }) => dataOf(clusterId) }),
  listTablesOnlyOn: request({
    ...read,
    input: OfCluster.extend({ nodes: Aliases }),
    run: ({ clusterId, nodes }) => onlyOn(clusterId, nodes),
  }),
  getTableFigures: request({
    ...postedRead,
    // It counts each table's rows, so it is never repeated by itself.
    subjects: [],
    role: 'viewer',
    input: OfCluster.extend({ tables: z.array(TableRef).min(1).max(50) }),
    run: ({ clusterId, tables }) => figuresOf(clusterId, tables),
  }),
  getTable: request({
    ...read,
    input: OfTable,
    run: ({ clusterId, ...table }) => tableDetail(clusterId, table),
  }),
  listPartitions: request({
    ...read,
    input: OfTable.extend({ offset: z.coerce.number().int().min(0) }),
    run: ({ clusterId, offset, ...table }) => partitionsOf(clusterId, table, offset),
  }),
  /** Rows are private data, so this needs the role that runs queries, and writes an audit entry. */
  readFirstRows: request({
    ...postedRead,
    subjects: [],
    role: 'operator',
    input: OfTable,
    run: ({ clusterId, ...table }, actor, { user }) => firstRows(clusterId, table, user, actor),
  }),
  getReplicas: request({
    ...read,
    path: '/clusters/{clusterId}/replicas',
    tag: 'Clusters',
    summary: 'Get the result of the last replica check',
    output: ReplicaReport,
    run: ({ clusterId }) => replicaView(clusterId),
    forApi: reportOf,
  }),
  checkReplicas: request({
    ...postedRead,
    path: '/clusters/{clusterId}/replicas/check',
    tag: 'Clusters',
    summary: 'Compare every replica now',
    role: 'operator',
    output: ReplicaReport,
    async run({ clusterId }) {
      await checkReplicas(clusterId, { full: true });
      return replicaView(clusterId);
    },
    forApi: reportOf,
  }),
};
