// What a host's maintenance causes. It is left unobserved, so no alert is raised and no earlier one is resolved.

import { keepsDown, type Maintenance } from '@/lib/cluster/records/maintenance';
import { hasMajority } from '@/lib/core/majority';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { AlertKind, Observation, Scene } from './types';

/** Time for schedules to catch up, and for slower checks to see the host again. */
const CATCH_UP_MS = 30 * 60_000;

const OF_HOST: AlertKind[] = ['node-down', 'host-unreachable', 'ssh-failed', 'clock-skew', 'restart-pending'];
const OF_OUTAGE: AlertKind[] = ['status-stale', 'no-leader', 'quorum-lost', 'quorum-at-risk'];
const OF_SCHEDULES: AlertKind[] = [
  'backup-missing',
  'table-backup-overdue',
  'restore-drill-overdue',
  'backup-unverified',
  'offsite-behind',
];

/** Returns the hosts whose nodes may be down. A run that fails to bring one back ends its silence. */
export const hostsAway = ({ facts, busy }: Scene): Maintenance[] =>
  (facts.maintenance ?? []).filter(
    (host) => keepsDown(host) || (host.phase === 'leaving' && host.aliases.some((alias) => busy.has(alias))),
  );

export const subjectsAway = (scene: Scene): string[] =>
  hostsAway(scene).flatMap(({ address, aliases }) => [address, ...aliases]);

/** Whether all replica problems are those of chunks that wait for a node in maintenance to catch up. */
function onlyLags(scene: Scene): boolean {
  const away = subjectsAway(scene);
  const problems = scene.facts.replicas?.problems ?? [];
  return (
    problems.length > 0 &&
    problems.every(
      ({ kind, replicas }) =>
        (kind === 'stale' || kind === 'stuck') &&
        replicas.some(({ alias }) => away.includes(alias)) &&
        replicas.every(({ alias, state }) => state !== 'stale' || away.includes(alias)),
    )
  );
}

function isExpected(scene: Scene, away: string[], { kind, subject, state }: Observation): boolean {
  const { facts, now } = scene;
  if (OF_HOST.includes(kind)) return away.includes(subject);
  if (state !== 'bad') return false;
  if (kind === 'replica-damaged') return onlyLags(scene);
  if (OF_SCHEDULES.includes(kind)) {
    if (kind === 'backup-missing' && facts.backups.on && facts.backups.failed) return false;
    return (facts.maintenance ?? []).some(({ phase, until, changedAt }) =>
      phase === 'over' ? Math.abs(now - changedAt) < CATCH_UP_MS : now < until,
    );
  }
  if (!OF_OUTAGE.includes(kind)) return false;
  const controllers = scene.state.nodes.filter(holdsMetadata);
  const others = controllers.filter(({ alias }) => !away.includes(alias));
  if (others.length === controllers.length) return false;
  return kind === 'quorum-at-risk'
    ? others.every(({ inContact }) => inContact === 'yes')
    : !hasMajority(others.length, controllers.length);
}

/** Observes a scene without what its maintenance explains. */
export function besideMaintenance(scene: Scene, observe: (scene: Scene) => Observation[]): Observation[] {
  if (!scene.facts.maintenance?.length) return observe(scene);
  const away = subjectsAway(scene);
  return observe({ ...scene, stopped: new Set([...scene.stopped, ...away]) }).filter(
    (each) => !isExpected(scene, away, each),
  );
}

/** Jobs that were due on a node in maintenance raise no alert. Health still lists them, because they may need a run. */
export function wasMissedInMaintenance({ facts }: Scene, { kind, subject, state }: Observation): boolean {
  if (kind !== 'job-missed' || state !== 'bad') return false;
  const host = facts.maintenance?.find(({ aliases }) => aliases.includes(subject));
  if (!host) return false;
  const end = host.phase === 'over' ? host.changedAt + CATCH_UP_MS : Number.POSITIVE_INFINITY;
  const schedules = facts.streams?.nodes.get(subject)?.remembered.schedules ?? [];
  const last = Math.max(...schedules.map(({ missed }) => missed?.at ?? 0));
  return last >= host.since && last < end;
}
