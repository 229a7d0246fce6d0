import 'server-only';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Access, requireOn } from '@/lib/core/access/access';
import { isAppError, messageAndRemedy } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { functionViews } from '@/lib/protocols/dolphindb/plugins';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { json } from '@/lib/runs/store';
import { differences, keysOf } from './differences';
import { leftBehind } from './left-behind';
import { accountEntries, onData, READING, tableEntries, tableVersions } from './read';
import { getMove } from './store';
import type { Comparison, Contents, Entry } from './types';
import { moveRun } from './view';

const notRestored: Text = {
  en: 'The move’s latest backup has not been restored completely.',
  zh: '本次迁移的最新备份尚未完成恢复。',
};

async function readSide(
  cluster: ResolvedCluster,
  tables: (session: DdbSession) => Promise<Entry[]>,
): Promise<Contents & { problems: Text[] }> {
  const problems: Text[] = [];
  async function attempt<T>(what: Text, reading: Promise<T>): Promise<T | undefined> {
    let why: Text = { en: '', zh: '' };
    try {
      const value = await reading;
      if (value) return value;
    } catch (error) {
      if (!isAppError(error)) throw error;
      why = messageAndRemedy(error);
    }
    problems.push({
      en: `Deck could not read the ${what.en} of ${cluster.name}. ${why.en}`.trim(),
      zh: `无法读取 ${cluster.name} 的${what.zh}。${why.zh}`,
    });
    return undefined;
  }
  const [table, accounts, views] = await Promise.all([
    attempt({ en: 'tables', zh: '表' }, onData(cluster, tables)),
    attempt({ en: 'accounts', zh: '账户' }, accountEntries(cluster)),
    attempt(
      { en: 'function views', zh: '函数视图' },
      onData(cluster, (session) => functionViews(session, READING)),
    ),
  ]);
  return { problems, table, ...accounts, 'function-view': views?.map(({ name }) => ({ name, traits: [] })) };
}

/** The versions are read last, so that a write during the count shows too. */
async function versionedTables(session: DdbSession): Promise<Entry[]> {
  const entries = new Map((await tableEntries(session)).map((entry) => [entry.name, entry]));
  return (await tableVersions(session)).map((table) => ({ ...entries.get(table.name), ...table }));
}

/** Compares the running server with the running cluster, and stores the result. Throws SERVER-MOVE-NONE. */
export async function compareMove(access: Access, clusterId: string): Promise<Comparison> {
  const { targetId, backupRunId, restoreRunId, versions, copied } = await getMove(clusterId);
  requireOn(access, 'operator', targetId);
  const at = new Date().toISOString();
  const isRestored = (await moveRun(restoreRunId))?.status === 'succeeded';
  const server = await resolveCluster(clusterId);
  const cluster = await resolveCluster(targetId);
  const [source, left] = await Promise.all([readSide(server, versionedTables), leftBehind(server, cluster)]);
  const wanted = new Set(
    [...keysOf(source), ...(copied ?? [])].flatMap((key) => /^table (.*)/.exec(key)?.[1] ?? []),
  );
  const target = await readSide(cluster, (session) => tableEntries(session, wanted));
  const comparison: Comparison = {
    at,
    // Until the restore is done, a table of the same name may hold anything.
    ...differences(source, target, (isRestored && versions) || [], copied ?? []),
    problems: [...(isRestored ? [] : [notRestored]), ...source.problems, ...target.problems],
    leftBehind: left,
  };
  // A run that has started since makes the result obsolete.
  await db().serverMove.updateMany({
    where: { clusterId, targetId, backupRunId, restoreRunId },
    data: { comparison: json(comparison) },
  });
  return comparison;
}
