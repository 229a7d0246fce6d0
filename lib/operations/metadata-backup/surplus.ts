import 'server-only';
import type { BackupView } from '@/lib/cluster/backup-files/types';
import { isFuture } from '@/lib/core/time/clock';
import { newestPerPeriod } from '@/lib/core/time/periods';
import { clockHold, differingHostTime } from '@/lib/inventory/hosts/clocks';
import { observation, saveObservation } from '@/lib/runs/observations';
import { isPartial, storedOf, troubleOf, verdictOf } from './verdict';

const HOST_TIME = 'host-time';
const KEPT_WEEKS = 4;
const KEPT_MONTHS = 3;

/** Notes the hosts' time for a run's backup, if Deck's clock disagrees with it. */
export async function noteHostTime(clusterId: string, runId: string): Promise<void> {
  const at = await differingHostTime(clusterId);
  if (at) await saveObservation(runId, HOST_TIME, { at: at.getTime() });
}

/** Every part has an original or a copy with no known trouble. */
const isAtHand = (backup: BackupView): boolean =>
  backup.places.every((place) => storedOf(place).some((at) => !troubleOf(backup, at)));

/** The backup that is about to be taken stands for the present week and month. */
function keptOf(backups: BackupView[], count: number, timeOf: (backup: BackupView) => number): BackupView[] {
  const now = Date.now();
  const dayOf = (backup?: BackupView): string =>
    new Date(backup ? timeOf(backup) : now).toJSON().slice(0, 10);
  const past = backups.filter((each) => !isFuture(timeOf(each), now)).sort((a, b) => timeOf(b) - timeOf(a));
  const complete = past.filter((each) => !isPartial(each));
  // A worse backup expires as usual, but never takes the place of a better one.
  const ranks = [
    complete,
    complete.filter((each) => verdictOf(each) !== 'damaged'),
    complete.filter(isAtHand),
  ];
  const kept = ranks.flatMap((rank) => [
    ...rank.slice(0, count),
    ...newestPerPeriod([undefined, ...rank], dayOf, 'weekly', KEPT_WEEKS),
    ...newestPerPeriod([undefined, ...rank], dayOf, 'monthly', KEPT_MONTHS),
  ]);
  return backups.filter((each) => kept.includes(each) || past.indexOf(each) < count);
}

/**
 * Returns the backups that are neither among the newest `count` nor the last of a recent week or month, by Deck's
 * clock or by the hosts'. Future ones stay, and do not count.
 */
export async function surplusOf(
  clusterId: string,
  backups: BackupView[],
  count: number,
): Promise<BackupView[]> {
  if (backups.length <= count || (await clockHold(clusterId))) return [];
  const hostTimes = new Map<string, number | undefined>();
  for (const { id, runId } of backups)
    hostTimes.set(id, (await observation<{ at: number }>(runId ?? '', HOST_TIME))?.at);
  const kept = new Set([
    ...keptOf(backups, count, ({ createdAt }) => Date.parse(createdAt)),
    ...keptOf(backups, count, ({ id, createdAt }) => hostTimes.get(id) ?? Date.parse(createdAt)),
  ]);
  return backups.filter((backup) => !kept.has(backup));
}
