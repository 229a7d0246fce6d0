import { hasMajority } from '@/lib/core/topology/majority';
import { holdsData, holdsMetadata, isLaunched } from '@/lib/core/topology/roles';
import type { StartProblem } from '@/lib/monitoring/probes/sightings';
import { liveNode } from '@/lib/monitoring/status/live-state';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { isKnownUp, isRunning } from '@/lib/state/condition';
import type { Answer, ClusterState, HostState, NodeCondition, NodeState } from '@/lib/state/types';
import { type Observations, unlessRepaired } from './observations';

/** The poller needs this long to see what a run has done. */
const CATCH_UP_MS = 3000;
/** The status notices the end of a failed start this much later. */
const NOTICE_MS = 15_000;
/** By then, the leader has dropped a node that sends no heartbeats. */
const HEARTBEATS_MS = 30_000;
/** Whatever starts a node at boot has done so by then. */
const BOOT_MS = 3 * 60_000;

/** A node with everything that is known about it. */
export interface NodeObservation {
  recorded: NodeState;
  status: NodeStatus;
  host: HostState;
  /** Maintenance or an unfinished operation keeps it from starting. */
  isHeld: boolean;
  /** An unfinished change of nodes may have replaced it. */
  isSwitching: boolean;
  activeRun: ClusterState['activeRun'];
}

const bootOf = ({ id }: HostState, { boots }: Observations): number =>
  boots.find(({ hostId }) => hostId === id)?.at ?? 0;

/** Says why a node has no process. */
function absenceOf(
  { recorded, status, host, activeRun, isHeld }: NodeObservation,
  all: Observations,
): NodeCondition {
  const { alias } = recorded;
  if (isHeld) return 'held';
  if (all.stopped.has(alias) || activeRun?.away?.includes(alias)) return 'stopped';
  const endedAt = all.lastRun?.endedAt ?? 0;
  if (all.busy.has(alias) && status.since < endedAt && all.now - endedAt < CATCH_UP_MS) return 'starting';
  return isLaunched(recorded) && all.hosts.get(host.id)?.held?.includes(alias) ? 'held' : 'down';
}

function conditionOf(live: NodeState, subject: NodeObservation, all: Observations): NodeCondition {
  const { host } = subject;
  if (isRunning(live)) return live.condition;
  if (host.access === 'unreachable' && !isKnownUp(host))
    return subject.isHeld && host.maintenance ? 'held' : 'unknown';
  const isAbsent = live.condition === 'down' || (live.condition === 'unknown' && live.inContact === 'no');
  return isAbsent ? absenceOf(subject, all) : live.condition;
}

const freeThePort = {
  en: 'Stop the node that uses this port, then start this one.',
  zh: '请先停止占用该端口的节点，再启动本节点。',
};

/** A failed start counts until the node's files, its port or its host have changed. */
function startProblemOf({ status, host }: NodeObservation, all: Observations): StartProblem | undefined {
  if (status.displaced && status.evidence) return { message: status.evidence, remedy: freeThePort };
  const readiness = all.readiness.get(status.alias);
  // A run that has left the node down was no repair of it.
  const problem = (status.health === 'running' ? unlessRepaired(readiness, all) : readiness)?.problem;
  if (problem) return problem;
  const failed = all.failedStarts.get(status.alias);
  if (!failed || (status.health !== 'stopped' && status.health !== 'unresponsive')) return undefined;
  const { at, ...why } = failed;
  const changes = [
    readiness?.changedAfter ?? 0,
    bootOf(host, all),
    status.witnessed ? status.since - NOTICE_MS : 0,
  ];
  return Math.max(...changes) > at ? undefined : why;
}

function isSupervised({ status: { alias }, host }: NodeObservation, all: Observations): boolean {
  const isBooting = Math.abs(all.now - bootOf(host, all)) < BOOT_MS && host.rebootedAt !== undefined;
  return (
    all.hosts.get(host.id)?.supervised?.includes(alias) || (isBooting && all.startAtBoot.includes(alias))
  );
}

function contactOf(
  live: NodeState,
  condition: NodeCondition,
  subject: NodeObservation,
  all: Observations,
): Answer {
  const { nodes } = all.status;
  if (condition === 'held') {
    // Its successor may be serving in its place, and Deck does not monitor that one yet.
    const hasSuccessor = subject.isSwitching && all.joining?.includes(`${live.host}:${live.port}`);
    return hasSuccessor && nodes.some((node) => holdsData(node) && node.health === 'running')
      ? 'unknown'
      : 'no';
  }
  return live.inContact;
}

/** A host that is itself cut off, or was during the test, reaches nobody. */
function isBlocked(status: NodeStatus, all: Observations): boolean {
  const { at = 0, blockedFrom = [] } = unlessRepaired(all.readiness.get(status.alias), all) ?? {};
  const hasServed = ({ health, witnessed, since }: NodeStatus): boolean =>
    health === 'running' && (!witnessed || since < at);
  return (
    blockedFrom.length > 0 &&
    hasServed(status) &&
    all.status.nodes.some(
      (node) => node.role !== 'agent' && blockedFrom.includes(node.host) && hasServed(node),
    )
  );
}

/** A result from before the node's restart is about another process. */
function stallOf({ alias, witnessed, since }: NodeStatus, { tables }: Observations): Partial<NodeState> {
  if (!tables || (witnessed && since > tables.at)) return {};
  const stall = tables.problems.find(({ rule, subject }) => rule === 'queries-stalled' && subject === alias);
  return stall ? { stallsQueries: true, ...(stall.severity === 'warning' && { sharesWebWorker: true }) } : {};
}

const isMute = ({ health, disputed, unconfirmed, since }: NodeStatus, { now }: Observations): boolean =>
  health === 'unresponsive' && Boolean(disputed) && !unconfirmed && now - since > HEARTBEATS_MS;

/** A disk is full before it has no byte left, so this also applies to a threshold of 1. */
const FULL = 0.9999;

function isFull({ alias, figures }: NodeStatus, { thresholds }: Observations): boolean {
  const used = 1 - Number(figures.diskFreeSpace ?? Number.NaN) / Number(figures.diskCapacity);
  return used >= Math.min(FULL, thresholds.get(alias) ?? FULL);
}

export function observedNode(subject: NodeObservation, all: Observations): NodeState {
  const { recorded, status, host } = subject;
  const live = liveNode(status);
  const condition = conditionOf(live, subject, all);
  const node: NodeState = { ...recorded, condition, inContact: contactOf(live, condition, subject, all) };
  // Otherwise a restart of Deck would make an outage look new.
  const earlier = status.witnessed || isRunning(node) ? undefined : all.absentSince?.get(node.alias);
  if (live.since !== undefined)
    node.since = Math.max(Math.min(live.since, earlier ?? live.since), host.rebootedAt ?? 0);
  if (status.suspended) node.suspended = true;
  if (isMute(status, all)) node.isMute = true;
  if (condition === 'down' && (all.startedAt?.get(node.alias) ?? 0) > (host.rebootedAt ?? Infinity))
    node.diedAfterBoot = true;
  const version = all.versions.get(node.alias);
  if (version) node.version = version;
  if (isRunning(node)) Object.assign(node, stallOf(status, all));
  if (isRunning(node) && holdsData(node) && !host.unwritable && isFull(status, all)) node.isFull = true;
  if (live.blocked) node.blocked = true;
  if (status.peersReach === 'unknown') node.isUntested = true;
  if (host.access === 'unreachable') return node;
  if (all.readiness.get(node.alias)?.cannotStore) node.cannotStore = true;
  if (!all.readiness.has(node.alias) && all.memory?.cannotStore?.includes(node.alias))
    node.mayNotStore = true;
  if (node.role === 'datanode' && isBlocked(status, all)) node.blocked = true;
  if (all.readiness.get(node.alias)?.lacksChunks) node.lacksChunks = true;
  const startProblem = startProblemOf(subject, all);
  if (startProblem) node.startProblem = startProblem;
  if (condition === 'down' && !host.emptied && isSupervised(subject, all)) node.restartsItself = true;
  return node;
}

/**
 * The leader starts data and compute nodes through their agent, so both must be there or on their way. It leaves
 * alone those that a run has told it to stop.
 */
export function withRestartedWorkers(
  nodes: NodeState[],
  unfinished: ClusterState['unfinished'],
): NodeState[] {
  const stopped = unfinished.flatMap(({ run }) => run?.out ?? []);
  const coming = nodes.filter(
    (node) =>
      node.inContact === 'yes' ||
      node.condition === 'starting' ||
      (node.restartsItself && !node.startProblem),
  );
  if (!hasMajority(coming.filter(holdsMetadata).length, nodes.filter(holdsMetadata).length)) return nodes;
  const served = new Set(coming.flatMap(({ role, host }) => (role === 'agent' ? host : [])));
  return nodes.map((node) =>
    node.condition === 'down' && !isLaunched(node) && served.has(node.host) && !stopped.includes(node.alias)
      ? { ...node, restartsItself: true }
      : node,
  );
}
