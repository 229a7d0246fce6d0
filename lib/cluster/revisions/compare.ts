import { entryChanges, valuesIn } from '@/lib/core/config/merge';
import { documentOf } from './documents';
import type { DriftItem } from './types';

/** The content of one config file everywhere it is stored. */
export interface Held {
  key: string;
  /** Text of the last applied revision. */
  stored: string;
  /** The Raft group's content. Absent if the group does not own the file or could not be queried. */
  group?: string;
  files: { host: string; text: string }[];
  /** The Raft group is authoritative, and the files are copies that the server may leave outdated. */
  copies: boolean;
  /** Texts of earlier revisions. A copy that is only outdated is not drift. */
  earlier?: string[];
}

/** Returns the entries of a config file that are not the same everywhere. */
export function driftOf({ key, stored, group, files, copies, earlier = [] }: Held): DriftItem[] {
  const { kind } = documentOf(key, stored);
  const old = new Map<string, Set<string | undefined>>();
  const wasOnce = (name: string, value: string | undefined) => {
    const known = old.get(name) ?? new Set(earlier.map((text) => valuesIn(kind, text).get(name)));
    old.set(name, known);
    return known.has(value);
  };
  const names = new Set<string>();
  if (group !== undefined) for (const { name } of entryChanges(kind, stored, group)) names.add(name);
  const truth = group ?? stored;
  for (const { text } of files) {
    for (const { name, after } of entryChanges(kind, copies ? truth : stored, text))
      if (!copies || !wasOnce(name, after)) names.add(name);
  }
  const inStored = valuesIn(kind, stored);
  const inGroup = group === undefined ? undefined : valuesIn(kind, group);
  const inFiles = files.map(({ host, text }) => ({ host, values: valuesIn(kind, text) }));
  return [...names].map((name) => {
    const value = inStored.get(name);
    const held = inGroup?.get(name);
    return {
      key,
      name,
      ...(value !== undefined && { stored: value }),
      ...(held !== undefined && { group: held }),
      files: inFiles.map(({ host, values }) => {
        const there = values.get(name);
        return { host, ...(there !== undefined && { value: there }) };
      }),
    };
  });
}

/** If the Raft group itself differs from Deck, the copies on the hosts are ignored, because they eventually follow the group. */
const saysWhat = ({ stored, group, files }: DriftItem) =>
  JSON.stringify([
    stored ?? null,
    group ?? null,
    group !== undefined && group !== stored ? [] : files.map(({ host, value }) => [host, value ?? null]),
  ]);

/** Keeps entries ignored until their value changes. */
export function keepIgnored(before: readonly DriftItem[], now: readonly DriftItem[]): DriftItem[] {
  const ignored = new Map(
    before.flatMap((item) =>
      item.ignored ? [[`${item.key}\n${item.name}\n${saysWhat(item)}`, item.ignored]] : [],
    ),
  );
  return now.map((item) => {
    const mark = ignored.get(`${item.key}\n${item.name}\n${saysWhat(item)}`);
    return mark ? { ...item, ignored: mark } : item;
  });
}
