// How the incidents and the advice read a state, so that both name the same cause.

import type { Text } from '@/lib/core/text';
import { hasMajority } from '@/lib/core/topology/majority';
import { holdsData, holdsMetadata, isStandalone } from '@/lib/core/topology/roles';
import { isKnownUp, isRunning, isServing } from './condition';
import { fails, serviceOf } from './service';
import type { ClusterState, HostState, NodeState, SkippedWork, Unfinished } from './types';

export type HostFault =
  | 'host-lost'
  | 'host-unreachable'
  | 'host-hidden'
  | 'host-without-ssh'
  | 'host-emptied'
  | 'host-cut-off'
  | 'host-unwritable';

const KEY_ERRORS = ['SSH-HOST-KEY-CHANGED', 'SSH-HOST-KEY-UNKNOWN', 'HOST-KEY-MISSING'];

export const hasOtherKey = ({ accessError = '' }: HostState): boolean => KEY_ERRORS.includes(accessError);

export const rejectsSudo = ({ accessError }: HostState): boolean => accessError === 'SSH-SUDO-PASSWORD';

/** Returns whether a node is known to have no process. */
export const isIdle = ({ condition }: NodeState): boolean =>
  condition === 'down' || condition === 'stopped' || condition === 'held';

export const isAlive = (node: NodeState): boolean => isRunning(node) || node.condition === 'starting';

export function nodesAt({ nodes }: ClusterState, hosts: readonly HostState[]): NodeState[] {
  const addresses = new Set(hosts.map(({ address }) => address));
  return nodes.filter(({ host }) => addresses.has(host));
}

/** Returns the fault that has to be dealt with first on a host. A host that is known to be up is never lost. */
export function faultOf(state: ClusterState, host: HostState): HostFault | undefined {
  const { access, seenByPeers, declaredLost } = host;
  const isBlocked = state.nodes.some((node) => node.blocked && node.host === host.address);
  if (isBlocked && !host.emptied) return 'host-cut-off';
  if (access === 'no-ssh' || hasOtherKey(host)) return 'host-without-ssh';
  if (declaredLost && access !== 'reachable' && !isKnownUp(host)) return 'host-lost';
  if (access === 'unreachable') return isKnownUp(host) ? 'host-hidden' : 'host-unreachable';
  if (host.emptied) return 'host-emptied';
  if (host.cutOff) return 'host-cut-off';
  // Its peers do not see a host whose nodes are stopped either.
  if (seenByPeers === 'no' && nodesAt(state, [host]).some((node) => isAlive(node) && node.inContact === 'no'))
    return 'host-cut-off';
  return host.unwritable ? 'host-unwritable' : undefined;
}

export const hostsWith = (state: ClusterState, ...faults: (HostFault | undefined)[]): HostState[] =>
  state.hosts.filter((host) => faults.includes(faultOf(state, host)));

/** Returns the hosts whose files the cluster no longer has. */
export const goneHosts = (state: ClusterState): HostState[] => hostsWith(state, 'host-lost', 'host-emptied');

/** Returns whether too few controllers still have their files to ever elect a leader. */
export function isMetadataLost(state: ClusterState): boolean {
  const total = state.nodes.filter(holdsMetadata).length;
  const rebuilding = state.unfinished.flatMap(({ kind, holds }) => (kind === 'rebuild' ? holds : []));
  const lost = nodesAt(state, goneHosts(state));
  const gone = state.nodes.filter(
    (node) => holdsMetadata(node) && (lost.includes(node) || rebuilding.includes(node.alias)),
  ).length;
  if (state.unfinished.some(({ kind }) => kind === 'recovery')) return true;
  return lost.some(holdsMetadata) && !hasMajority(total - gone, total);
}

/** Returns whether reads or writes are known to fail, at least in part. */
export function isImpaired(state: ClusterState): boolean {
  const { reads, writes } = serviceOf(state);
  return fails(reads) || fails(writes);
}

/** Returns whether the cluster is stopped on purpose, as far as Deck can see its nodes. */
export function isStopped(state: ClusterState): boolean {
  const seen = nodesAt(
    state,
    hostsWith(state, undefined).filter(
      (host) => !host.maintenance && !missedWork(state, host).some(({ operation }) => operation === 'stop'),
    ),
  );
  return (
    seen.length > 0 &&
    seen.every(({ condition }) => condition === 'stopped') &&
    stalled(state).every((item) => leftDownBy(state, item).length === 0)
  );
}

/** Returns the unfinished operations that wait for a user. One that runs, or was given up harmlessly, does not. */
export function stalled({ unfinished, activeRun }: ClusterState): Unfinished[] {
  return unfinished.filter(({ kind, run, exits }) => {
    if (kind === 'open-upgrade' || activeRun?.background === false) return false;
    if (kind === 'destroy') return exits.finish;
    return kind !== 'run' || exits.revert || exits.repeat || (run?.resumable && run.status !== 'cancelled');
  });
}

export const isDestroyed = ({ unfinished }: ClusterState): boolean =>
  unfinished.some(({ kind }) => kind === 'destroy');

/** Returns the nodes that an operation holds, or has stopped and was yet to start again. */
export const leftDownBy = ({ nodes }: ClusterState, { holds, run }: Unfinished): NodeState[] =>
  nodes.filter(
    (node) =>
      isIdle(node) &&
      (holds.includes(node.alias) || (run?.status !== 'paused' && run?.startsOn?.includes(node.host))),
  );

/** Returns the hosts that the cluster has gained without Deck. An unfinished change explains its own. */
export function unlistedHosts({ unlistedHosts = [], unfinished }: ClusterState): string[] {
  const isOwn = unfinished.some(({ run }) => run?.kind === 'setup' || run?.kind === 'recover-controller');
  return isOwn ? [] : unlistedHosts;
}

/** Returns what a host that is back has missed, unless its nodes already are as the rest of the cluster. */
export function missedWork(state: ClusterState, host: HostState): SkippedWork[] {
  if (!host.skipped || host.access !== 'reachable' || faultOf(state, host)) return [];
  const own = nodesAt(state, [host]);
  const stoppedHosts = state.hosts.filter(
    ({ skipped }) => !skipped?.some(({ operation }) => operation === 'stop'),
  );
  return host.skipped.filter(({ operation }) => {
    if (operation === 'start') return own.some(isIdle);
    if (operation !== 'stop') return true;
    return (
      own.some(({ condition }) => condition !== 'stopped') && !nodesAt(state, stoppedHosts).some(isAlive)
    );
  });
}

/** Counts the chunks that have no replica, and those that have too few. */
export function missingReplicas({ replicas = [], placements }: ClusterState): { all: number; some: number } {
  const wanted = placements.reduce((sum, { copies }) => sum + copies, 0);
  const below = (limit: number): number =>
    replicas.reduce((sum, { holders, chunks }) => sum + (holders.length < limit ? chunks : 0), 0);
  return { all: below(1), some: Math.max(0, below(wanted) - below(1)) };
}

export const hasAllDataNodes = (state: ClusterState): boolean =>
  state.nodes.filter(holdsData).every(isServing) && canElect(state);

/** Returns whether enough controllers run for a leader, once `started` run too. */
export function canElect(state: ClusterState, started: readonly NodeState[] = []): boolean {
  const cutOff = nodesAt(state, hostsWith(state, 'host-cut-off'));
  const controllers = state.nodes.filter(holdsMetadata);
  const voters = controllers.filter(
    (node) => node.inContact === 'yes' || started.includes(node) || (isAlive(node) && !cutOff.includes(node)),
  );
  return hasMajority(voters.length, controllers.length);
}

export const hasFailedElection = (state: ClusterState): boolean =>
  state.leader === null && !isStandalone(state) && canElect(state);

/** Returns why real reads and writes failed, unless the state of the nodes explains it. */
export function unexplainedFailures({ failing, ...state }: ClusterState): Text[] {
  if (!failing) return [];
  const expected = serviceOf(state);
  return (['reads', 'writes'] as const).flatMap((kind) => (expected[kind] === 'yes' && failing[kind]) || []);
}

/** Returns the nodes that cannot start, although their host is sound. */
export const unstartable = (state: ClusterState): NodeState[] =>
  nodesAt(state, hostsWith(state, undefined)).filter((node) => node.startProblem && !isRunning(node));
