/** Kinds of runs that leave a cluster as it is: what an older plan meant to do still holds after them. */
const HARMLESS = [
  'scheduled-backup',
  'verify-backup',
  'delete-backup',
  'upgrade-finalize',
  'upgrade-end',
  'move-finalize',
  'restore-replicas',
];

/** Kinds of runs that start and stop nodes, and change nothing else of a cluster: after them nodes may run that an older run had stopped, or the other way round. */
export const STARTS_AND_STOPS = [
  'start',
  'stop',
  'restart',
  'rolling-restart',
  'backup',
  'services-install',
  'services-enable',
  'services-disable',
  'services-remove',
];

/** Kinds of runs that go on although nodes were started or stopped since: whoever repairs a cluster in between must not lose the way on. */
const GOES_ON = ['setup', 'configure', 'rolling-restart', 'take-over', 'restore-replicas'];

/** Gives the kinds of newer runs after which a run of this kind can still be resumed; a backup's own files may be gone after any of them. */
export function harmlessAfter(kind: string): string[] {
  if (GOES_ON.includes(kind)) return [...HARMLESS, ...STARTS_AND_STOPS];
  return kind === 'backup' || HARMLESS.includes(kind) ? [] : HARMLESS;
}

/** Gives the condition for the runs after which this one cannot be resumed. */
export function superseding(run: { id: string; clusterId: string; createdAt: Date; kind: string }) {
  const { id, clusterId, createdAt, kind } = run;
  return { clusterId, id: { not: id }, createdAt: { gt: createdAt }, kind: { notIn: harmlessAfter(kind) } };
}
