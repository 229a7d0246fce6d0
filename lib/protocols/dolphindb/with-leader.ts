import { setTimeout as wait } from 'node:timers/promises';
import { closeAfter } from '@/lib/core/async/closing';
import { callAndReply } from '@/lib/core/findings/cannot-tell';
import { DdbError, isDdbError, type Site } from './errors';
import {
  activeMaster,
  type FindLeaderOptions,
  findLeader,
  type LeaderView,
  openAnyone,
  recentLeader,
} from './leader';
import { repliesLate } from './reply-times';
import type { DdbSession } from './session';

export interface DdbCredentials {
  user: string;
  password: string;
}

export interface WithLeaderOptions extends FindLeaderOptions {
  /** How long to wait for a leader, in ms. An election takes 8 to 16 s with default settings. */
  electionMs?: number;
  signal?: AbortSignal;
  /** The leader that the caller has only just found. */
  found?: Site | null | undefined;
}

const DEFAULT_ELECTION_MS = 40_000;
const CONNECT_MS = 5000;
const BUSY_ROUNDS = 3;

const isAnyLate = (controllers: Site[]): boolean =>
  controllers.some(({ host, port }) => repliesLate(`${host}:${port}`));

/**
 * Returns an error if no controller is reachable and a different node responds at one of their addresses. An
 * election cannot fix that.
 */
function strangersOnly({ controllers }: LeaderView): DdbError | undefined {
  if (controllers.some(({ reachable }) => reachable)) return undefined;
  return controllers.find(({ error }) => isDdbError(error, 'DDB-OTHER-NODE'))?.error;
}

function noLeader(view: LeaderView | undefined, electionMs: number): DdbError {
  const all = view?.controllers ?? [];
  const down = all.filter((controller) => !controller.reachable).map(({ host, port }) => `${host}:${port}`);
  // A standalone server or an only controller holds no election.
  if (all.length === 1 && down.length === 1)
    return new DdbError('DDB-NOT-LEADER', {
      en: `DolphinDB at ${down[0]} did not respond for ${electionMs / 1000} s.`,
      zh: `${down[0]} 上的 DolphinDB 持续 ${electionMs / 1000} 秒没有应答。`,
      seen: all[0]?.error?.message,
      remedy: {
        en: 'Start it on the Overview tab. If it is running, check that Deck can reach its port.',
        zh: '请在“概览”页启动该节点。如已在运行，请检查 Deck 能否访问其端口。',
        targets: ['page overview'],
      },
    });
  if (view?.hiddenLeader)
    return new DdbError('DDB-NOT-LEADER', {
      en: `Deck cannot reach the leader, ${view.hiddenLeader}, although the other controllers follow it.`,
      zh: `其他控制节点仍以 ${view.hiddenLeader} 为 leader，但 Deck 无法连接它。`,
      seen: `no answer: ${down.join(', ')}`,
      remedy: {
        en: 'Check firewalls and routes from Deck’s machine to the leader’s host.',
        zh: '请检查 Deck 所在机器到 leader 所在主机的防火墙和路由。',
      },
    });
  const up = all.length - down.length;
  const seen = [
    ...(view?.untold ? [callAndReply(view.untold)] : []),
    ...(down.length > 0 ? [`no answer: ${down.join(', ')}`] : []),
    ...new Set(all.flatMap(({ error }) => (isDdbError(error, 'DDB-ERROR') && error.detail.seen) || [])),
  ];
  return new DdbError('DDB-NOT-LEADER', {
    en: `The cluster had no leader controller for ${electionMs / 1000} s. Controllers responding: ${up} of ${all.length}.`,
    zh: `集群持续 ${electionMs / 1000} 秒没有 leader：${all.length} 个控制节点中有 ${up} 个应答。`,
    seen: seen.join('\n') || undefined,
    remedy: {
      en: 'Start the controllers that are down. More than half of all controllers must be running.',
      zh: '请启动已停止的控制节点。运行中的控制节点必须超过半数。',
    },
  });
}

/** Slow controllers take long to ask in turn, so the last leader is first asked whether it still leads. */
async function unchangedLeader(
  controllers: Site[],
  { open = openAnyone, timeoutMs = CONNECT_MS }: FindLeaderOptions,
): Promise<Site | undefined> {
  const last = recentLeader(controllers);
  if (!last || !isAnyLate(controllers)) return undefined;
  try {
    const named = await closeAfter(await open(last, timeoutMs), (session) =>
      activeMaster(session, timeoutMs),
    );
    return named === last.alias ? last : undefined;
  } catch (error) {
    if (!isDdbError(error)) throw error;
    return undefined;
  }
}

/**
 * Runs `work` in a session on the leader, signed in if credentials are given, then closes the session. If a
 * follower or a controller that is not ready rejects the call, nothing was executed, so it retries until
 * `electionMs` has passed. Any other error from `work` is rethrown unchanged. Throws DDB-OTHER-NODE if only
 * unexpected nodes respond.
 */
export async function withLeader<T>(
  controllers: Site[],
  credentials: DdbCredentials | undefined,
  work: (session: DdbSession, leader: Site) => Promise<T>,
  options: WithLeaderOptions = {},
): Promise<T> {
  const { electionMs = DEFAULT_ELECTION_MS, open = openAnyone, timeoutMs } = options;
  const deadline = performance.now() + electionMs;
  let rounds = 0;
  // One round with busy controllers can outlast `electionMs`, and their answers are seconds apart.
  const isOver = (): boolean =>
    performance.now() >= deadline && (rounds >= BUSY_ROUNDS || !isAnyLate(controllers));
  let hint = options.found ?? (await unchangedLeader(controllers, options));
  let view: LeaderView | undefined;
  for (let pause = 200; ; pause = Math.min(pause * 1.5, 1000)) {
    rounds++;
    if (!hint) view = await findLeader(controllers, options);
    const stranger = hint || !view ? undefined : strangersOnly(view);
    if (stranger) throw stranger;
    const leader = hint ?? view?.leader;
    hint = undefined;
    if (leader) {
      try {
        return await closeAfter(await open(leader, timeoutMs ?? CONNECT_MS), async (session) => {
          if (credentials) await session.login(credentials.user, credentials.password, { timeoutMs });
          return work(session, leader);
        });
      } catch (error) {
        if (!isDdbError(error, 'DDB-NOT-LEADER', 'DDB-NOT-READY') || isOver()) throw error;
        hint = error.leader;
      }
    }
    if (isOver()) throw noLeader(view, electionMs);
    if (!hint || pause > 200) await wait(pause, undefined, { signal: options.signal });
  }
}
