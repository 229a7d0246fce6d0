import { checkDatabase } from './check';
import { completePointAction } from './complete-point';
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
  completePointAction,
  requireComplete,
  applyRetention,
  deletePointAction,
];
