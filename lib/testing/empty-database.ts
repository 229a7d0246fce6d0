import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

const CACHE = 'node_modules/.cache/databases';

/** Migrates once for all tests, until something in `prisma` changes. */
function template(): string {
  const hash = createHash('sha256');
  for (const name of readdirSync('prisma', { recursive: true, encoding: 'utf8' }).sort())
    if (name.endsWith('.sql')) hash.update(name).update(readFileSync(path.join('prisma', name)));
  const file = path.join(CACHE, hash.digest('hex'));
  if (existsSync(file)) return file;
  mkdirSync(CACHE, { recursive: true });
  const dir = mkdtempSync(`${file}-`);
  execFileSync(process.execPath, ['server/database/migrate.mjs', path.join(dir, 'deck.db')]);
  renameSync(path.join(dir, 'deck.db'), file);
  rmSync(dir, { recursive: true });
  return file;
}

/** Returns a new private data directory whose database has all migrations. */
export function newDataDir(): string {
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-data-'));
  copyFileSync(template(), path.join(dir, 'deck.db'));
  return dir;
}
