// Lists the databases and tables, less often where that is much work for the controller.
import 'server-only';
import { singleton } from '@/lib/core/singleton';
import { type DatabaseEntry, treeWithoutSystemTables } from '@/lib/protocols/dolphindb/database-tree';
import { PROBE_CALL } from '@/lib/protocols/dolphindb/table-probes';
import { userDatabases } from '@/lib/table-backups/restore-points/selection';
import { anySession, type Reader } from './readers';

const SLOW_MS = 1000;
const MOST_ROUNDS = 10;

interface List {
  at: number;
  databases: DatabaseEntry[];
}
type Kept = Map<string, List & { state: string; rounds: number }>;

const kept = (): Kept => singleton('probe-lists', (): Kept => new Map());

export const listDatabases = async (readers: Reader[]): Promise<DatabaseEntry[]> =>
  userDatabases(await treeWithoutSystemTables(anySession(readers), PROBE_CALL));

export function forgetList(clusterId: string): void {
  kept().delete(clusterId);
}

/** Reuses a list that was slow to get, while `state` stays the same. */
export async function recentList(
  clusterId: string,
  state: string,
  list: () => Promise<DatabaseEntry[]>,
): Promise<List> {
  const last = kept().get(clusterId);
  if (last?.state === state && last.rounds++ < MOST_ROUNDS) return last;
  forgetList(clusterId);
  const began = performance.now();
  const fresh = { at: Date.now(), databases: await list() };
  if (performance.now() - began >= SLOW_MS) kept().set(clusterId, { ...fresh, state, rounds: 1 });
  return fresh;
}
