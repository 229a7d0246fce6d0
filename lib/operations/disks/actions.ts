import { attachVolume, createVolume } from './add-volume';
import { balanceChunks } from './balance';
import { deleteOldDirectory } from './finalize';
import { copyFiles, inspectMove, moveFiles } from './move-files';
import { restoreLinks } from './restore-links';

export const diskActions = [
  restoreLinks,
  createVolume,
  attachVolume,
  balanceChunks,
  inspectMove,
  copyFiles,
  moveFiles,
  deleteOldDirectory,
];
