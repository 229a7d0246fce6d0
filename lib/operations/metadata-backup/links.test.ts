import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { TakeBackupArgs } from '@/lib/cluster/backup-files/args';
import { copyOf, wrongCopies } from '@/lib/cluster/backup-files/files';
import type { BackupItem, BackupManifest } from '@/lib/cluster/backup-files/manifest';
import type { Finding } from '@/lib/core/findings/finding';
import type { PreflightContext } from '@/lib/runs/action';
import { localContext } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { linksOnlyFindings } from './links-only';
import { restoreBackup } from './restore-backup';
import { takeBackup } from './take-backup';

let root: string;
const sh = (line: string): string =>
  execFileSync('sh', ['-ec', line], { cwd: root, encoding: 'utf8' }).trim();

beforeEach(() => {
  root = realpathSync(dirForTest("deck it's linked-"));
  sh('mkdir -p bin etc disk ddb/config ddb/server ddb/data; echo "#!/bin/sh" > bin/sync; chmod +x bin/sync');
  // Without Python, dd drops the few files from the cache, and sooner.
  sh('ln -s /bin/false bin/python3');
  vi.stubEnv('PATH', `${root}/bin:${process.env.PATH}`);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

const items = (): BackupItem[] => [
  { key: 'c1.raft', kind: 'raft', path: `${root}/ddb/data/raft` },
  { key: 'configuration', kind: 'configuration', path: `${root}/ddb/config` },
  { key: 'programs', kind: 'programs', path: `${root}/ddb/server` },
];
const args = (): TakeBackupArgs => ({
  id: 'b1',
  dir: `${root}/ddb`,
  place: `${root}/backups/b1`,
  clusterId: 'c1',
  clusterName: 'demo',
  consistency: 'stopped',
  version: 'v',
  items: items(),
  written: [`${root}/disk/volume`],
});
const restoreArgs = () => ({ ...args(), stamp: 's' });
const reviewing = () => localContext() as unknown as PreflightContext;
const rules = (found: Finding[] = []): string[] => found.map(({ severity, rule }) => `${severity} ${rule}`);
const manifest = (): BackupManifest => JSON.parse(readFileSync(`${args().place}/manifest.json`, 'utf8'));
const take = (): Promise<void> => takeBackup.apply(localContext(), args());
const script = () =>
  spawnSync('sh', [`${args().place}/restore.sh`, 'metadata', 'configuration', 'programs'], {
    encoding: 'utf8',
    // This machine may run servers that the test's user cannot inspect.
    env: { ...process.env, NODES_STOPPED: '1' },
  });

const ways: Record<string, () => Promise<void>> = {
  async Deck() {
    expect(await restoreBackup.preflight?.(reviewing(), restoreArgs())).toEqual([]);
    expect(await restoreBackup.check?.(localContext(), restoreArgs())).toBe('needed');
    await restoreBackup.apply(localContext(), restoreArgs());
    expect(await restoreBackup.check?.(localContext(), restoreArgs())).toBe('done');
  },
  'restore.sh': async () => expect(script()).toMatchObject({ status: 0, stderr: '' }),
};

const LINKED = 'echo old > etc/a; ln -s "$PWD/etc/a" ddb/config/a';
const RAFT = 'mkdir disk/raft; echo old > disk/raft/a; ln -s "$PWD/disk/raft" ddb/data/raft';

describe.each(Object.entries(ways))('a restore by %s', (_way, restore) => {
  test.each([
    ['a linked file', LINKED, 'echo new > etc/a', 'config/a'],
    [
      'a relative link',
      'echo old > "etc/[a]*"; ln -s "../../etc/[a]*" ddb/config/a',
      'echo new > ddb/config/a',
      'config/a',
    ],
    [
      'a chain',
      'echo old > disk/a; ln -s ../disk/a etc/a; ln -s ../../etc/a ddb/config/b; ln -s b ddb/config/a',
      'echo new > disk/a; rm ddb/config/b',
      'config/a',
    ],
    [
      'a link that was replaced by a file',
      LINKED,
      'rm ddb/config/a; echo new | tee etc/a > ddb/config/a',
      'config/a',
    ],
    [
      'a link that was pointed elsewhere',
      LINKED,
      'echo new > etc/b; ln -sf "$PWD/etc/b" ddb/config/a',
      'config/a',
    ],
    ['a target that was deleted', LINKED, 'rm -r etc', 'config/a'],
    ['a linked part', RAFT, 'echo new > disk/raft/a', 'data/raft/a'],
    ['a linked part whose target was deleted', RAFT, 'rm -r disk/raft', 'data/raft/a'],
    ['a linked part whose link was deleted', RAFT, 'rm ddb/data/raft; echo new > disk/raft/a', 'data/raft/a'],
    [
      'a link in a linked directory',
      'mkdir disk/p; echo old > etc/a; ln -s ../../etc/a disk/p/a; ln -s . disk/p/self; ln -s ../../ddb/server disk/p/back; ln -s ../../disk/p ddb/server/plugins',
      'echo new > etc/a; touch disk/p/later',
      'server/plugins/a',
    ],
    [
      'a link inside the part',
      'echo old > ddb/server/lib.so.1; ln -s lib.so.1 ddb/server/lib.so',
      'echo new > ddb/server/lib.so',
      'server/lib.so',
    ],
  ])('brings back the content and the links of %s', async (_name, arrange, change, file) => {
    const links = () => sh(`find ddb etc disk -name .deck -prune -o -type l -printf '%p %l\\n' | sort`);
    sh(arrange);
    const before = links();
    expect(await takeBackup.preflight?.(reviewing(), args())).toEqual([]);
    await take();
    sh(change);
    await restore();
    expect([sh(`cat ddb/${file}`), links(), sh('find disk -name later')]).toEqual(['old', before, '']);
  });

  test('leaves an unchanged target and its neighbours alone', async () => {
    sh(`${LINKED}; echo old > ddb/config/b`);
    await take();
    sh('echo new | tee etc/other > ddb/config/b');
    const inodes = sh('ls -i etc');
    await restore();
    expect(sh('ls -i etc')).toBe(inodes);
  });
});

test('a restore is blocked if a link outside the backup now leads elsewhere', async () => {
  sh('mkdir etc/1 etc/2; echo old > etc/1/a; ln -s 1 etc/now; ln -s "$PWD/etc/now/a" ddb/config/a');
  await take();
  sh('echo new | tee etc/2/a > etc/1/a; ln -sfn 2 etc/now');
  expect(rules(await restoreBackup.preflight?.(reviewing(), restoreArgs()))).toEqual([
    'error RESTORE-LINK-CHANGED',
  ]);
  await expect(restoreBackup.apply(localContext(), restoreArgs())).rejects.toMatchObject({
    code: 'RESTORE-LINK-CHANGED',
  });
  expect([script().status, sh('cat etc/1/a')]).toEqual([1, 'new']);
  sh('ln -sfn 1 etc/now');
  await ways.Deck?.();
});

test('verification covers the copy of a target', async () => {
  sh(LINKED);
  await take();
  sh('find backups -type f -name a -exec cp bin/sync {} ";"');
  const wrong = await wrongCopies(localContext(), manifest().items, (item) => copyOf(args().place, item));
  expect([wrong.length, script().status]).toEqual([1, 1]);
});

test('links to nothing, to data, to the system or to a parent stay links, and the review lists them', async () => {
  sh(`mkdir disk/volume disk/csv; echo rows | tee disk/volume/a > disk/csv/a; cd ddb/config
    ln -s gone dangling; ln -s loop loop; ln -s .. up; ln -s /dev/null null; ln -s ../../disk/volume data
    ln -s ../../disk/csv ../server/csv; ln -s /bin/sh ../server/libsystem.so`);
  const found = await takeBackup.preflight?.(reviewing(), args());
  expect(rules(found)).toEqual(['warning BACKUP-LINK-SKIPPED']);
  for (const name of ['config/up', 'config/data', 'server/csv', 'server/libsystem.so'])
    expect(found?.[0]?.seen).toContain(name);
  await take();
  expect([sh('find backups/b1/files -type f'), sh('find backups -type l | wc -l')]).toEqual(['', '7']);
});

test('the review counts a target towards the size of the backup', async () => {
  sh('truncate -s 8T etc/a; ln -s ../../etc/a ddb/config/a');
  expect(rules(await takeBackup.preflight?.(reviewing(), args()))).toEqual(['error PREFLIGHT-SPACE']);
});

test('a backup that holds links without their targets restores, but does not claim their content', async () => {
  sh(`${LINKED}; echo old > ddb/server/a.1; ln -s a.1 ddb/server/a; ln -s ../../etc/a ddb/server/b`);
  await take();
  const found = (from: BackupManifest, kind: BackupItem['kind']) => rules(linksOnlyFindings(from, [kind]));
  expect(found(manifest(), 'configuration')).toEqual([]);
  const earlier = manifest();
  earlier.items = earlier.items.filter(({ linkOf }) => !linkOf).map(({ links: _, ...item }) => item);
  writeFileSync(`${args().place}/manifest.json`, JSON.stringify(earlier));
  expect(found(earlier, 'configuration')).toEqual(['error RESTORE-LINKS-ONLY']);
  expect(found(earlier, 'programs')).toEqual(['warning RESTORE-LINKS-ONLY']);
  expect(found(earlier, 'raft')).toEqual([]);
  sh('echo new > ddb/server/a');
  await ways.Deck?.();
  expect(sh('cat ddb/server/a')).toBe('old');
});
