// What a run, a maintenance or a deliberate stop excuses. No check decides this by itself.

import type { Maintenance } from '@/lib/cluster/records/maintenance';
import { hasMajority } from '@/lib/core/topology/majority';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { isImpaired } from '@/lib/state/faults';
import { incidentsOf } from '@/lib/state/incidents';
import { withStopped } from '@/lib/state/transitions';
import type { ClusterState, NodeState } from '@/lib/state/types';
import type { Observed, Scene } from './check';

/** Time for schedules to catch up, and for slower checks to see the host again. */
const CATCH_UP_MS = 30 * 60_000;

/** Returns the hosts whose nodes may be down. A run that fails to bring one back ends its silence. */
const hostsAway = ({ facts, busy }: Scene): Maintenance[] =>
  (facts.maintenance ?? []).filter(({ phase, aliases }) =>
    phase === 'leaving' ? aliases.some((alias) => busy.has(alias)) : phase !== 'over',
  );

export const subjectsAway = (scene: Scene): string[] =>
  hostsAway(scene).flatMap(({ address, aliases }) => [address, ...aliases]);

/** Returns why a node may be out of service. */
export function excuseFor(scene: Scene, alias: string): 'run' | 'maintenance' | 'stopped' | undefined {
  if (scene.busy.has(alias)) return 'run';
  if (hostsAway(scene).some(({ aliases }) => aliases.includes(alias))) return 'maintenance';
  return scene.stopped.has(alias) ? 'stopped' : undefined;
}

/** Whether a node is meant to stay down, even once the run that is working on it has ended. */
export const staysDown = (scene: Scene, alias: string): boolean =>
  scene.stopped.has(alias) || subjectsAway(scene).includes(alias);

export const isRestartingNodes = ({ busy }: Scene): boolean => busy.size > 0;

/** Whether the nodes that a run is working on would stop reads or writes in an otherwise sound cluster. */
export function isStoppedByRun(state: ClusterState): boolean {
  const { away = [] } = state.activeRun ?? {};
  if (away.length === 0) return false;
  const sound = state.nodes.map(({ alias, role, host, port }): NodeState => {
    return { alias, role, host, port, condition: 'running', inContact: 'yes' };
  });
  const { failing: _, leader: __, ...rest } = state;
  return isImpaired(withStopped({ ...rest, nodes: sound }, away));
}

/** Whether a run's nodes explain an outage: by themselves, or because no fault has a part in it. */
const isOutageOfRun = (state: ClusterState): boolean =>
  Boolean(state.activeRun?.away?.length) &&
  (isStoppedByRun(state) || incidentsOf(state).every(({ level }) => level !== 'critical'));

/** A user who stops everything, or starts a run that has to stop the service, has asked for the outage. */
export function isOutagePlanned(state: ClusterState): boolean {
  const { hosts, nodes } = state;
  if (isOutageOfRun(state)) return true;
  const away = hosts.flatMap(({ address, maintenance }) => (maintenance ? address : []));
  return nodes
    .filter(holdsData)
    .every(({ condition, host }) => condition === 'stopped' || away.includes(host));
}

/** Whether only a maintenance or deliberate stops have a part in an outage. A fault that had one would be critical. */
export function isOutageByChoice(state: ClusterState): boolean {
  const incidents = incidentsOf(state);
  return (
    incidents.every(({ level }) => level !== 'critical') &&
    incidents.some(({ cause }) => cause === 'maintenance' || cause === 'node-stopped')
  );
}

export const isAway = (scene: Scene, { subject = '' }: Observed): boolean =>
  subjectsAway(scene).includes(subject);

export const isItsHost = ({ address }: Maintenance, subject: string): boolean => address === subject;

export const takesDataAway = ({ isOutage }: Maintenance): boolean => Boolean(isOutage);

export const scheduleWaits = ({ facts, now }: Scene, { state }: Observed): boolean =>
  state === 'bad' &&
  (facts.maintenance ?? []).some(({ phase, until, changedAt }) =>
    phase === 'over' ? Math.abs(now - changedAt) < CATCH_UP_MS : now < until,
  );

/** `isExplained` gets the controllers that are not in maintenance, if any are. */
const byControllers =
  (isExplained: (others: NodeState[], total: number) => boolean) =>
  (scene: Scene, { state }: Observed): boolean => {
    const away = subjectsAway(scene);
    const controllers = scene.state.nodes.filter(holdsMetadata);
    const others = controllers.filter(({ alias }) => !away.includes(alias));
    return state === 'bad' && others.length < controllers.length && isExplained(others, controllers.length);
  };
export const majorityIsAway = byControllers((others, total) => !hasMajority(others.length, total));
export const marginIsAway = byControllers((others) => others.every(({ inContact }) => inContact === 'yes'));

/** Whether all replica problems are those of chunks that wait for a node in maintenance to catch up. */
export function onlyLags(scene: Scene, result: Observed): boolean {
  const away = subjectsAway(scene);
  const problems = scene.facts.replicas?.problems ?? [];
  return (
    result.state === 'bad' &&
    problems.length > 0 &&
    problems.every(
      ({ kind, replicas }) =>
        (kind === 'stale' || kind === 'stuck') &&
        replicas.some(({ alias }) => away.includes(alias)) &&
        replicas.every(({ alias, state }) => state !== 'stale' || away.includes(alias)),
    )
  );
}

/** Jobs that were due on a node in maintenance raise no alert. Health still lists them, because they may need a run. */
export function wasMissedInMaintenance({ facts }: Scene, subject: string): boolean {
  const host = facts.maintenance?.find(({ aliases }) => aliases.includes(subject));
  if (!host) return false;
  const end = host.phase === 'over' ? host.changedAt + CATCH_UP_MS : Number.POSITIVE_INFINITY;
  const schedules = facts.streams?.nodes.get(subject)?.remembered.schedules ?? [];
  const last = Math.max(...schedules.map(({ missed }) => missed?.at ?? 0));
  return last >= host.since && last < end;
}
