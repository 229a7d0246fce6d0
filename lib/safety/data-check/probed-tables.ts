// What Health has learnt about tables since a run last read them. It tells earlier damage from that of a start.
import 'server-only';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import type { Reads } from './types';

type Readability = Map<string, boolean>;

const byCluster = (): Map<string, Readability> =>
  singleton('probed-tables', () => new Map<string, Readability>());

export function noteProbed(clusterId: string, table: string, isReadable: boolean): void {
  byCluster().set(clusterId, (byCluster().get(clusterId) ?? new Map()).set(table, isReadable));
}

export function clearProbed(clusterId: string): void {
  byCluster().set(clusterId, new Map());
}

/** Returns a line of the `read-failed` alert's details. Stored lines are read back, so the format is fixed. */
export const failedReadLine = (alias: string, table: string, error: string | undefined): string =>
  `${alias}, ${table}: ${error}`;

/** Returns the tables that lines of `failedReadLine` name. */
export const failedTablesIn = (seen: string): string[] =>
  [...seen.matchAll(/^\S+, (dfs:\/\/.+?): /gm)].map(([, table = '']) => table);

/** After a restart of Deck, only the open alert is left. */
async function alerted(clusterId: string): Promise<Readability> {
  const alert = await db().alert.findFirst({ where: { clusterId, rule: 'read-failed', clearedAt: null } });
  return new Map(failedTablesIn(alert?.seen ?? '').map((table) => [table, false]));
}

/** Brings a run's reads up to date. Damage that failed a run does not become earlier damage by being seen again. */
export async function withProbed(clusterId: string, reads: Reads | undefined): Promise<Reads | undefined> {
  const probed = byCluster().get(clusterId) ?? (await alerted(clusterId));
  if (probed.size === 0) return reads;
  const lost = reads?.lost?.filter((table) => !probed.get(table)) ?? [];
  const tables = [...new Set([...(reads?.unreadable ?? []), ...probed.keys()])];
  return {
    readable: [],
    ...reads,
    lost,
    unreadable: tables.filter((table) => !probed.get(table) && !lost.includes(table)),
  };
}
