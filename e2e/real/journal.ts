// Results go to a file as they arrive, so that an interrupted run keeps them.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isAppError, messageAndRemedy } from '@/lib/core/errors/errors';
import type { Secrets } from './secrets';

export type Verdict = 'confirmed' | 'contradicted' | 'not tried';
export type Outcome = 'passed' | 'failed' | 'not tried';

/** A step is named by its title, and a probe by the id of its assumption. */
export interface Entry {
  kind: 'step' | 'probe';
  name: string;
  where: string;
  state: Verdict | Outcome | 'planned';
  details: string[];
}

export type Recorder = (entry: Entry) => void;

const MAX_DETAIL = 1500;
const fileIn = (directory: string): string => join(directory, 'journal');

/** Returns a function that masks an entry's secrets, stores it and prints it. */
export function openJournal(directory: string, secrets: Secrets): Recorder {
  return (entry) => {
    const details = entry.details.map((line) => secrets.mask(line).slice(0, MAX_DETAIL));
    appendFileSync(fileIn(directory), `${JSON.stringify({ ...entry, details })}\n`);
    if (entry.state === 'planned') return;
    console.log(`${entry.state.padEnd(12)} ${entry.where}: ${entry.name}`);
    if (entry.state !== 'passed' && entry.state !== 'confirmed')
      for (const line of details) console.log(`${' '.repeat(15)}${line}`);
  };
}

/** Returns the complete lines of a journal. */
export function readJournal(directory: string): Entry[] {
  if (!existsSync(fileIn(directory))) return [];
  return readFileSync(fileIn(directory), 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));
}

/** Returns an error as text, with what Deck saw and its remedy. */
export function explain(error: unknown): string {
  if (!isAppError(error)) return error instanceof Error ? error.message : String(error);
  const { en } = messageAndRemedy(error);
  const { fields = {} } = error.detail;
  const seen =
    error.detail.seen ??
    Object.values(fields)
      .map((text) => text.en)
      .join(' ');
  return `${error.code}: ${en}${en.includes(seen) ? '' : ` (${seen})`}`;
}
