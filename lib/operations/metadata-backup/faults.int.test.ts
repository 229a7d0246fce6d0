// @needs hosts=0
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import * as files from '@/lib/cluster/backup-files/files';
import * as links from '@/lib/cluster/backup-files/list-links';
import { forbids } from '@/lib/core/findings/finding';
import { db } from '@/lib/platform/db/client';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { restoreBackup } from './restore-backup';
import { targetFindings } from './restore-links';
import { getBackup } from './store';
import { takeBackup } from './take-backup';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

function installation() {
  const dir = dirForTest('deck-backup-');
  const item = { key: 'd1.chunkMeta', kind: 'chunkMeta', alias: 'd1', path: `${dir}/meta`, required: true };
  const names = { id: 'b1', stamp: 's', clusterId: 'c1', clusterName: 'demo', version: 'v' };
  const args = { ...names, dir, place: `${dir}/.deck/backups/b1`, consistency: 'stopped', items: [item] };
  const file = `${item.path}/editlog.0`;
  put(file, 'old');
  const ctx = localContext();
  const { exec } = ctx.conn;
  // Do not wait for other processes' writes to this disk.
  ctx.conn.exec = (command, options) => exec(`sync() { :; }\n${command}`, options);
  return { ctx, args, item, file };
}

type Staged = ReturnType<typeof installation>;

/** Damages a file each time that a copy or a write has succeeded. */
function damageAfter(name: 'copy' | 'write', fileOf: (destination: string) => string): void {
  const real = name === 'copy' ? files.copy : files.write;
  vi.spyOn(files, name).mockImplementation(async (...given) => {
    await real(...given);
    put(fileOf(given[2]), 'bad');
  });
}

test.each<[string, string, (staged: Staged) => unknown]>([
  ['nothing is wrong', 'done', () => {}],
  ['the metadata is missing', 'BACKUP-NO-METADATA', ({ file }) => rmSync(file)],
  [
    'a link leads into a closed directory',
    'BACKUP-COPY',
    ({ args }) => {
      // No directory is closed to root.
      const link = { path: 'more', target: '../closed/more', real: `${args.dir}/closed/more` };
      vi.spyOn(links, 'listLinks').mockResolvedValue([{ links: [{ ...link, leadsTo: 'closed' }] }]);
    },
  ],
])('if %s, a backup ends with %s', async (_, code, stage) => {
  const staged = installation();
  stage(staged);
  expect(await outcome(takeBackup.apply(staged.ctx, staged.args))).toBe(code);
  expect(existsSync(staged.args.place)).toBe(code === 'done');
});

test.each<[string, string, string, (staged: Staged) => unknown]>([
  ['nothing is wrong', 'done', 'old', () => {}],
  [
    'the directory has moved',
    'BACKUP-PLACES',
    'new',
    ({ item }) => Object.assign(item, { path: `${item.path}2` }),
  ],
  [
    'the backup lacks a part',
    'BACKUP-PLACES',
    'new',
    ({ args, item }) => args.items.push({ ...item, key: 'd2.chunkMeta' }),
  ],
  [
    'the backup is damaged',
    'BACKUP-DAMAGED',
    'new',
    ({ args, item }) => put(`${files.copyOf(args.place, item)}/editlog.0`, 'bad'),
  ],
  ['the temporary copy differs', 'BACKUP-COPY', 'new', () => damageAfter('copy', (to) => `${to}/editlog.0`)],
  ['the restored file differs', 'BACKUP-COPY', 'bad', ({ file }) => damageAfter('write', () => file)],
])('if %s, a restore ends with %s and leaves the %s file', async (_, code, text, stage) => {
  const staged = installation();
  const { ctx, args, file } = staged;
  await takeBackup.apply(ctx, args);
  put(file, 'new');
  stage(staged);
  expect(await outcome(restoreBackup.apply(ctx, args))).toBe(code);
  expect(readFileSync(file, 'utf8')).toBe(text);
});

test.each([
  ['a directory', mkdirSync, []],
  ['a file', (path) => put(path, ''), ['RESTORE-LINK-CLOSED']],
])('the review of a restore to a link’s target below %s', async (_, create, rules) => {
  const { ctx, args, item } = installation();
  create(`${args.dir}/disk`);
  const target = { ...item, path: `${args.dir}/disk/meta`, linkOf: item.key, present: true, entries: [] };
  const findings = await targetFindings(ctx, args, [target]);
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});

test('a backup is found only through its own cluster', async () => {
  const clusterId = await newCluster();
  const other = await newCluster();
  const data = { id: 'b1', clusterId, runId: 'r1', kind: 'manual', consistency: 'stopped', version: 'v' };
  await db().backup.create({ data: { ...data, note: '', places: [], sizeBytes: 0, createdBy: 'anna' } });
  expect(await outcome(getBackup(clusterId, 'b1'))).toBe('done');
  expect(await outcome(getBackup(other, 'b1'))).toBe('NOT-FOUND');
});
