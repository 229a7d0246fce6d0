import 'server-only';
import { changeSetting } from '@/lib/change-control/setting-requests';
import type { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { requireReach } from '@/lib/operations/reach';
import type { Actor } from '@/lib/platform/audit/write';

/** Saves when and where a cluster's metadata is backed up. Throws CHANGE-REQUESTED. */
export async function saveBackupSettings(
  clusterId: string,
  settings: BackupSettings,
  actor: Actor,
): Promise<void> {
  if (actor.access) await requireReach(actor.access, { ...settings, clusterId });
  await changeSetting({ kind: 'backup-schedule', input: { clusterId, settings } }, actor);
}
