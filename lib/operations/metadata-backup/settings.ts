import 'server-only';
import { destroyedOf } from '@/lib/cluster/records/destroyed';
import { latestCredible } from '@/lib/core/time/clock';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { type SettingKey, writeSetting } from '@/lib/platform/db/write-setting';
import { savedBackupSettings } from './saved-settings';
import { BackupSettings } from './schemas';
import { unfinishedRestore } from './unfinished-restore';

/** Returns the key under which a cluster's backup settings are stored. */
export const keyOf = (clusterId: string): SettingKey => `backups:${clusterId}`;

/** Returns the backup settings of a cluster, or their defaults. */
export async function backupSettings(clusterId: string, client: Tx = db()): Promise<BackupSettings> {
  const row = await client.setting.findUnique({ where: { key: keyOf(clusterId) } });
  const parsed = BackupSettings.safeParse(row?.value ?? {});
  return parsed.success ? parsed.data : BackupSettings.parse({});
}

/** Returns the settings as people read them, with the address of the host that receives copies. */
export async function shownBackupSettings(tx: Tx, settings: BackupSettings): Promise<object> {
  const { copyTo } = settings;
  const host =
    copyTo && (await tx.host.findUnique({ where: { id: copyTo.hostId }, select: { address: true } }));
  return { ...savedBackupSettings(settings), ...(host && { copyTo: { ...host, ...copyTo } }) };
}

/** Stores the backup settings of a cluster with an audit row. Users' changes come through change control first. */
export async function storeBackupSettings(
  tx: Tx,
  clusterId: string,
  value: BackupSettings,
  actor: Actor,
): Promise<void> {
  const key = keyOf(clusterId);
  const cluster = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId }, select: { name: true } });
  const before = await shownBackupSettings(tx, await backupSettings(clusterId, tx));
  await writeSetting(tx, key, value, actor.userName);
  await writeAudit(tx, actor, {
    action: 'setting.backups',
    ...about('cluster', clusterId, cluster.name),
    change: { before, after: await shownBackupSettings(tx, value) },
  });
}

/** A backup during an upgrade or a restore would mix two states, and retention could then delete a good one. */
async function isChanging(clusterId: string): Promise<boolean> {
  if (await unfinishedRestore(clusterId)) return true;
  const states = ['running', 'rolling-back'];
  return (await db().upgrade.count({ where: { clusterId, state: { in: states } } })) > 0;
}

const HOUR_MS = 3_600_000;

/**
 * Returns when the next scheduled backup is due after the attempt at `last`. Both are in epoch ms. The result may
 * be in the past.
 */
function nextAfter({ everyHours, startAt }: BackupSettings, last: number): number {
  const interval = everyHours * HOUR_MS;
  if (!startAt) return last + interval;
  const first = Date.parse(startAt);
  return last < first ? first : first + (Math.floor((last - first) / interval) + 1) * interval;
}

async function dueAt(
  clusterId: string,
  settings: BackupSettings,
  now = new Date(),
): Promise<number | undefined> {
  if (!settings.enabled) return undefined;
  const last = await db().run.findFirst({
    where: { clusterId, kind: 'scheduled-backup', createdAt: { lte: latestCredible(now) } },
    orderBy: { createdAt: 'desc' },
    select: { createdAt: true },
  });
  return nextAfter(settings, last?.createdAt.getTime() ?? 0);
}

/** Returns the time of the next backup in epoch ms: now if overdue, undefined without a schedule. */
export async function nextBackup(clusterId: string): Promise<number | undefined> {
  const due = await dueAt(clusterId, await backupSettings(clusterId));
  return due && Math.max(due, Date.now());
}

/** Returns the clusters with a scheduled backup due, except those with an unfinished upgrade, rollback or restore. */
export async function dueClusters(now: Date): Promise<string[]> {
  const rows = await db().setting.findMany({ where: { key: { startsWith: 'backups:' } } });
  const due: string[] = [];
  for (const { key, value } of rows) {
    const clusterId = key.slice('backups:'.length);
    const settings = BackupSettings.safeParse(value);
    const at = settings.success ? await dueAt(clusterId, settings.data, now) : undefined;
    if (at === undefined || at > now.getTime() || (await isChanging(clusterId))) continue;
    const row = await db().cluster.findUnique({ where: { id: clusterId }, select: { progress: true } });
    if (row && !destroyedOf(row)) due.push(clusterId);
  }
  return due;
}
