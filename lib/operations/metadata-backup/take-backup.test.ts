import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { TakeBackupArgs } from '@/lib/cluster/backup-files/args';
import { compareWithBackup, entriesNow } from '@/lib/cluster/backup-files/files';
import { listAllLinks } from '@/lib/cluster/backup-files/list-links';
import type { BackupItem, BackupManifest } from '@/lib/cluster/backup-files/manifest';
import { measureParts } from '@/lib/cluster/backup-files/measure';
import { localContext } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { KEY_FILES } from './items';
import { tracesIn } from './package-files';
import { restoreBackup } from './restore-backup';
import { takeBackup } from './take-backup';

vi.mock('node:timers/promises', async (original) => ({
  ...(await original<typeof import('node:timers/promises')>()),
  setTimeout: async () => {},
}));

let base: string;
const at = (...names: string[]) => join(base, ...names);
const location = () => at('backups', 'b1');

function command(name: string, ...lines: string[]): void {
  writeFileSync(at('bin', name), ['#!/bin/sh', ...lines, ''].join('\n'), { mode: 0o755 });
}

/** Runs a shell line in the part's directory each time between listing and copying it. */
function meanwhile(line: string): void {
  const tar = execFileSync('sh', ['-c', 'command -v tar'], { encoding: 'utf8' }).trim();
  command('tar', `case "$*" in *-cf*) cd ${at('part')} && ${line} ;; esac`, `exec ${tar} "$@"`);
}

beforeEach(() => {
  base = dirForTest('deck-backup-');
  for (const name of ['part', 'bin']) mkdirSync(at(name));
  // Do not wait for other processes' writes to this disk.
  command('sync', 'exit 0');
  vi.stubEnv('PATH', `${at('bin')}:${process.env.PATH}`);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

function args(change: Partial<TakeBackupArgs>): TakeBackupArgs {
  const items: BackupItem[] = [{ key: 'd1.chunkMeta', kind: 'chunkMeta', path: at('part') }];
  return {
    id: 'b1',
    dir: at('ddb'),
    place: location(),
    clusterId: 'c1',
    clusterName: 'demo',
    consistency: 'stopped',
    version: 'v',
    items,
    ...change,
  };
}
const manifest = (): BackupManifest => JSON.parse(readFileSync(join(location(), 'manifest.json'), 'utf8'));

describe('a backup item with many files', () => {
  test('is backed up and compared in full, even when its listing exceeds the connection’s output limit', async () => {
    // Use long paths instead of very many files. A listing of 400 of them is 1.3 MB.
    const folder = join(...Array.from({ length: 7 }, () => 'd'.repeat(200)));
    mkdirSync(at('part', folder), { recursive: true });
    const names = Array.from({ length: 400 }, (_, n) => join(folder, String(n).padStart(200, '0')));
    for (const name of names) writeFileSync(at('part', name), '');
    await takeBackup.apply(localContext(), args({}));
    const entries = manifest().items[0]?.entries ?? [];
    expect(entries.filter(({ sha256 }) => sha256).map(({ path }) => path)).toEqual(names);
    expect(await takeBackup.check?.(localContext(), args({}))).toBe('done');
    const compared = () => compareWithBackup(localContext(), { id: 'b1', place: location() });
    expect(await compared()).toMatchObject([{ state: 'same' }]);
    writeFileSync(at('part', names[200] ?? ''), 'x');
    expect(await compared()).toMatchObject([
      { state: 'changed', changed: [expect.stringContaining('0200: SHA')] },
    ]);
  });
});

test('a backup is retaken if the stopped nodes have run since, unless replacing their binaries has started', async () => {
  const take = () => takeBackup.apply(localContext(), args({}));
  const check = () => takeBackup.check?.(localContext(), args({}));
  await take();
  writeFileSync(at('part', 'editlog.0'), 'written since');
  expect(await check()).toBe('needed');
  await take();
  expect(manifest().items[0]?.entries.map(({ path }) => path)).toEqual(['editlog.0']);
  writeFileSync(at('part', 'editlog.1'), 'by the new version');
  mkdirSync(at('ddb', '.deck', 'upgrade'), { recursive: true });
  writeFileSync(at('ddb', '.deck', 'upgrade', 'marker.old'), '{}');
  expect(await check()).toBe('done');
});

describe('a backup item that nodes write to during the copy', () => {
  const take = () => takeBackup.apply(localContext(), args({ consistency: 'quiet' }));

  const copyOf = (name: string) => readFileSync(join(location(), 'files', 'd1.chunkMeta', name), 'utf8');

  test('is saved if its files are only appended to, with the size and hash of the copied content', async () => {
    writeFileSync(at('part', 'checkpoint.0'), 'stands still');
    writeFileSync(at('part', 'editlog.0'), 'begin\n');
    meanwhile('echo more >> editlog.0');
    await take();
    expect(copyOf('editlog.0')).toBe('begin\nmore\nmore\n');
    const entry = manifest().items[0]?.entries.find(({ path }) => path === 'editlog.0');
    const sha256 = createHash('sha256').update(copyOf('editlog.0')).digest('hex');
    expect(entry).toMatchObject({ size: 16, sha256 });
    expect(await takeBackup.check?.(localContext(), args({ consistency: 'quiet' }))).toBe('done');
  });

  test.each([
    ['are overwritten', 'date +%N > busy'],
    ['are replaced by longer ones', 'echo "$(date +%N) $(cat busy)" > new; mv new busy'],
  ])('fails the backup when files %s on every attempt', async (_how, line) => {
    writeFileSync(at('part', 'busy'), 'begin\n');
    meanwhile(line);
    await expect(take()).rejects.toMatchObject({ code: 'BACKUP-BUSY' });
    expect(existsSync(location())).toBe(false);
  });
});

describe('RSA keys', () => {
  const keys = (): BackupItem => ({ key: 'c1.keys', kind: 'keys', path: at('keys'), only: KEY_FILES });
  const put = (text: string, names = [...KEY_FILES, 'server.crt']) => {
    mkdirSync(at('keys'), { recursive: true });
    for (const name of names) writeFileSync(at('keys', name), text);
  };
  const contents = () => [...KEY_FILES, 'server.crt'].map((name) => readFileSync(at('keys', name), 'utf8'));
  const withKeys = () => args({ items: [...args({}).items, keys()] });

  async function restoreOverNewer(taken: TakeBackupArgs, wanted = withKeys()): Promise<void> {
    writeFileSync(at('part', 'editlog'), 'old');
    await takeBackup.apply(localContext(), taken);
    writeFileSync(at('part', 'editlog'), 'new');
    put('new');
    await restoreBackup.apply(localContext(), { ...wanted, stamp: 'restore-1' });
    expect(readFileSync(at('part', 'editlog'), 'utf8')).toBe('old');
  }

  test('are restored with the metadata, and the HTTPS certificate beside them is not', async () => {
    put('old');
    await restoreOverNewer(withKeys());
    expect(contents()).toEqual(['old', 'old', 'new']);
  });

  test('stay as they are when an older backup has none', async () => {
    put('old');
    await restoreOverNewer(args({}));
    expect(contents()).toEqual(['new', 'new', 'new']);
  });

  test('stay as they are when only half of the pair existed at the backup', async () => {
    put('old', ['aclPublic.key']);
    await restoreOverNewer(withKeys());
    expect(contents()).toEqual(['new', 'new', 'new']);
  });

  test('of an agent are backed up and restored even without the private key', async () => {
    put('old', ['aclPublic.key']);
    await restoreOverNewer(args({ items: [...args({}).items, { ...keys(), alias: 'agent1' }] }));
    expect(readFileSync(at('keys', 'aclPublic.key'), 'utf8')).toBe('old');
  });

  test('of a node that has been removed since do not block the restore', async () => {
    put('old');
    const other = { ...keys(), key: 'c2.keys', path: at('other') };
    await restoreOverNewer(withKeys(), args({ items: [...args({}).items, other] }));
    expect(contents()).toEqual(['new', 'new', 'new']);
  });
});

test.each(['*/files/*', '*/b1'])('a failed flush of %s leaves no backup', async (pattern) => {
  command(
    'sync',
    `case "$*" in --help) echo -f ;; ${pattern}) echo 'Input/output error' >&2; exit 1 ;; esac`,
  );
  await expect(takeBackup.apply(localContext(), args({}))).rejects.toMatchObject({
    code: 'BACKUP-COPY',
    detail: { seen: 'Input/output error' },
  });
  expect(await takeBackup.check?.(localContext(), args({}))).toBe('needed');
});

test('a copy is compared after it has left the cache', async () => {
  writeFileSync(at('part', 'editlog.0'), 'rows');
  command('python3', '[ -z "$3" ] || printf lost > "$3"');
  await expect(takeBackup.apply(localContext(), args({}))).rejects.toMatchObject({ code: 'BACKUP-COPY' });
});

test('files that could not be hashed are not equal', async () => {
  writeFileSync(at('part', 'editlog.0'), 'rows');
  command('sha256sum', 'exit 1');
  await expect(takeBackup.apply(localContext(), args({}))).rejects.toMatchObject({
    detail: { seen: 'editlog.0: could not be read' },
  });
});

test('a directory that cannot be inspected is neither absent nor free of data', async () => {
  symlinkSync('loop', at('loop'));
  const part = { path: at('loop', 'meta') };
  await expect(entriesNow(localContext(), part)).rejects.toThrow('symbolic links');
  await expect(tracesIn(localContext(), part)).rejects.toMatchObject({ code: 'PREFLIGHT-READ' });
  expect(await entriesNow(localContext(), { path: at('absent', 'meta') })).toBeUndefined();
});

test('a search for links that was denied has not found all of them', async () => {
  const list = () => listAllLinks(localContext(), [{ path: at('part') }, { path: at('absent') }]);
  symlinkSync('../bin', at('part', 'link'));
  expect(await list()).toMatchObject([{ links: [{ path: 'link', leadsTo: 'directory' }] }, { links: [] }]);
  command('find', 'echo "find: ./x: Permission denied" >&2; exit 1');
  await expect(list()).rejects.toMatchObject({ detail: { seen: 'find: ./x: Permission denied' } });
});

test.each(['a\\b', 'a\tb', 'a\nb', 'a b', '行情[1]*', 'tn'])(
  'the name %j is found in advance exactly if a copy would reject it',
  async (name) => {
    const part = { path: at('part') };
    writeFileSync(at('part', name), '');
    const isRejected = await entriesNow(localContext(), part).then(
      () => false,
      () => true,
    );
    const [{ odd }] = await measureParts(localContext(), [part]);
    expect([isRejected, odd]).toEqual(/^a[^ ]/.test(name) ? [true, at('part', name)] : [false, undefined]);
  },
);
