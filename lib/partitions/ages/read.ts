import 'server-only';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { datedDatabase, noDataNode } from '@/lib/cluster/time-partitions/read';
import { groupBy } from '@/lib/core/group-by';
import { singleton } from '@/lib/core/singleton';
import { workingNodes } from '@/lib/monitoring/status/working-nodes';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { type DatabaseLayout, databaseLayout } from '@/lib/protocols/dolphindb/database-layout';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { absentNodes, dataOf } from '@/lib/workspace/data/data';
import type { DataList } from '@/lib/workspace/data/types';
import { agesOf, lastDayOf } from './figures';
import type { DatabaseAges, TimeDatabase, TimeDatabases } from './types';

const ASK_MS = 10_000;
/** For the schemes of all databases together. */
const LIST_MS = 20_000;

async function dataNodes(cluster: ResolvedCluster) {
  const working = new Set((await workingNodes(cluster.id)).map(({ alias }) => alias));
  const nodes = dataHoldersOf(cluster);
  const running = nodes.filter(({ alias }) => working.has(alias));
  return { running, down: absentNodes(nodes, running) };
}

function largestFirst({ tables, empty }: DataList): TimeDatabase[] {
  const sized = [...groupBy(tables, ({ database }) => database)].map(([database, own]) => {
    const known = own.flatMap(({ bytes }) => bytes ?? []);
    return { database, bytes: known.length > 0 ? known.reduce((a, b) => a + b) : undefined };
  });
  sized.sort((a, b) => (b.bytes ?? -1) - (a.bytes ?? -1));
  return [...sized, ...empty.map((database) => ({ database, bytes: 0 }))];
}

async function layoutOf(
  session: DdbSession,
  { database }: TimeDatabase,
): Promise<DatabaseLayout | undefined> {
  if (!session.open) return undefined;
  return databaseLayout(session, database, { timeoutMs: ASK_MS }).catch((error: unknown) => {
    if (!isDdbError(error)) throw error;
    return undefined;
  });
}

/** Lists the databases with a time partition. Shares its scans with the list of tables. Throws DATA-NO-NODE. */
export async function timeDatabases(clusterId: string): Promise<TimeDatabases> {
  const [list, cluster] = await Promise.all([dataOf(clusterId), resolveCluster(clusterId)]);
  const { running } = await dataNodes(cluster);
  const node = running.find(({ alias }) => !list.missed.some((each) => each.node === alias)) ?? running[0];
  if (!node) throw noDataNode();
  const found: TimeDatabases = { databases: [], unread: [], missed: list.missed };
  const all = largestFirst(list);
  const account = await consoleAccount(clusterId, [node]);
  // Only a shared session reads in batches.
  const layouts = await sharingSessions(() =>
    onNode(node, account, ASK_MS, (session) => readEach(session, all, layoutOf, { forMs: LIST_MS })),
  );
  for (const [at, each] of all.entries()) {
    const layout = layouts[at];
    if (!layout?.isComplete) found.unread.push(each.database);
    else if (layout.dateLevels.length > 0)
      found.databases.push({ ...each, retention: layout.retention, until: lastDayOf(layout.dateLevels) });
  }
  return found;
}

async function measure(clusterId: string, database: string): Promise<DatabaseAges> {
  const cluster = await resolveCluster(clusterId);
  const { running, down } = await dataNodes(cluster);
  if (running.length === 0) throw noDataNode();
  return agesOf(await datedDatabase(cluster, database, { missed: down }));
}

const underWay = () => singleton('database-ages', () => new Map<string, Promise<DatabaseAges>>());

/** Returns a database's size by month. Concurrent callers share one result. Throws like `datedDatabase`. */
export function databaseAges(clusterId: string, database: string): Promise<DatabaseAges> {
  const key = `${clusterId} ${database}`;
  const ages = underWay().get(key) ?? measure(clusterId, database).finally(() => underWay().delete(key));
  underWay().set(key, ages);
  return ages;
}
