import { keepingComments } from '@/lib/operations/configure/keep-comments';
import type { Action } from '@/lib/runs/action';
import { addAgent } from './add-agent';
import { addNodes } from './add-nodes';
import { awaitGroup } from './await-group';
import { checkColdChunks } from './cold-chunks';
import { compareContents, noteContents } from './compare-contents';
import { inheritFiles } from './inherit-files';
import { moveNodeData, returnNode } from './move-node-data';
import { requireUnseen } from './presence';
import { rebuildMetadata, restoreAccounts } from './rebuild-metadata';
import { recordSetup } from './record-setup';
import { removeNodes } from './remove-nodes';
import { makeRoom, recallFiles, replaceFiles } from './replace-files';
import { saveRowsAction } from './save-rows';
import { checkSites, leaveSites, openNewPorts } from './site-actions';

export const nodeActions: Action<unknown>[] = [
  keepingComments(addAgent),
  keepingComments(addNodes),
  keepingComments(removeNodes),
  moveNodeData,
  returnNode,
  keepingComments(saveRowsAction),
  checkSites,
  leaveSites,
  awaitGroup,
  openNewPorts,
  replaceFiles,
  noteContents,
  makeRoom,
  inheritFiles,
  restoreAccounts,
  rebuildMetadata,
  compareContents,
  recallFiles,
  recordSetup,
  checkColdChunks,
  requireUnseen,
];
