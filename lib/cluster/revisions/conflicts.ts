import 'server-only';
import type { ConfigChange, CurrentDocument } from '@/lib/core/config/document';
import { entryChanges, mergeTexts } from '@/lib/core/config/merge';
import { textByHash, whoWrote } from './known-texts';
import type { Conflict } from './types';

type Wanted = ConfigChange['documents'][number];

/** Returns an edit's conflict with the current content, merged where possible, or undefined if the file is unchanged since editing began. */
export async function conflictOf(
  clusterId: string,
  now: CurrentDocument,
  wanted: Wanted,
): Promise<Conflict | undefined> {
  if (wanted.baseHash === now.hash || wanted.text === now.text) return undefined;
  const base = await textByHash(clusterId, now.key, wanted.baseHash);
  const by = await whoWrote(clusterId, now.key, now.text);
  const sides = {
    key: now.key,
    mine: wanted.text,
    theirs: now.text,
    theirsHash: now.hash,
    ...(by && { by }),
  };
  if (base === undefined) {
    // Without the base text there is no three-way merge, so the user decides every difference.
    const entries = entryChanges(now.kind, now.text, wanted.text).map(({ name, before, after }) => ({
      name,
      ...(after !== undefined && { mine: after }),
      ...(before !== undefined && { theirs: before }),
    }));
    return { ...sides, base: '', entries };
  }
  const { merged, entries } = mergeTexts(now.kind, base, wanted.text, now.text);
  return { ...sides, base, entries, ...(merged !== undefined && { merged }) };
}
