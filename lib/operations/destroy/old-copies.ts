import { OF_FILE_SYSTEM } from '@/lib/core/commands/contents';
import { shell } from '@/lib/core/commands/quote';
import type { Item } from './walk';

const IF_WRITTEN = `for d; do f=$(find "$d" -type f -newermc "$d" -print -quit) || exit; [ -z "$f" ] || printf '%s\\0' "$d"; done`;

/** Prints the old copies of moves, in or around these items, that were written to afterwards. Those writes exist nowhere else. */
export function changedCopiesCommands(items: Item[]): string[] {
  const paths = new Set(
    items.flatMap(({ path, root }) => /^.*?\.deck-moved-[^/]*/.exec(path)?.[0] ?? (root ? path : [])),
  );
  if (paths.size === 0) return [];
  return [
    shell`find ${[...paths]} -xdev '(' -name CHUNKS -o ${OF_FILE_SYSTEM} ')' -prune -o -type d -name '*.deck-moved-*' -prune -exec sh -c ${IF_WRITTEN} sh {} +`,
  ];
}
