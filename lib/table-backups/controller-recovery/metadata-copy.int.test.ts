// @needs hosts=0
import { appendFileSync, chmodSync, cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { entriesNow } from '@/lib/cluster/backup-files/files';
import { quote } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/hashes/sha256';
import * as backups from '@/lib/operations/metadata-backup/store';
import * as observations from '@/lib/runs/observations';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { dirForTest } from '@/lib/testing/temp-dir';
import { findCopy, restoreFiles } from './metadata-copy';

afterEach(() => void vi.restoreAllMocks());

const LOG = 'files/meta/DFSMetaLog.0';

async function writeBackup(root: string, id: string) {
  const path = `${root}/${id}`;
  put(`${path}/${LOG}`, 'databases');
  const entries = await entriesNow(localContext(), { path: `${path}/files/meta` });
  const text = JSON.stringify({
    form: 1,
    id,
    clusterId: 'c1',
    clusterName: 'demo',
    host: 'h1',
    dir: root,
    at: '2020-01-01T00:00:00.000Z',
    consistency: 'stopped',
    version: '3.00.2',
    items: [{ key: 'meta', kind: 'dfsMeta', path: `${root}/meta`, present: true, entries }],
  });
  put(`${path}/manifest.json`, text);
  put(`${path}/SHA256SUMS`, `${sha256('databases')}  ${LOG}\n`);
  const place = { hostId: 'h1', address: 'h1', dir: root, path, manifestSha256: sha256(text), nodes: ['c1'] };
  return { id, createdAt: id, places: [place], place };
}

/** Searches as a user to whom permissions apply, even if the tests run as root. */
async function search(stored: object[]) {
  vi.spyOn(backups, 'listBackups').mockResolvedValue(stored);
  const ctx = localContext();
  const { exec } = ctx.conn;
  if (process.getuid() === 0)
    ctx.conn.exec = (command, options) =>
      exec(`setpriv --bounding-set=-all --inh-caps=-all sh -c ${quote(command)}`, options);
  const unusable: string[] = [];
  const controller = { alias: 'c1', hostId: 'h1', address: 'h1' };
  return { copy: await findCopy(ctx, { clusterId: 'c1' }, controller, unusable), unusable };
}

function close(path: string): void {
  chmodSync(path, 0);
  onTestFinished(() => chmodSync(path, 0o700));
}

test('a recovery takes the newest metadata backup if it is intact', async () => {
  const root = dirForTest('deck-recovery-');
  const { copy, unusable } = await search([await writeBackup(root, 'new'), await writeBackup(root, 'old')]);
  expect([copy.backup.id, unusable]).toEqual(['new', []]);
});

test.each([
  ['a changed file', 'BACKUP-DAMAGED', (path) => put(`${path}/${LOG}`, 'databasez')],
  ['a missing file', 'BACKUP-DAMAGED', (path) => rmSync(`${path}/${LOG}`)],
  ['no checksums', 'BACKUP-DAMAGED', (path) => rmSync(`${path}/SHA256SUMS`)],
  ['a changed manifest', 'BACKUP-DAMAGED', (path) => appendFileSync(`${path}/manifest.json`, ' ')],
  ['a manifest that is cut off', 'BACKUP-GONE', (path) => put(`${path}/manifest.json`, '{"form":')],
  ['no directory', 'BACKUP-GONE', (path) => rmSync(path, { recursive: true })],
  ['a file that Deck may not read', 'BACKUP-UNREADABLE', (path) => close(`${path}/${LOG}`)],
  [
    'a directory that cannot be listed',
    'BACKUP-UNREADABLE',
    (path) => {
      rmSync(path, { recursive: true });
      put(path, '');
    },
  ],
])('a recovery passes over a metadata backup with %s, and reports %s', async (_, code, damage) => {
  const root = dirForTest('deck-recovery-');
  const newest = await writeBackup(root, 'new');
  damage(newest.place.path);
  const { copy, unusable } = await search([newest, await writeBackup(root, 'old')]);
  expect([copy.backup.id, unusable]).toEqual(['old', [expect.stringContaining(`new: h1 ${code}`)]]);
});

test('a recovery takes the original of a backup whose copy is damaged', async () => {
  const root = dirForTest('deck-recovery-');
  const backup = await writeBackup(root, 'new');
  cpSync(backup.place.path, `${root}/copy`, { recursive: true });
  put(`${root}/copy/${LOG}`, 'databasez');
  const { copy } = await search([
    { ...backup, places: [{ ...backup.place, copy: { ...backup.place, path: `${root}/copy` } }] },
  ]);
  expect(copy.at.path).toBe(backup.place.path);
});

async function restoring() {
  const root = dirForTest('deck-recovery-');
  const { id, place: from } = await writeBackup(root, 'new');
  vi.spyOn(observations, 'saveObservation').mockResolvedValue();
  const path = `${root}/meta`;
  const node = nodeOf('c1', 'controller', `${root}/ddb`);
  const restore = (key: string) =>
    outcome(restoreFiles.apply(localContext(), { id, from, node, parts: [{ key, path }] }));
  return { source: from.path, path, restore };
}

test('an intact part is restored', async () => {
  const { path, restore } = await restoring();
  expect(await restore('meta')).toBe('done');
  expect(readFileSync(`${path}/DFSMetaLog.0`, 'utf8')).toBe('databases');
});

test('a part that the manifest does not list is not restored', async () => {
  const { source, path, restore } = await restoring();
  put(`${source}/files/users/acl`, 'unlisted');
  expect([await restore('users'), existsSync(path)]).toEqual(['BACKUP-DAMAGED', false]);
});

test.each([
  ['has changed', (source) => put(`${source}/${LOG}`, 'databasez')],
  ['has gone', (source) => rmSync(`${source}/${LOG}`)],
  ['was added', (source) => put(`${source}/files/meta/DFSMetaLog.1`, 'more')],
])('the restore fails if a file of the backup %s since the review', async (_, damage) => {
  const { source, restore } = await restoring();
  damage(source);
  expect(await restore('meta')).toBe('BACKUP-COPY');
});
