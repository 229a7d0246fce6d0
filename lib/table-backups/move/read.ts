import 'server-only';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { isKeptTable } from '@/lib/core/names/restore-names';
import { type AccountRight, serverAccounts, serverGroups } from '@/lib/protocols/dolphindb/accounts';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { treeWithoutSystemTables } from '@/lib/protocols/dolphindb/database-tree';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { chunkFilter, listedChunksOf, replicasOf } from '@/lib/protocols/dolphindb/table-chunks';
import { countRows, type TableName, tableSchema } from '@/lib/protocols/dolphindb/tables';
import { limitLines } from '@/lib/protocols/dolphindb/user-limits';
import { ifRunning } from '../backup/inventory';
import { objectOf } from '../restore/facts';
import { ASK_MS } from '../restore/source';
import { userDatabases } from '../restore-points/selection';
import type { Entry, TableVersion } from './types';

export const READING = { timeoutMs: 60_000 };

/** For `catch`: what a node or host did not report is unknown. */
export function unread(error: unknown): undefined {
  if (!isAppError(error)) throw error;
}

/** Runs `work` on the first node with data that responds. Throws SERVER-MOVE-DOWN. */
export async function onData<T>(
  cluster: ResolvedCluster,
  work: (session: DdbSession) => Promise<T>,
): Promise<T> {
  for (const node of dataHoldersOf(cluster)) {
    const answer = await ifRunning(cluster.id, node, async (session) => ({ value: await work(session) }));
    if (answer) return answer.value;
  }
  throw new AppError('SERVER-MOVE-DOWN', {
    en: `${cluster.name} is not responding.`,
    zh: `${cluster.name} 没有响应。`,
    remedy: {
      en: 'Start it on its Overview tab, then try again.',
      zh: '请在其“概览”页启动后重试。',
      targets: ['page overview'],
    },
  });
}

export async function userTables(session: DdbSession): Promise<TableName[]> {
  return userDatabases(await treeWithoutSystemTables(session, READING)).flatMap(({ path, tables }) =>
    tables.map((name) => ({ database: path, name })),
  );
}

async function versionOf(session: DdbSession, table: TableName): Promise<string | undefined> {
  const filter = await chunkFilter(session, table);
  if (!filter) return undefined;
  const chunks = [...(await replicasOf(session, filter)), ...(await listedChunksOf(session, filter))];
  return sha256([...new Set(chunks.map(({ id, version }) => `${id}:${version}`))].sort().join()).slice(0, 16);
}

/** Call on a standalone server. Versions reveal updates that leave the number of rows unchanged. */
export async function tableVersions(session: DdbSession): Promise<TableVersion[]> {
  const found: TableVersion[] = [];
  for (const table of await userTables(session))
    found.push({ name: objectOf(table), version: await versionOf(session, table).catch(unread) });
  return found;
}

/** Reads the definition and row count of the `wanted` tables, or of all. */
export async function tableEntries(session: DdbSession, wanted?: Set<string>): Promise<Entry[]> {
  const tables = (await userTables(session)).filter((table) => wanted?.has(objectOf(table)) ?? true);
  return readEach(session, tables, async (each, table) => {
    const schema = await tableSchema(each, table, READING).catch(unread);
    return {
      name: objectOf(table),
      rows: await countRows(each, table, READING).catch(unread),
      traits: schema && [
        schema.engine,
        ...schema.columns.map(({ name, type }) => `${name} ${type}`),
        ...schema.partitionedBy.map(({ column, scheme }) => `${scheme}(${column})`),
      ],
    };
  });
}

/** Permissions follow a table that a restore renames and keeps, so those are no difference. */
const rightLines = (rights: AccountRight[]): string[] =>
  rights.flatMap(({ right, allowed, objects }) =>
    (objects.length > 0 ? objects : ['*'])
      .filter((object) => !isKeptTable(object))
      .map((object) => `${allowed ? 'grant' : 'deny'} ${right} ${object}`),
  );

/** Returns the groups, and all users except `admin`. */
export function accountEntries(cluster: ResolvedCluster): Promise<{ user: Entry[]; group: Entry[] }> {
  return onLeaderOf(cluster, ASK_MS, async (session) => ({
    user: (await serverAccounts(session, READING)).map(({ name, isAdmin, groups, rights, limits }) => ({
      name,
      traits: [
        ...(isAdmin ? ['isAdmin'] : []),
        ...groups.map((group) => `group ${group}`),
        ...rightLines(rights),
        ...limitLines(limits, isAdmin),
      ],
    })),
    group: (await serverGroups(session, READING)).map(({ name, members, rights }) => ({
      name,
      traits: [...members.map((member) => `user ${member}`), ...rightLines(rights)],
    })),
  }));
}

/** Returns the names of the old server's accounts that the cluster uses too. */
export async function sharedAccounts(
  source: ResolvedCluster,
  target: ResolvedCluster,
): Promise<{ users: string[]; groups: string[] }> {
  const [ours, theirs] = await Promise.all([accountEntries(source), accountEntries(target)]);
  const taken = new Set([...theirs.user, ...theirs.group].map(({ name }) => name));
  const shared = (entries: Entry[]) => entries.map(({ name }) => name).filter((name) => taken.has(name));
  return { users: shared(ours.user), groups: shared(ours.group) };
}
