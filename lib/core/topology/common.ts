import type { NodeSpec } from './spec';

/** A node with the entries of its own file, where the tree has that file. */
export interface OwnFile {
  node: NodeSpec;
  entries: Map<string, string>;
}

/**
 * Returns the keys that all these files share, each with its most common value (the first wins a tie). Stores
 * whatever differs in the nodes' own settings.
 */
export function splitCommon(files: readonly OwnFile[]): Record<string, string> {
  const [first] = files;
  if (!first) return {};
  const keys = [...first.entries.keys()].filter((key) => files.every(({ entries }) => entries.has(key)));
  const common = new Map(
    keys.map((key) => [key, mostFrequent(files.map(({ entries }) => entries.get(key) ?? '')) ?? '']),
  );
  for (const { node, entries } of files) {
    const own = [...entries].filter(([key, value]) => common.get(key) !== value);
    if (own.length > 0) node.settings = Object.fromEntries(own);
  }
  return Object.fromEntries(common);
}

/** Returns the most frequent value (the first wins a tie), or undefined if there are no values. */
export function mostFrequent<T>(values: readonly T[]): T | undefined {
  const counts = new Map<T, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  const max = Math.max(...counts.values());
  return values.find((value) => counts.get(value) === max);
}
