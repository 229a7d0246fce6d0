// @needs hosts=0
import { createWriteStream, existsSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { expect, test } from 'vitest';
import { ZipFile } from 'yazl';
import { sha256 } from '@/lib/core/hashes/sha256';
import { dirForTest } from '@/lib/testing/temp-dir';
import { unpackBackup } from './unpack-backup';

const createdAt = '2026-01-02T03:04:05.000Z';
const manifest = { format: 1, createdAt, sha256: { 'deck.db': sha256('rows'), key: sha256('key') } };

async function backupWith(changes: Record<string, string | undefined>): Promise<string> {
  const file = `${dirForTest('deck-zip-')}/backup.zip`;
  const entries = { 'manifest.json': JSON.stringify(manifest), 'deck.db': 'rows', key: 'key', ...changes };
  const zip = new ZipFile();
  for (const [name, text] of Object.entries(entries)) if (text) zip.addBuffer(Buffer.from(text), name);
  zip.end();
  await pipeline(zip.outputStream, createWriteStream(file));
  return file;
}

test('a sound backup is unpacked', async () => {
  const dir = dirForTest('deck-unpack-');
  expect(await unpackBackup(await backupWith({}), dir)).toBe(createdAt);
  expect(existsSync(`${dir}/deck.db`)).toBe(true);
});

test.each([
  ['it contains unexpected files', { 'other.sh': 'exit' }],
  ['manifest.json is missing', { 'manifest.json': undefined }],
  ['unknown format', { 'manifest.json': JSON.stringify({ ...manifest, format: 2 }) }],
  ['deck.db is missing', { 'deck.db': undefined }],
  ['key is missing', { key: undefined }],
  ['wrong checksum of deck.db', { 'deck.db': 'other rows' }],
  ['wrong checksum of key', { key: 'other key' }],
])('a backup is refused as damaged: %s', async (reason, changes) => {
  const dir = dirForTest('deck-unpack-');
  await expect(unpackBackup(await backupWith(changes), dir)).rejects.toMatchObject({
    code: 'DECK-BACKUP-DAMAGED',
    text: { en: expect.stringContaining(`(${reason})`) },
  });
  expect(existsSync(`${dir}/other.sh`)).toBe(false);
});

test('a file that does not exist is not reported as a damaged backup', async () => {
  const dir = dirForTest('deck-unpack-');
  await expect(unpackBackup(`${dir}/gone.zip`, dir)).rejects.toMatchObject({ code: 'ENOENT' });
});
