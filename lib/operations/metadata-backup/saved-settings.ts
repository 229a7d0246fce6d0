import type { BackupSettings } from './schemas';

/** Returns the settings with every field present, as a version and an audit entry compare them. */
export function savedBackupSettings({ copyTo, metadataDirs = [], ...settings }: BackupSettings) {
  return { ...settings, copyTo: copyTo ?? null, metadataDirs };
}
