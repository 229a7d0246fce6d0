import { type EntryChange, entryChanges, valuesIn } from '@/lib/core/config/merge';
import { documentOf, type GroupKey } from './documents';
import type { DriftItem } from './types';

/** The content of one config file everywhere it is stored. */
export interface Held {
  key: string;
  /** Text of the last applied revision. */
  stored: string;
  /** The Raft group's content. Absent if the group does not own the file or could not be queried. */
  group?: string;
  /** A copy of the group's file may be outdated, so only its `edits` count. */
  files: { host: string; text: string; edits?: EntryChange[] }[];
}

/** Follows the name of an entry that was edited only in a controller's copy. */
export const NOT_IN_EFFECT = ' (on disk only, not in effect)';

/** Returns the entries of a controller's copy that differ from the Raft group's file, and from all `past` texts. */
export function editsInCopy(key: GroupKey, group: string, copy: string, past: string[] = []): EntryChange[] {
  const known = past.map((text) => valuesIn(key, text));
  return entryChanges(key, group, copy).filter(
    ({ name, after }) => !isHeader(key, name) && !known.some((values) => values.get(name) === after),
  );
}

/** The controllers write the header of the node list themselves. */
export const isHeader = (key: string, name: string): boolean =>
  key === 'cluster.nodes' && name.toLowerCase() === 'localsite';

/** Returns the entries of a config file that are not the same everywhere. */
export function driftOf({ key, stored, group, files }: Held): DriftItem[] {
  const { kind } = documentOf(key, stored);
  const changes = [
    ...entryChanges(kind, stored, group ?? stored),
    ...files.flatMap(({ text, edits }) => edits ?? entryChanges(kind, stored, text)),
  ];
  const names = new Set(changes.map(({ name }) => name));
  const inStored = valuesIn(kind, stored);
  const inGroup = group === undefined ? undefined : valuesIn(kind, group);
  const inFiles = files.map(({ text, ...file }) => ({ ...file, values: valuesIn(kind, text) }));
  return [...names].map((name) => {
    const value = inStored.get(name);
    const held = inGroup?.get(name);
    return {
      key,
      name,
      ...(value !== undefined && { stored: value }),
      ...(held !== undefined && { group: held }),
      files: inFiles.map(({ host, values, edits }) => {
        const there = values.get(name);
        const isEdited = edits?.some((edit) => edit.name === name);
        return { host, ...(there !== undefined && { value: there }), ...(isEdited && { notInEffect: true }) };
      }),
    };
  });
}

/** If the Raft group itself differs from Deck, the copies on the hosts are ignored, because they eventually follow the group. */
const driftSignature = ({ stored, group, files }: DriftItem) =>
  JSON.stringify([
    stored ?? null,
    group ?? null,
    group !== undefined && group !== stored ? [] : files.map(({ host, value }) => [host, value ?? null]),
  ]);

/** Keeps entries ignored until their value changes. */
export function keepIgnored(before: readonly DriftItem[], now: readonly DriftItem[]): DriftItem[] {
  const ignored = new Map(
    before.flatMap((item) =>
      item.ignored ? [[`${item.key}\n${item.name}\n${driftSignature(item)}`, item.ignored]] : [],
    ),
  );
  return now.map((item) => {
    const mark = ignored.get(`${item.key}\n${item.name}\n${driftSignature(item)}`);
    return mark ? { ...item, ignored: mark } : item;
  });
}
