import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

export const KINDS = ['statements', 'commands', 'queries', 'sessions', 'calls', 'sftp', 'logins'] as const;
export type Kind = (typeof KINDS)[number];

/** One line of the counter's log. The optional fields need COUNT_DETAILS. */
export interface Entry {
  at: number;
  kind: Kind;
  text?: string;
  /** The HTTP request that led to this work, and when it arrived. */
  request?: string;
  requestAt?: number;
}

/** A named period, in epoch milliseconds. It includes its start, but not its end. */
export interface Period {
  name: string;
  /** The table that shows it. A step of the journey has none. */
  group?: string;
  from: number;
  to: number;
}

/** Returns the variables that make Deck's server, and no other process, write a log. */
export const counterEnv = (log: string, { details }: { details: boolean }): Record<string, string> => ({
  NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --require ${JSON.stringify(path.join(import.meta.dirname, 'preload.cjs'))}`,
  COUNT_LOG: log,
  COUNT_ONLY: 'next/dist/bin/next',
  COUNT_DETAILS: details ? '1' : '',
});

/** Reads a file with one JSON value per line. An unfinished last line is left out. */
export function readLog<T = Entry>(file: string): T[] {
  if (!existsSync(file)) throw new Error(`Nothing was counted: ${file} is missing.`);
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as T);
}

export const during = (entries: Entry[], { from, to }: Omit<Period, 'name'>): Entry[] =>
  entries.filter(({ at }) => at >= from && at < to);

export const countOf = (entries: Entry[], kind: Kind): number =>
  entries.filter((entry) => entry.kind === kind).length;

/** Returns report lines with each kind's total and its most frequent texts. */
export function mostFrequent(entries: Entry[], limit: number): string[] {
  return KINDS.filter((kind) => countOf(entries, kind) > 0).flatMap((kind) => {
    const counts = new Map<string, number>();
    for (const { text } of entries.filter((entry) => entry.kind === kind))
      if (text) counts.set(text, (counts.get(text) ?? 0) + 1);
    const top = [...counts].sort(([, a], [, b]) => b - a).slice(0, limit);
    return [
      `    ${kind}: ${countOf(entries, kind)}`,
      ...top.map(([text, count]) => `${String(count).padStart(10)}  ${text}`),
    ];
  });
}
