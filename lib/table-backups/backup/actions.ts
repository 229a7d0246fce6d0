import { checkDatabase } from './check';
import { copyDatabase } from './copy';
import { applyRetention, deletePointAction } from './delete';
import { requireComplete } from './left-out';
import { prepareBackup } from './prepare';
import { sealPoint } from './seal';
import { saveSettings } from './settings';

export const tableBackupActions = [
  prepareBackup,
  copyDatabase,
  saveSettings,
  checkDatabase,
  sealPoint,
  requireComplete,
  applyRetention,
  deletePointAction,
];
