import type { ConfigDocument, CurrentDocument } from '@/lib/core/config/document';
import { entryChanges } from '@/lib/core/config/merge';
import { otherNodes } from '@/lib/core/topology/change-nodes-restore';

/** Config files that restore an earlier revision, each with the hash of its current text. */
type Reverted = { key: string; text: string; baseHash: string }[];

/** Returns the files that revert to an earlier revision, or undefined if its nodes differ: only Scaling may change membership, because it checks replicas, agents and processes. The Raft group's node list is kept if only its order differs. */
export function revertDocuments(
  earlier: readonly ConfigDocument[],
  present: readonly CurrentDocument[],
): Reverted | undefined {
  const wanted = new Map(earlier.map(({ key, text }) => [key, text]));
  const nodes = present.find(({ key }) => key === 'cluster.nodes');
  const before = wanted.get('cluster.nodes');
  if (nodes && before !== undefined && otherNodes(before, nodes.text)) return undefined;
  return present.flatMap(({ key, text, hash, source }) => {
    const then = wanted.get(key);
    if (then === undefined || then === text) return [];
    if (key === 'cluster.nodes' && source === 'group') return [];
    return [{ key, text: then, baseHash: hash }];
  });
}

/**
 * Returns, by key, the earlier text of each file whose live content is nearer to it than to the last revision. Edits
 * that were made by hand thus remain drift.
 */
export function restoredTexts(
  earlier: readonly ConfigDocument[],
  last: readonly ConfigDocument[],
  live: readonly ConfigDocument[],
): Map<string, string> {
  return new Map(
    earlier.flatMap(({ key, kind, text }) => {
      const [stored, now] = [last, live].map((all) => all.find((each) => each.key === key));
      if (!stored || !now) return [];
      const distance = (from: string): number => entryChanges(kind, from, now.text).length;
      return distance(text) < distance(stored.text) ? [[key, text] as const] : [];
    }),
  );
}
