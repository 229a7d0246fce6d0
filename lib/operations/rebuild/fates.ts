// Decides whether a node starts with what is left of its data, or empty. Pure.

import { posix } from 'node:path';
import type { DataDirectory } from '@/lib/cluster/records/node-data';
import { METADATA, STORAGE } from '@/lib/cluster/storage/move';
import { holdsData } from '@/lib/core/topology/roles';
import { isVital, type NodeRemains } from './remains';

export interface Fate {
  node: NodeRemains;
  /** `partial`: it keeps its chunks without all their logs, because they may be the only copies. */
  starts: 'whole' | 'partial' | 'empty';
}

const REDO = /redoLogDir$/i;
const OF_CHUNKS = /^(TSDBMeta|PKEYMetaLogDir|IOTDBStaticTableDir|recoverLogDir)$/;

/** Committed rows may have been only in a redo log, and the chunks' versions would not show their loss. */
const mattersToChunks = ({ parameter, essential, contents }: DataDirectory): boolean =>
  (essential && parameter !== 'TDEKeyDir') ||
  (REDO.test(parameter) && !(contents?.final && contents.files.length === 0));

export const fatesOf = (lost: NodeRemains[], hasLastReplicas: boolean): Fate[] =>
  lost.map((node) => {
    if (node.directories.some((dir) => isVital(dir) && dir.essential)) return { node, starts: 'empty' };
    if (!holdsData(node) || !node.directories.some(mattersToChunks)) return { node, starts: 'whole' };
    return { node, starts: hasLastReplicas ? 'partial' : 'empty' };
  });

/** The entries of a directory that make up one part of a node's state. The directory may hold other things too. */
export interface Leftover {
  dir: string;
  names: string[];
}

export function leftoverIn({ parameter, path, only }: DataDirectory): Leftover[] {
  if (parameter === 'volumes') return [{ dir: path, names: STORAGE }];
  if (parameter === 'chunkMetaDir') return [{ dir: posix.dirname(path), names: METADATA }];
  if (parameter === 'dfsMetaDir') return [{ dir: path, names: only ?? [] }];
  if (REDO.test(parameter)) return [{ dir: path, names: ['*.log'] }];
  if (['raft', 'TSDBMeta'].includes(parameter))
    return [{ dir: posix.dirname(path), names: [posix.basename(path)] }];
  return OF_CHUNKS.test(parameter) ? [{ dir: path, names: ['*'] }] : [];
}

/** Returns the surviving directories that would not fit a node which starts empty. */
export const asideOf = ({ node, starts }: Fate): DataDirectory[] =>
  starts === 'empty' ? node.filled.filter((dir) => leftoverIn(dir).length > 0) : [];
