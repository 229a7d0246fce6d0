import { checkDatabase } from './check';
import { copyDatabase } from './copy';
import { applyRetention, deletePointAction } from './delete';
import { prepareBackup } from './prepare';
import { sealPoint } from './seal';
import { saveSettings } from './settings';

export const tableBackupActions = [
  prepareBackup,
  copyDatabase,
  saveSettings,
  checkDatabase,
  sealPoint,
  applyRetention,
  deletePointAction,
];
