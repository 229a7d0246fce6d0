import type { Action } from '@/lib/runs/action';
import { keepingComments } from './keep-comments';
import { readBack } from './read-back';
import { recordRevision } from './record-revision';
import { replaceFile } from './replace-file';
import { saveGroupConfig } from './save-group-config';
import { verifyBase } from './verify-base';

export const configureActions: Action<unknown>[] = [
  verifyBase,
  keepingComments(saveGroupConfig),
  replaceFile,
  readBack,
  recordRevision,
];
