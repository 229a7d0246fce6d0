import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import Database from 'libsql';

/** Commits whose data directories are kept here. README.md describes their contents. */
export const RELEASES = ['dfec42a', '0582a1a'];

/** Unpacks the data directory that a released version wrote, and returns `directory`. */
export function unpackRelease(commit: string, directory: string): string {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  execFileSync('tar', [
    '-xzf',
    path.join(import.meta.dirname, `${commit}.tar.gz`),
    '-C',
    directory,
    '--no-same-owner',
  ]);
  return directory;
}

/** Runs one query on the database of a data directory. */
export function query<Row = Record<string, string>>(directory: string, sql: string): Row[] {
  const database = new Database(path.join(directory, 'deck.db'));
  try {
    return database.prepare(sql).all() as Row[];
  } finally {
    database.close();
  }
}
