import 'server-only';
import { skippedNoHost } from '@/lib/cluster/rollout/note-skipped';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { latestCredible } from '@/lib/core/time/clock';
import { isReached } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { storedPlan } from '@/lib/runs/stored-plan';
import { activeStatuses } from '@/lib/runs/transitions';
import { isOutOfReach } from '@/lib/state/scope';
import type { ClusterState } from '@/lib/state/types';
import type { ListedBackup } from './plan';
import { recordBackup } from './record-backup';
import { listBackups } from './store';
import { surplusOf } from './surplus';
import { backupsOf, resumableRestore, unfinishedRestore } from './unfinished-restore';
import { isPartial } from './verdict';

/** States of an upgrade that can still be rolled back, for which its backup is needed. */
const ROLLS_BACK = ['running', 'verify-needed', 'rolling-back'];

const neededForRestore = finding.error('BACKUP-NEEDED', {
  en: 'This backup is needed to finish or undo a restore that stopped partway.',
  zh: '有一次恢复中途停止，完成或撤销该恢复需要此备份。',
  remedy: {
    en: 'Finish the restore and start the cluster before you delete this backup.',
    zh: '删除该备份之前，请先完成恢复并启动集群。',
  },
});

/** Returns the findings that block deleting a backup: an unfinished restore or an open upgrade may need it. */
export async function neededBy(clusterId: string, id: string): Promise<Finding[]> {
  if (backupsOf(await unfinishedRestore(clusterId)).includes(id)) return [neededForRestore];
  const upgrade = await db().upgrade.findFirst({
    where: { backupId: id, state: { in: ROLLS_BACK } },
    select: { fromVersion: true, toVersion: true },
  });
  if (!upgrade) return [];
  const { fromVersion, toVersion } = upgrade;
  return [
    finding.error('BACKUP-NEEDED', {
      en: `This backup is needed to roll back the upgrade from ${fromVersion} to ${toVersion}. That upgrade is not finalized yet.`,
      zh: `从 ${fromVersion} 到 ${toVersion} 的升级尚未确认完成，回退需要该备份。`,
      remedy: {
        en: 'Before you delete this backup, either finalize the upgrade to make it permanent, or roll the upgrade back.',
        zh: '删除该备份之前，请先确认完成升级，或回退升级。',
      },
    }),
  ];
}

/** Returns a backup's locations, including copies, on hosts that are still in Deck. */
export async function onKnownHosts({ id, places: own }: ListedBackup): Promise<ListedBackup> {
  const copies = own.flatMap(({ copy }) => copy ?? []);
  const locations = [...own, ...(copies[0] && (await isReached(copies[0].hostId)) ? copies : [])];
  const wanted = locations.map(({ hostId }) => hostId);
  const hosts = await db().host.findMany({ where: { id: { in: wanted } }, select: { id: true } });
  const known = new Set(hosts.map((host) => host.id));
  return { id, places: locations.filter(({ hostId }) => known.has(hostId)) };
}

/**
 * Returns the scheduled backups that one more would make unnecessary. Skips those that an open
 * upgrade or a stopped restore needs. A partial backup displaces only partial ones.
 */
export async function tooMany(clusterId: string, keep: number, addsPartial = false): Promise<ListedBackup[]> {
  const open = await db().upgrade.findMany({ where: { clusterId, state: { in: ROLLS_BACK } } });
  const restores = await Promise.all([unfinishedRestore(clusterId), resumableRestore(clusterId)]);
  const needed = new Set([...open.map(({ backupId }) => backupId), ...restores.flatMap(backupsOf)]);
  const scheduled = (await listBackups(clusterId)).filter(({ kind }) => kind === 'scheduled');
  const old = (await surplusOf(clusterId, scheduled, Math.max(0, keep - 1))).filter(
    (backup) => !needed.has(backup.id) && (!addsPartial || isPartial(backup)),
  );
  return Promise.all(old.map(onKnownHosts));
}

/** How many recent runs to check for leftovers. */
const RECENT_RUNS = 20;

const locationsIn = (run: { plan: unknown }): ListedBackup[] =>
  stepsOf(storedPlan(run), recordBackup, { skipInvalid: true }).map(({ args }) => args);

/** Returns the backups of upgrades that ended after `since`, including incomplete ones from failed attempts. Skips upgrades closed without rollback, whose copies may be the only way to recover. */
async function takenByUpgrades(clusterId: string, since: Date | undefined): Promise<ListedBackup[]> {
  const state = { in: ['finalized', 'rolled-back'] };
  const over = await db().upgrade.findMany({
    where: { clusterId, state, ...(since && { endedAt: { gt: since } }) },
  });
  const spans = over.map(({ createdAt, endedAt }) => ({
    createdAt: { gte: createdAt, ...(endedAt && { lte: endedAt }) },
  }));
  if (spans.length === 0) return [];
  const runs = await db().run.findMany({
    where: { clusterId, kind: 'upgrade', status: { notIn: [...activeStatuses] }, OR: spans },
    select: { plan: true },
  });
  const taken = runs.flatMap(locationsIn);
  return [...new Map(taken.map((backup) => [backup.id, backup])).values()];
}

/**
 * Returns the leftovers of backups that did not finish since the last good one, including those of ended upgrades:
 * complete copies on some hosts that will never be recorded. A backup in progress does not count, because it may
 * succeed before the plan runs.
 */
export async function leftBehind(clusterId: string): Promise<ListedBackup[]> {
  const runs = await db().run.findMany({
    where: {
      clusterId,
      kind: { in: ['backup', 'scheduled-backup'] },
      status: { notIn: [...activeStatuses] },
      createdAt: { lte: latestCredible() },
      // A partial backup could not clean up on every host.
      OR: [{ status: { not: 'succeeded' } }, skippedNoHost],
    },
    orderBy: { createdAt: 'desc' },
    take: RECENT_RUNS,
    select: { status: true, plan: true, createdAt: true },
  });
  const good = runs.findIndex(({ status }) => status === 'succeeded');
  const failed = runs.slice(0, good < 0 ? runs.length : good);
  const backups = [
    ...failed.flatMap(locationsIn),
    ...(await takenByUpgrades(clusterId, runs[good]?.createdAt)),
  ];
  const listed = await db().backup.findMany({ where: { id: { in: backups.map(({ id }) => id) } } });
  const known = new Set(listed.map(({ id }) => id));
  return Promise.all(backups.filter(({ id }) => !known.has(id)).map(onKnownHosts));
}

/** Returns the backups that can be deleted now. The others wait until their hosts respond, or are removed from Deck. */
export async function deletableNow(
  backups: ListedBackup[],
  { hosts }: ClusterState,
): Promise<ListedBackup[]> {
  const away = new Set<string>();
  for (const hostId of new Set(backups.flatMap(({ places }) => places.map((place) => place.hostId)))) {
    const member = hosts.find(({ id }) => id === hostId);
    if (member ? isOutOfReach(member) : !(await isReached(hostId))) away.add(hostId);
  }
  return backups.filter(({ places }) => !places.some(({ hostId }) => away.has(hostId)));
}
