// Does the cluster have its databases, and can clients read and write?
import 'server-only';
import type { AlertKind } from '@/lib/alerts/checks/list';
import { dataHoldersOf, ledOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import { monitoredCluster, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { isAppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { type ProbeOutcome, type ProbeProblem, probeResults } from '@/lib/monitoring/probes/results';
import { statusHub } from '@/lib/monitoring/status/hub';
import { statusOf } from '@/lib/monitoring/status/status';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { hasTablets } from '@/lib/protocols/dolphindb/table-probes';
import { serviceOf } from '@/lib/state/service';
import { type ProbeOptions, SETTLE_MS } from '../during-runs';
import { forgetList, listDatabases, recentList } from './listing';
import { type Listing, missingData } from './missing';
import { type NodeError, onEach, type Reader, withReaders } from './readers';
import { hasFailingRead, probeReads } from './reads';
import { judgeStalls, probeStalls, stallProblem, unlessStalled } from './stalls';
import { probeWrites } from './writes';

function isSettled(clusterId: string): boolean {
  const { nodes = [], leaderSince = 0 } = statusOf(clusterId) ?? {};
  const changes = nodes.flatMap(({ witnessed, since }) => (witnessed ? since : []));
  return [leaderSince, ...changes].every((at) => Math.abs(Date.now() - at) > SETTLE_MS);
}

/** Returns what should work without the missing nodes. Nothing does for certain until they are known to be out. */
async function shouldWork(
  clusterId: string,
  missing: string[],
): Promise<Record<'reads' | 'writes', boolean>> {
  if (missing.length === 0) return { reads: true, writes: true };
  const { failing: _, ...state } = await observedState(clusterId);
  // Queries go to a stopped node until the leader misses its heartbeats.
  const out = state.nodes.filter(
    ({ inContact, since = 0 }) => inContact === 'no' && state.at - since > SETTLE_MS,
  );
  const areOut = missing.every((alias) => out.some((node) => node.alias === alias));
  const { reads, writes } = serviceOf(state);
  return { reads: areOut && reads === 'yes', writes: areOut && writes === 'yes' };
}

/** Changes with a restart, an election, or a node that has lost its partitions. */
async function stateOf(clusterId: string, holds: Listing['holds']): Promise<string> {
  const { nodes = [], leaderSince } = statusOf(clusterId) ?? {};
  const restarts = (await probeNote(clusterId, 'starts'))?.map((each) => each.restarts);
  return JSON.stringify([leaderSince, nodes.map(({ since }) => since), restarts, [...holds].sort()]);
}

/** One part's error must not hide what the others found. */
function asGap(error: unknown): ProbeOutcome {
  if (!isAppError(error)) throw error;
  return { problems: [], gaps: [{ subject: '', why: error.text }] };
}

const asUnread = (error: unknown): ProbeOutcome => ({
  ...asGap(error),
  ...(cannotTellOf(error) && { isUnread: true }),
});

async function probeMissing(
  cluster: ResolvedCluster,
  { inRun }: ProbeOptions,
  now?: Listing,
): Promise<ProbeOutcome> {
  const run = await inRun?.();
  if (!run?.hasStarted && !run?.nodes.length)
    return missingData(cluster, now).then((problems) => ({ problems, gaps: [] }), asGap);
  const known = probeResults(cluster.id).tables?.problems ?? [];
  return { problems: known.filter(({ rule }) => rule === 'databases-missing'), gaps: [] };
}

/** A time-out proves nothing, so the poller has to find out whether a node that seems sound stalls. */
function reportTimeouts(clusterId: string, errors: NodeError[]): void {
  const poller = statusHub().pollers.get(clusterId);
  const late = errors.flatMap(({ alias, error }) => (error.code === 'DDB-TIMEOUT' ? alias : []));
  const isSurprise = ({ alias, health, slow, hidden }: NodeStatus): boolean =>
    late.includes(alias) && health === 'running' && !slow && !hidden;
  if (late.length > 0 && poller?.status?.nodes.some(isSurprise)) poller.cadence.attend();
  // A firewall that stops only new connections leaves the poller's own open.
  const unreached = errors.flatMap(({ alias, error }) => (error.code === 'DDB-UNREACHABLE' ? alias : []));
  for (const { alias, host, health, hidden } of poller?.status?.nodes ?? [])
    if (unreached.includes(alias) && health === 'running' && !hidden) void poller?.reprobe(host);
}

async function probe(
  cluster: ResolvedCluster,
  readers: Reader[],
  absent: NodeError[],
  options: ProbeOptions,
): Promise<ProbeOutcome[]> {
  const { full } = options;
  const holds = new Map<string, boolean>();
  const stalls: ProbeProblem<AlertKind>[] = [];
  const errors = await onEach(readers, async ({ alias, session }) => {
    const node = dataHoldersOf(cluster).find((each) => each.alias === alias) as NodeArgs;
    const onStall = (): void => void stalls.push(stallProblem(alias));
    holds.set(alias, await unlessStalled(node, (signal) => hasTablets(session, signal), onStall));
  });
  const open = readers.filter(({ session }) => session.open);
  const unasked = [...absent, ...errors];
  reportTimeouts(cluster.id, unasked);
  // Reads through the other nodes would wait for the stalled ones too.
  if (stalls.length > 0)
    return [{ problems: stalls, gaps: [] }, ...unasked.slice(0, 1).map(({ error }) => asGap(error))];
  if (open.length === 0) {
    forgetList(cluster.id);
    const rejected = absent.find(({ error }) => error.code === 'DDB-AUTH');
    return rejected
      ? [asGap(rejected.error), await probeMissing(cluster, options)]
      : unasked.slice(0, 1).map(({ error }) => asGap(error));
  }
  const isSteady = open.length === readers.length && (full || isSettled(cluster.id));
  const missing = absent.map(({ alias }) => alias);
  const expected = isSteady ? await shouldWork(cluster.id, missing) : { reads: false, writes: false };
  const isWhole = expected.reads;
  if (full) forgetList(cluster.id);
  const state = `${isWhole} ${await stateOf(cluster.id, holds)}`;
  const { at, databases } = await recentList(cluster.id, state, () => listDatabases(open));
  return [
    { problems: [], gaps: unasked.map(({ alias, error }) => ({ subject: alias, why: error.text })) },
    await probeMissing(cluster, options, { at, holds, databases: databases.map(({ path }) => path) }),
    await probeReads(cluster.id, open, databases, { full, isWhole }).catch(asUnread),
    await probeWrites(cluster.id, open, { shouldWork: expected.writes, lacksNodes: missing.length > 0 }),
  ];
}

function runningComputeNodes(cluster: ResolvedCluster): NodeArgs[] {
  const running = statusOf(cluster.id)?.nodes.filter(({ health, hidden }) => health === 'running' && !hidden);
  const aliases = new Set(running?.map(({ alias }) => alias));
  return ledOf(cluster).filter(({ alias, role }) => role === 'computenode' && aliases.has(alias));
}

export async function probeTables(clusterId: string, options: ProbeOptions): Promise<ProbeOutcome> {
  const cluster = await monitoredCluster(clusterId);
  const [parts, stalls] = await Promise.all([
    withReaders(cluster, (readers, absent) => probe(cluster, readers, absent, options)).catch(
      (error: unknown) =>
        cannotTellOf(error) || hasFailingRead(clusterId) ? [asUnread(error)] : Promise.reject(error),
    ),
    probeStalls(runningComputeNodes(cluster)),
  ]);
  const problems = await judgeStalls(clusterId, [...parts.flatMap((part) => part.problems), ...stalls]);
  const isUnrepeated = hasFailingRead(clusterId) && !problems.some(({ rule }) => rule === 'read-failed');
  return {
    problems,
    gaps: parts.flatMap(({ gaps }) => gaps),
    ...((isUnrepeated || parts.some(({ isUnread }) => isUnread)) && { isUnread: true }),
  };
}
