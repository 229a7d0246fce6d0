// What scheduled work waits for.
import 'server-only';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { freezeOf, rulesOf } from '@/lib/change-control/rules';
import { hostsInMaintenance, keepsDown } from '@/lib/cluster/records/maintenance';
import { nextBackup } from '@/lib/operations/metadata-backup/settings';
import { db } from '@/lib/platform/db/client';
import { blockingRuns } from '@/lib/runs/transitions';

export type BackupWait = 'run' | 'maintenance' | 'freeze';

async function busyWith(clusterId: string): Promise<BackupWait | undefined> {
  if ((await hostsInMaintenance(clusterId)).some(keepsDown)) return 'maintenance';
  return (await db().run.count({ where: { clusterId, ...blockingRuns } })) > 0 ? 'run' : undefined;
}

/** Whether a run is active, or a host is in maintenance. */
export const isBusy = async (clusterId: string): Promise<boolean> =>
  (await busyWith(clusterId)) !== undefined;

export const isFrozen = async (clusterId: string): Promise<boolean> =>
  freezeOf(await rulesOf(clusterId)) !== undefined;

/** When a table backup or drill can start. */
export interface NextStart {
  /** In epoch ms. Undefined if the freeze has no end in sight. */
  at: number | undefined;
  afterFreeze: boolean;
  /** It is due, and a run or a maintenance delays it. */
  isWaiting?: true;
}

/** Returns the due time, or the end of the freeze that holds the run back. */
export function nextStart(rules: ChangeRules, due: Date, now = Date.now(), busy = false): NextStart {
  const freeze = freezeOf(rules, Math.max(due.getTime(), now));
  return freeze
    ? { at: freeze.to ?? undefined, afterFreeze: true }
    : { at: due.getTime(), afterFreeze: false, ...(busy && due.getTime() <= now && { isWaiting: true }) };
}

/** Returns the scheduled backups that are due, but have to wait. One without a policy is the metadata backup. */
export async function waitingBackups(
  clusterId: string,
): Promise<{ policy?: string; waitsFor: BackupWait }[]> {
  const busy = await busyWith(clusterId);
  const waitsFor = busy ?? ((await isFrozen(clusterId)) ? 'freeze' : undefined);
  if (!waitsFor) return [];
  const policies = await db().backupPolicy.findMany({
    where: { clusterId, enabled: true, nextBackupAt: { lte: new Date() } },
    select: { name: true },
    orderBy: { name: 'asc' },
  });
  // A freeze does not hold back every metadata backup.
  const isMetadataDue = busy && ((await nextBackup(clusterId)) ?? Number.POSITIVE_INFINITY) <= Date.now();
  return [
    ...policies.map(({ name }) => ({ policy: name, waitsFor })),
    ...(isMetadataDue ? [{ waitsFor }] : []),
  ];
}
