import { checkDatabase } from './check';
import { sealPoint } from './complete-point';
import { copyDatabase } from './copy';
import { applyRetention, deletePointAction } from './delete';
import { requireComplete } from './left-out';
import { prepareBackup } from './prepare';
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
