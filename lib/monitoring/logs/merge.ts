import { microsOf } from './format';
import type { LogEntry, LogPart } from './types';

/** An entry with the node it comes from. */
export interface NodeEntry extends LogEntry {
  alias: string;
  /** Epoch microseconds. An entry without a timestamp takes the time of the previous one. */
  micros: number;
  /** Marks a rotation or skipped bytes between lines. Such an entry is not a log line. */
  gap?: { what: 'rotated' | 'skipped'; bytes: number };
}

/** Returns one node's entries with times that never decrease, so that a merge keeps their order. */
export function withTimes(alias: string, entries: LogEntry[], zoneMinutes = 0, from = 0): NodeEntry[] {
  let last = from;
  return entries.map((entry) => {
    const own = entry.stamp ? microsOf(entry.stamp, zoneMinutes) : last;
    if (own > last) last = own;
    return { ...entry, alias, micros: last };
  });
}

/** Merges lists that are each sorted by time. Entries with the same time keep the order of the lists. */
export function mergeByTime(lists: NodeEntry[][]): NodeEntry[] {
  const left = lists.filter((list) => list.length > 0);
  if (left.length <= 1) return left[0] ?? [];
  const middle = left.length >> 1;
  return mergeTwo(mergeByTime(left.slice(0, middle)), mergeByTime(left.slice(middle)));
}

function mergeTwo(one: NodeEntry[], two: NodeEntry[]): NodeEntry[] {
  const merged: NodeEntry[] = [];
  let i = 0;
  let j = 0;
  while (i < one.length && j < two.length) {
    const first = one[i] as NodeEntry;
    const second = two[j] as NodeEntry;
    if (first.micros <= second.micros) {
      merged.push(first);
      i++;
    } else {
      merged.push(second);
      j++;
    }
  }
  return merged.concat(one.slice(i), two.slice(j));
}

/** One node's input to a merge: its sorted entries, and whether more exist before or after them. */
export interface MergeInput {
  alias: string;
  entries: NodeEntry[];
  atStart: LogPart['atStart'];
  atEnd: LogPart['atEnd'];
}

export interface Merged {
  entries: NodeEntry[];
  /** Nodes whose older or newer lines must be loaded before more can be shown in that direction. */
  askOlder: string[];
  askNewer: string[];
}

/** A node with this many entries held back has enough for the next step. */
const HELD_ENOUGH = 100;

/** Merges the loaded lines of several nodes. It holds back lines outside the range that all have loaded, so that later pages never insert lines in between. */
export function mergeLoaded(inputs: MergeInput[]): Merged {
  const full = inputs.filter(({ entries }) => entries.length > 0);
  const from = Math.max(-Infinity, ...full.filter((i) => !i.atStart).map((i) => i.entries[0]?.micros ?? 0));
  const to = Math.min(Infinity, ...full.filter((i) => !i.atEnd).map((i) => i.entries.at(-1)?.micros ?? 0));
  const older = (entry: NodeEntry) => entry.micros < from;
  const newer = (entry: NodeEntry) => entry.micros > to;
  const few = (held: (entry: NodeEntry) => boolean) => (input: MergeInput) =>
    input.entries.filter(held).length < HELD_ENOUGH;
  const aliases = (list: MergeInput[]) => list.map(({ alias }) => alias);
  return {
    entries: mergeByTime(full.map(({ entries }) => entries.filter((each) => !older(each) && !newer(each)))),
    askOlder: aliases(inputs.filter((input) => !input.atStart).filter(few(older))),
    askNewer: aliases(inputs.filter((input) => !input.atEnd).filter(few(newer))),
  };
}
