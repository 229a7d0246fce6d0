import 'server-only';
import { changeSetting } from '@/lib/change-control/setting-requests';
import type { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import type { Actor } from '@/lib/platform/audit/write';

/** Saves when and where a cluster's metadata is backed up. Throws CHANGE-REQUESTED. */
export const saveBackupSettings = (
  clusterId: string,
  settings: BackupSettings,
  actor: Actor,
): Promise<void> => changeSetting({ kind: 'backup-schedule', input: { clusterId, settings } }, actor);
