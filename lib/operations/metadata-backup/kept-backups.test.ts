import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import type { Verification } from '@/lib/cluster/backup-files/types';
import { sha256 } from '@/lib/core/hashes/sha256';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { dirForTest } from '@/lib/testing/temp-dir';
import { setBackupStore } from './backup-store';
import { deleteBackup } from './delete-backup';
import { verifyBackup } from './verify-backup';

const id = 'b-1';
let base: string;
let place: string;
let noted: Verification['places'];

const manifest = (kind: 'configuration' | 'chunkMeta', path: string, files: Record<string, string>) =>
  JSON.stringify({
    form: 1,
    id,
    clusterId: 'c1',
    clusterName: 'demo',
    host: 'h1',
    dir: base,
    at: new Date(0).toISOString(),
    consistency: 'stopped',
    version: '',
    items: [
      {
        key: kind,
        kind,
        path,
        present: true,
        entries: Object.entries(files).map(([name, text]) => ({
          path: name,
          type: 'file',
          mode: '644',
          size: text.length,
          sha256: sha256(text),
        })),
      },
    ],
  });

function write(content: string): void {
  writeFileSync(join(place, 'files/configuration/a'), content, { mode: 0o644 });
  const text = manifest('configuration', join(base, 'config'), { a: content });
  writeFileSync(join(place, 'manifest.json'), text);
}

beforeEach(() => {
  base = dirForTest('deck-kept-');
  place = join(base, 'backups', id);
  mkdirSync(join(place, 'files/configuration'), { recursive: true });
  write('old');
  noted = [];
  const unused = () => Promise.reject(new Error('not asked for'));
  setBackupStore({
    isRecorded: unused,
    record: unused,
    forget: unused,
    noteVerification: async (_id, _runId, found) => void noted.push(found),
  });
});

const remove = (at: { id: string; place: string }) =>
  outcome(deleteBackup.apply(localContext(), { dir: base, ...at }));

describe('a deletion', () => {
  test('removes the backup even if its manifest is damaged', async () => {
    writeFileSync(join(place, 'manifest.json'), '{');
    expect(await remove({ id, place })).toBe('done');
    expect(existsSync(place)).toBe(false);
  });
  test('does not remove a directory whose manifest or name does not match the backup', async () => {
    expect(await remove({ id: 'b-2', place })).toBe('BACKUP-OTHER');
    const data = join(base, 'data');
    mkdirSync(data);
    expect(await remove({ id, place: data })).toBe('BACKUP-OTHER');
    expect([existsSync(place), existsSync(data)]).toEqual([true, true]);
  });
});

test('a backup is reported as damaged when both its files and its manifest were changed', async () => {
  const manifestSha256 = sha256(readFileSync(join(place, 'manifest.json')));
  const verify = () =>
    outcome(verifyBackup.apply(localContext(), { id, dir: base, place, how: 'hashes', manifestSha256 }));
  expect(await verify()).toBe('done');
  write('new');
  expect(await verify()).toBe('BACKUP-DAMAGED');
  expect(noted.map(({ ok }) => ok)).toEqual([true, false]);
});

test('a missing backup fails verification only if the rolling upgrade reached that installation', async () => {
  const version = '2.00.11.3';
  const pack = { fileName: 'old.zip', version, variant: '', sha256: 'x', binarySha256: 'x' };
  writeFileSync(
    join(base, '.deck.json'),
    JSON.stringify({ cluster: { id: 'c1', name: 'demo' }, package: pack }),
  );
  rmSync(place, { recursive: true });
  const verify = (more: { untouched?: string }) =>
    outcome(verifyBackup.apply(localContext(), { id, dir: base, place, how: 'hashes', ...more }));
  expect(await verify({ untouched: version })).toBe('done');
  expect(noted).toEqual([]);
  expect(await verify({})).toBe('BACKUP-GONE');
  expect(await verify({ untouched: '2.00.12.1' })).toBe('BACKUP-GONE');
  mkdirSync(join(base, '.deck/upgrade'), { recursive: true });
  writeFileSync(join(base, '.deck/upgrade/marker.old'), '{}');
  expect(await verify({ untouched: version })).toBe('BACKUP-GONE');
});
