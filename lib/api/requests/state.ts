import 'server-only';
import { z } from 'zod';
import { answersFor } from '@/lib/alerts/incidents/answers';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { withFailedHosts } from '@/lib/cluster/observe/run-ways';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { wantedClusters } from '@/lib/core/access/access';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { db } from '@/lib/platform/db/client';
import { holdRefusals } from '@/lib/state/allowed';
import { Answers, publishedAnswers } from '../answers';
import { requireDeployed } from '../existing-cluster';
import { changeSources } from '../open-items/changes';
import { hostSources, remains } from '../open-items/hosts';
import { OpenItem, published, type Source } from '../open-items/item';
import { causesOf, requests, runs } from '../open-items/runs';
import { request } from '../request';
import { EpochMs } from '../schemas';

const Answer = z.enum(['yes', 'no', 'unknown']);

const Host = z.object({
  id: z.string(),
  address: z.string(),
  access: z.enum(['reachable', 'no-ssh', 'unreachable', 'unknown']).describe('What Deck can reach of it.'),
  seenByPeers: Answer.describe('Whether the cluster’s other hosts reach it.'),
  rebootedAt: EpochMs.optional(),
  emptied: z.boolean().optional().describe('It has lost its installation or its data.'),
  unwritable: z.boolean().optional().describe('Its nodes cannot write to their directories.'),
  maintenance: z.enum(['entering', 'down', 'leaving']).optional(),
  declaredLost: z.boolean().optional(),
  skipped: z
    .array(z.object({ operation: z.string(), at: EpochMs }))
    .optional()
    .describe('The operations that it missed while it was unreachable.'),
});

const Node = z.object({
  alias: z.string(),
  role: z.string(),
  host: z.string(),
  condition: z
    .enum(['running', 'slow', 'starting', 'unresponsive', 'stopped', 'down', 'held', 'unknown'])
    .describe('`stopped` is on purpose, and `down` is not. Something keeps a `held` node from starting.'),
  inContact: Answer.describe('Whether it is in contact with the rest of the cluster.'),
  since: EpochMs.optional(),
  version: z.string().optional(),
});

export const clusterState = {
  getState: request({
    method: 'GET',
    path: '/clusters/{clusterId}/state',
    tag: 'Clusters',
    summary: 'Get what works, why not, and the next step',
    role: 'viewer',
    output: Answers.extend({ hosts: z.array(Host), nodes: z.array(Node) }),
    async run({ clusterId }, actor) {
      await requireDeployed(clusterId);
      const state = await observedState(clusterId);
      const { name, hosts, nodes } = state;
      return { ...publishedAnswers(await answersFor(state, actor.access), name), hosts, nodes };
    },
  }),
  getOpenItems: request({
    method: 'GET',
    path: '/open-items',
    tag: 'Clusters',
    summary: 'Get the unfinished work of clusters, with the commands that close it',
    role: 'viewer',
    on: 'any',
    input: z.object({
      clusterId: z.string().max(100).optional(),
      leftBy: z
        .string()
        .max(2000)
        .optional()
        .describe('Only what these runs or change requests left open: ids, separated by commas.'),
    }),
    output: z.object({ open: z.array(OpenItem) }),
    async run({ clusterId, leftBy }, actor) {
      const clusters = await db().cluster.findMany({
        where: { id: wantedClusters(actor.access, clusterId) },
        select: { id: true, name: true, deployedAt: true },
        orderBy: { name: 'asc' },
      });
      const open: OpenItem[] = [];
      for (const cluster of clusters) {
        const sources: Source[] = [
          runs,
          (each) => requests(each, actor),
          ...(cluster.deployedAt ? [...changeSources, ...hostSources] : [remains]),
        ];
        const state = await withFailedHosts(await observedState(cluster.id));
        const subject = { ...cluster, state };
        const found = await Promise.all(sources.map((source) => source(subject)));
        const causes = leftBy === undefined ? undefined : await causesOf(cluster.id, leftBy.split(','));
        for (const item of found.flat())
          if (!causes || causes.some((cause) => item.isLeftBy?.(cause)))
            open.push(await published(subject, item));
      }
      return { open };
    },
  }),
  /** Which unfinished operation keeps the cluster from starting. */
  getStartBlocker: request({
    method: 'GET',
    role: 'operator',
    input: OfCluster,
    run: async ({ clusterId }) =>
      holdRefusals(await recordedState(clusterId), { operation: 'start', input: {} })[0] ?? null,
  }),
};
