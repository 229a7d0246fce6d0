// What is read once for the whole cluster.
import 'server-only';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { treeWithoutSystemTables } from '@/lib/protocols/dolphindb/database-tree';
import {
  abortedTasks,
  databaseScheme,
  type RecentChunk,
  recentChunks,
  settingOf,
} from '@/lib/protocols/dolphindb/inspection';
import { unexpectedResult, wallTimeOf } from '@/lib/protocols/dolphindb/listing';
import { passwordTerm } from '@/lib/protocols/dolphindb/password-status';
import { listChunks } from '@/lib/protocols/dolphindb/replicas';
import { serverWallClock } from '@/lib/protocols/dolphindb/server-log';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';
import type { Scheme } from './partitions';
import type { OwnPassword } from './password-expiry';
import { CALL_MS, notRunning, type Round, visit } from './reader';
import type { Recoveries } from './replicas';
import type { SourceResult } from './types';

const RECENT_CHUNKS = 5000;
const MAX_TASKS = 500;
const NODES_TRIED = 3;

export interface LeaderFacts {
  recent: SourceResult<RecentChunk[]>;
  recoveries: SourceResult<Recoveries>[];
}

async function readRecoveries({ clean }: Round, session: DdbSession): Promise<Recoveries> {
  const tasks = await abortedTasks(session, MAX_TASKS);
  const ids = [...new Set(tasks.map(({ id }) => id))];
  return {
    aborted: tasks.map((task) => ({ ...task, reason: clean(task.reason) })),
    chunks: ids.length > 0 ? await listChunks(session, ids) : [],
    copies: Number(await settingOf(session, 'dfsReplicationFactor')) || 2,
  };
}

const noLeader = { source: '', why: { en: 'Deck has not found a leader.', zh: 'Deck 未找到 leader。' } };

function leaderOf({ nodes, status }: Round) {
  const candidates = nodes.filter(holdsMetadata);
  return candidates.find(({ alias }) => candidates.length === 1 || alias === status?.leader?.alias);
}

export async function readPassword(round: Round): Promise<SourceResult<OwnPassword>> {
  const leader = leaderOf(round);
  if (!leader) return noLeader;
  const options = { timeoutMs: CALL_MS };
  const read = async (session: DdbSession): Promise<OwnPassword> => {
    const { user } = await consoleAccount(round.clusterId, [leader]);
    const term = await passwordTerm(session, user, options);
    return term ? { user, term: { ...term, now: await serverWallClock(session, options) } } : { user };
  };
  return visit(round, leader, (ask) => ask(read, ''));
}

export async function readLeader(round: Round): Promise<LeaderFacts> {
  const leader = leaderOf(round);
  if (!leader) return { recent: noLeader, recoveries: [noLeader] };
  return visit(round, leader, async (ask) => ({
    recoveries: holdsData(leader) ? [] : [await ask((session) => readRecoveries(round, session), '')],
    recent: await ask((session) => recentChunks(session, RECENT_CHUNKS), ''),
  }));
}

async function listDatabases(session: DdbSession): Promise<{ now: number; paths: string[] }> {
  const now = wallTimeOf(scalar(await session.call('now', [], { timeoutMs: CALL_MS })));
  if (now === undefined) throw unexpectedResult('now');
  return {
    now,
    paths: (await treeWithoutSystemTables(session, { timeoutMs: CALL_MS })).map(({ path }) => path),
  };
}

/** Reads every database's scheme from the first data node that lists them. */
export async function readSchemes(round: Round): Promise<SourceResult<Scheme>[]> {
  const running = round.nodes.filter((node) => holdsData(node) && !round.down.has(node.alias));
  let schemes: SourceResult<Scheme>[] = [{ source: '', why: notRunning }];
  for (const node of running.slice(0, NODES_TRIED)) {
    schemes = await visit(round, node, async (ask) => {
      const listed = await ask(listDatabases, '');
      if ('why' in listed) return [listed];
      const { now, paths } = listed.value;
      const read: SourceResult<Scheme>[] = [];
      for (const path of paths)
        read.push(await ask(async (session) => ({ ...(await databaseScheme(session, path)), now }), path));
      return read;
    });
    if (schemes[0]?.source !== '') break;
  }
  return schemes;
}
