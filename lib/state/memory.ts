// Folds samples of a state into streaks of failures. Only observed time counts, so a pause or a clock jump ends none.
import { isStandalone } from '@/lib/core/topology/roles';
import type { Availability } from './answers';
import { isServing } from './condition';
import { hostsWith, nodesAt, unexplainedFailures } from './faults';
import { fails, serviceOf } from './service';
import { REPEATS } from './streaks';
import type { ClusterState, Memory, NodeState, Streak } from './types';
import { aliasesOf } from './wording';

/** A streak ends after this long without a failure. */
const QUIET_MS = 5 * 60_000;
/** Elections are rare, so those that are further apart still belong together, until they are an incident. */
const ELECTIONS_MS = 10 * 60_000;
/** The most time that one sample stands for. */
const SAMPLE_MS = 15_000;
/** A process that started this soon after a failure is the end of that failure. */
const START_MS = 10_000;

/** A shorter recovery is only Deck's sources disagreeing. */
const FLICKER_MS = 1000;

/** A `blip` is a failure that began and ended between two samples. */
type Sample = 'good' | 'unknown' | 'failing' | 'blip' | 'repaired';

interface Circumstances {
  /** The nodes that a run stops or starts, or has just now. */
  busy: ReadonlySet<string>;
  /** That run has succeeded. */
  isRepaired: boolean;
  /** When each process started that Deck did not start, by alias. */
  restartedAt?: ReadonlyMap<string, number>;
}

function advance(
  before: Streak | undefined,
  sample: Sample,
  at: number,
  ms: number,
  endsAfterMs = QUIET_MS,
): Streak | undefined {
  if (sample === 'repaired') return undefined;
  if (sample === 'good' || sample === 'unknown') {
    if (!before || before.quietMs + ms >= endsAfterMs) return undefined;
    const { failingMs = 0, longestMs, quietMs } = before;
    const ended = { failingMs: undefined, longestMs: Math.max(longestMs, failingMs) };
    const failedAt = before.failingMs === undefined ? before.failedAt : at;
    return { ...before, failedAt, quietMs: quietMs + ms, ...(sample === 'good' && ended) };
  }
  const since = Math.min(at, before?.since ?? at);
  const streak = { failures: 0, longestMs: 0, ...before, since, failedAt: at, quietMs: 0 };
  const isFlicker = before && Math.abs(at - before.failedAt) < FLICKER_MS;
  if (streak.failingMs === undefined)
    return {
      ...streak,
      failures: streak.failures + (isFlicker ? 0 : 1),
      failingMs: sample === 'blip' ? undefined : 0,
    };
  const failingMs = streak.failingMs + ms;
  // What came before so long a failure no longer describes it.
  return { ...streak, failingMs, ...(failingMs > QUIET_MS && { failures: 1 }) };
}

function sampleOf(node: NodeState, before: Streak | undefined): Sample {
  const { condition, inContact, startProblem } = node;
  // These have a known cause, and an incident of their own.
  if (condition === 'stopped' || condition === 'held' || (condition === 'down' && startProblem))
    return 'repaired';
  // A process may die again before it serves.
  if (condition === 'starting') return before?.hasExited ? 'good' : 'unknown';
  if (isServing(node)) return node.isUntested ? 'unknown' : 'good';
  return inContact === 'no' ? 'failing' : 'unknown';
}

/** Returns the silent nodes for which no leader can vouch. Elsewhere, heartbeats tell a busy node from a stalled one. */
function unwitnessed(state: ClusterState): NodeState[] {
  const stalled = isStandalone(state)
    ? state.nodes.filter(({ condition }) => condition === 'unresponsive')
    : [];
  const silent = [...stalled, ...nodesAt(state, hostsWith(state, 'host-unreachable'))];
  return silent.filter(({ inContact }) => inContact === 'unknown');
}

/** Returns the memory after one more sample. */
export function remember(before: Memory | undefined, state: ClusterState, given: Circumstances): Memory {
  const { at, leader } = state;
  const ms = Math.min(SAMPLE_MS, Math.max(0, at - (before?.at ?? at)));
  const planned = given.isRepaired ? 'repaired' : 'unknown';
  // Most samples are of a sound cluster.
  const isSound =
    leader && !state.failing && !before?.reads && !before?.writes && state.nodes.every(isServing);
  const service = isSound ? ({ reads: 'yes', writes: 'yes' } as const) : serviceOf(state);
  const doubted = new Set(service.reads === 'unknown' ? unwitnessed(state) : []);
  const earlier = new Map(before?.nodes.map((streak) => [streak.alias, streak]));
  const nodes = state.nodes.flatMap((node) => {
    const { alias } = node;
    const last = earlier.get(alias);
    const seen = given.busy.has(alias) ? planned : doubted.has(node) ? 'failing' : sampleOf(node, last);
    const startedAt = given.restartedAt?.get(alias) ?? Number.NEGATIVE_INFINITY;
    const isNew = startedAt <= at && startedAt > (last?.failedAt ?? at - QUIET_MS / 2) + START_MS;
    const sample = seen === 'good' && isNew && last?.failingMs === undefined ? 'blip' : seen;
    const streak = advance(last, sample, at, ms);
    if (!streak) return [];
    const hasExited = sample === 'failing' ? node.condition === 'down' : sample === 'blip' || last?.hasExited;
    const isFailure = sample === 'failing' || sample === 'blip';
    const isUnconfirmed = (last?.isUnconfirmed ?? !last) && (doubted.has(node) || !isFailure);
    const isNewExit = isFailure && hasExited && !(last?.hasExited && last.failures === streak.failures);
    const exits = Math.min(streak.failures, (last?.exits ?? 0) + (isNewExit ? 1 : 0));
    return { ...streak, alias, hasExited, exits, isUnconfirmed };
  });
  const ofCluster = (
    name: 'reads' | 'writes' | 'elections' | 'probes',
    sample: Sample,
    endsAfterMs?: number,
  ): Streak | undefined =>
    advance(before?.[name], given.busy.size > 0 ? planned : sample, at, ms, endsAfterMs);
  const served = (each: Availability): Sample =>
    fails(each) ? 'failing' : each === 'yes' ? 'good' : 'unknown';
  const isElected = leader && before?.leader && leader !== before.leader;
  const electionsMs = (before?.elections?.failures ?? 0) < REPEATS ? ELECTIONS_MS : QUIET_MS;
  const stalled = aliasesOf(state.nodes.filter((node) => node.stallsQueries));
  const probed = state.failing ? 'unknown' : 'good';
  return {
    at,
    leader: leader ?? before?.leader,
    nodes,
    cannotStore: aliasesOf(state.nodes.filter((node) => node.cannotStore || node.mayNotStore)),
    blocked: aliasesOf(state.nodes.filter((node) => node.blocked)),
    ...(stalled.length > 0 && { stalled, stalledSince: Math.min(before?.stalledSince ?? at, at) }),
    reads: ofCluster('reads', served(service.reads)),
    writes: ofCluster('writes', served(service.writes)),
    elections: ofCluster('elections', isElected ? 'blip' : 'good', electionsMs),
    probes: ofCluster('probes', unexplainedFailures(state).length > 0 ? 'failing' : probed),
  };
}
