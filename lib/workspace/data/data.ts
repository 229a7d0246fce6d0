import 'server-only';
import pMap from 'p-map';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { specOf } from '@/lib/cluster/records/resolve-cluster';
import { sharedNodes } from '@/lib/cluster/records/resolve-nodes';
import { noDataNode } from '@/lib/cluster/time-partitions/read';
import { toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { placementsOf } from '@/lib/core/topology/replicas';
import { holdsData } from '@/lib/core/topology/roles';
import { workingNodes } from '@/lib/monitoring/status/working-nodes';
import { singleCopyTables } from '@/lib/protocols/dolphindb/chunks';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { withFixedLimits } from '@/lib/protocols/dolphindb/overdue';
import { scansSlowly } from '@/lib/protocols/dolphindb/scans';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import {
  countRows,
  partitionRows,
  partitionStates,
  type TableSchema,
  type TabletSum,
  tableSchema,
  tabletSums,
} from '@/lib/protocols/dolphindb/tables';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
import { markOf, onlyThere, readPartition, tableLines } from './read';
import type { DataList, OnlyThere, PartitionPage, TableDetail, TableFigures, TableRef } from './types';

const ASK_MS = 10_000;
/** Nodes stat every file for this. */
const MEASURE_MS = 60_000;
const PARALLEL = 16;
export const PARTITIONS_PAGE = 50;

interface Asked {
  nodes: NodeArgs[];
  account: DdbCredentials;
}

const notRunning = {
  en: 'It is not running, or Deck cannot reach it.',
  zh: '节点未运行，或 Deck 无法连接。',
};

/** Returns the data nodes that are not among the running ones. */
export const absentNodes = (all: NodeArgs[], running: NodeArgs[]): DataList['missed'] =>
  all
    .filter((node) => holdsData(node) && !running.some(({ alias }) => alias === node.alias))
    .map(({ alias }) => ({ node: alias, why: notRunning }));

async function dataNodes(clusterId: string): Promise<Asked> {
  const nodes = (await workingNodes(clusterId)).filter(holdsData);
  return { nodes, account: await consoleAccount(clusterId, nodes) };
}

/** Runs `work` on any data node, since each sees all tables. */
async function onData<T>({ nodes, account }: Asked, work: (session: DdbSession) => Promise<T>): Promise<T> {
  const [first] = nodes;
  if (!first) throw noDataNode();
  return onNode(first, account, ASK_MS, work);
}

/** Returns each data node's share of all tables, or of one, and the nodes that are down or did not respond. */
async function measure(clusterId: string, { nodes, account }: Asked, table?: TableRef) {
  const missed = absentNodes(await sharedNodes(clusterId), nodes);
  const parts = await pMap(
    nodes,
    async (node) => {
      const ask = (session: DdbSession) => tabletSums(session, table, { timeoutMs: MEASURE_MS });
      const sums = await onNode(node, account, ASK_MS, ask).catch((error): TabletSum[] => {
        missed.push({ node: node.alias, why: toAppError(error).text });
        return [];
      });
      return sums.map((sum) => ({ ...sum, node: node.alias }));
    },
    { concurrency: PARALLEL },
  );
  return { sums: parts.flat(), missed };
}

async function inspect(clusterId: string): Promise<DataList> {
  const asked = await dataNodes(clusterId);
  if (asked.nodes.length === 0) return { nodes: 0, tables: [], empty: [], missed: [] };
  const [tree, { sums, missed }] = await Promise.all([
    onData(asked, (session) => databaseTree(session, { timeoutMs: ASK_MS })),
    measure(clusterId, asked),
  ]);
  return {
    nodes: asked.nodes.length,
    tables: tableLines(tree, sums),
    empty: tree.flatMap(({ path, tables }) => (tables.length === 0 ? [path] : [])),
    missed,
  };
}

const checks = () => singleton('data-looks', () => new Map<string, Promise<DataList>>());

/**
 * Returns a cluster's tables with their sizes. Concurrent callers share one result. Throws NOT-FOUND, the errors of
 * `consoleAccount`, and the first data node's error.
 */
export function dataOf(clusterId: string): Promise<DataList> {
  const underWay = checks().get(clusterId);
  if (underWay) return underWay;
  const list = inspect(clusterId).finally(() => checks().delete(clusterId));
  checks().set(clusterId, list);
  return list;
}

const pathIn = ({ database, mark }: TableRef, { ownChunks }: Pick<TableSchema, 'ownChunks'>) => ({
  database,
  ...(ownChunks && mark && { mark }),
});

/**
 * Returns the row count, partition count and engine of the given tables, in order. Values still unknown after ten
 * seconds are omitted. Any other failure becomes the table's `problem`.
 */
export async function figuresOf(clusterId: string, tables: TableRef[]): Promise<TableFigures[]> {
  const deadline = performance.now() + ASK_MS;
  const left = () => ({ timeoutMs: Math.max(1, deadline - performance.now()) });
  const found: (TableFigures & { schema?: TableSchema })[] = tables.map(() => ({}));
  const noting = (figures: TableFigures[], work: Promise<unknown>) =>
    work.catch((error: unknown) => {
      const { code, text } = toAppError(error);
      if (code !== 'DDB-TIMEOUT') for (const each of figures) each.problem ??= text;
    });
  const ask = async (session: DdbSession, i: number, read: () => Promise<object>): Promise<void> => {
    const figures = found[i] as (typeof found)[number];
    if (session.open)
      await noting(
        [figures],
        read().then((more) => Object.assign(figures, more)),
      );
  };
  // No batches: a table that hangs would use up the time of those ahead of it.
  await onData(await dataNodes(clusterId), (session) =>
    withFixedLimits(async () => {
      for (const [i, table] of tables.entries()) {
        await ask(session, i, async () => ({ schema: await tableSchema(session, table, left()) }));
        await ask(session, i, async () => ({ rows: await countRows(session, table, left()) }));
      }
    }),
  );
  await noting(
    found,
    onClusterLeader(clusterId, async (session) => {
      for (const [i, table] of tables.entries()) {
        const { schema } = found[i] as (typeof found)[number];
        // Each count is a scan.
        if (performance.now() > deadline || scansSlowly(session.site)) break;
        if (!schema) continue;
        // A table without a mark has no rows on any node.
        const states =
          schema.ownChunks && !table.mark
            ? {}
            : await partitionStates(session, pathIn(table, schema), left());
        Object.assign(found[i] as object, { partitions: sum(Object.values(states)) });
      }
    }),
  );
  return found.map(({ schema, ...figures }) => ({ ...figures, ...(schema && { engine: schema.engine }) }));
}

const sum = (numbers: number[]) => numbers.reduce((all, one) => all + one, 0);

/** Returns a table's structure and each data node's share of it. */
export async function tableDetail(clusterId: string, table: TableRef): Promise<TableDetail> {
  const asked = await dataNodes(clusterId);
  const { schema, rows } = await onData(asked, async (session) => ({
    schema: await tableSchema(session, table, { timeoutMs: ASK_MS }),
    rows: await countRows(session, table, { timeoutMs: ASK_MS }),
  }));
  const { sums, missed } = await measure(clusterId, asked, table);
  const [first] = sums;
  const nodes = sums.map(({ node, rows: here, bytes, partitions }) => ({
    node,
    rows: here,
    bytes,
    partitions,
  }));
  return { schema, rows, nodes, missed, ...(first && schema.ownChunks && { mark: markOf(first.example) }) };
}

/** Returns some of a table's partitions with their replicas. Pass the `mark` that `tableDetail` returned. */
export async function partitionsOf(
  clusterId: string,
  table: TableRef,
  offset: number,
): Promise<PartitionPage> {
  const running = new Set((await workingNodes(clusterId)).map(({ alias }) => alias));
  const spec = await specOf({ id: clusterId });
  const wanted = sum((spec ? placementsOf(spec) : []).map(({ copies }) => copies));
  const options = { timeoutMs: ASK_MS };
  return onClusterLeader(clusterId, async (session) => {
    const states = await partitionStates(session, table, options);
    const page = { offset, limit: PARTITIONS_PAGE };
    const total = sum(Object.values(states));
    return {
      total,
      incomplete: total - (states.COMPLETE ?? 0) - (states.CONSTRUCTING ?? 0),
      partitions: (await partitionRows(session, table, page, options)).map((row) =>
        readPartition(row, table, running, wanted),
      ),
    };
  });
}

/** Returns the tables with partitions that have no running replica outside the given nodes. */
export async function onlyOn(clusterId: string, away: string[]): Promise<OnlyThere[]> {
  const online = (await workingNodes(clusterId)).filter(holdsData);
  const names = online.map(({ alias }) => alias);
  const locations = await onClusterLeader(clusterId, (session) =>
    singleCopyTables(session, away, names, { timeoutMs: ASK_MS }),
  );
  return locations.length === 0 ? [] : onlyThere(locations, (await dataOf(clusterId)).tables);
}
