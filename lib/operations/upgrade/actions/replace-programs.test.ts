// @needs unzip
import {
  createWriteStream,
  existsSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
// @ts-expect-error yazl has no types
import yazl from 'yazl';
import type { BackupItem } from '@/lib/cluster/backup-files/manifest';
import { measureParts, totalBytes } from '@/lib/cluster/backup-files/measure';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { PreflightContext } from '@/lib/runs/action';
import { localContext, localHost } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { inspectCommand, parseInspection } from '../checks/inspect-installation';
import { checkUpgradeHost } from './check-upgrade';
import { scriptLinkPreflight } from './linked-programs';
import { replacePrograms } from './replace-programs';
import { restoreBinaries } from './restore-binaries';
import { unpackNew } from './unpack-new';

let base: string;
let dir: string;
let zip: string;
const at = (name: string) => join(dir, name);
const text = (name: string) => readFileSync(at(name), 'utf8');

function write(name: string, content: string): void {
  mkdirSync(dirname(at(name)), { recursive: true });
  writeFileSync(at(name), content);
}

const old = {
  'server/dolphindb': 'old program',
  'server/dolphindb.dos': 'old script',
  'server/dolphindb.cfg': 'my single mode',
  'server/dolphindb.lic': 'my licence',
  'server/web/index.html': 'old page',
  'server/plugins/own/x': 'my plugin',
  'server/clusterDemo/config/cluster.cfg': 'my configuration',
};
const fresh = {
  'server/dolphindb': 'new program',
  'server/dolphindb.dos': 'new script',
  'server/dolphindb.cfg': 'package',
  'server/dolphindb.lic': 'package',
  'server/web/index.html': 'new page',
  'server/web/a name with blanks': 'new file',
  'server/clusterDemo/config/cluster.cfg': 'package',
};

const pkg = () => ({
  id: 'p2',
  fileName: 'new.zip',
  version: '2.00.12.1',
  variant: '',
  sha256: sha256(readFileSync(zip)),
});
const args = () => ({ clusterId: 'c1', clusterName: 'demo', dir, zip, package: pkg() });
const oldArgs = () => ({ clusterId: 'c1', clusterName: 'demo', dir, version: '2.00.11.3' });

beforeEach(async () => {
  base = dirForTest('deck-upgrade-');
  dir = join(base, "it's");
  for (const [name, content] of Object.entries(old)) write(name, content);
  const marker = {
    cluster: { id: 'c1', name: 'demo' },
    package: {
      fileName: 'old.zip',
      version: '2.00.11.3',
      variant: '',
      sha256: 'x',
      binarySha256: sha256(old['server/dolphindb']),
    },
  };
  write('.deck.json', JSON.stringify(marker));
  zip = join(dir, '.deck/new.zip');
  mkdirSync(dirname(zip), { recursive: true });
  const made = new yazl.ZipFile();
  for (const [name, content] of Object.entries(fresh))
    made.addBuffer(Buffer.from(content), name, { mode: 0o100644 });
  made.end();
  await pipeline(made.outputStream, createWriteStream(zip));
});

describe('the pre-upgrade host check', () => {
  test('requires free space until the new package is unpacked, even if an earlier package is staged', async () => {
    const ctx = localContext();
    const { zip: _, ...installation } = args();
    const inspect = (known = true) =>
      checkUpgradeHost.check?.(ctx, {
        ...installation,
        package: { ...pkg(), ...(!known && { sha256: undefined }) },
        needBytes: Number.MAX_SAFE_INTEGER,
      });
    write('.deck/upgrade/ready', 'f'.repeat(64));
    await expect(inspect()).rejects.toMatchObject({ code: 'DEPLOY-NO-SPACE' });
    const marker = JSON.parse(text('.deck.json'));
    write(
      '.deck.json',
      JSON.stringify({ ...marker, package: { ...marker.package, sha256: 'f'.repeat(64) } }),
    );
    await expect(inspect(false)).rejects.toMatchObject({ code: 'DEPLOY-NO-SPACE' });
    await unpackNew.apply(ctx, args());
    expect([await inspect(), await inspect(false)]).toEqual(['needed', 'needed']);
  });
});

describe('replacing the binaries', () => {
  test('installs the new files and leaves the configuration, licence and custom plugins unchanged', async () => {
    const ctx = localContext();
    await unpackNew.apply(ctx, args());
    expect(text('server/dolphindb')).toBe('old program');
    expect(await unpackNew.check?.(ctx, args())).toBe('done');
    await replacePrograms.apply(ctx, args());
    expect(text('server/dolphindb')).toBe('new program');
    expect(statSync(at('server/dolphindb')).mode & 0o111).not.toBe(0);
    expect(text('server/dolphindb.dos')).toBe('new script');
    expect(text('server/web/a name with blanks')).toBe('new file');
    for (const name of ['dolphindb.cfg', 'dolphindb.lic', 'plugins/own/x', 'clusterDemo/config/cluster.cfg'])
      expect(text(`server/${name}`)).toBe(old[`server/${name}` as keyof typeof old]);
    expect(JSON.parse(text('.deck.json')).package.version).toBe('2.00.12.1');
    expect(await replacePrograms.check?.(ctx, args())).toBe('done');
  });

  test('resumes with the remaining files after an interruption', async () => {
    const ctx = localContext();
    await unpackNew.apply(ctx, args());
    renameSync(at('.deck/upgrade/server/dolphindb'), at('server/dolphindb'));
    expect(await replacePrograms.check?.(ctx, args())).toBe('needed');
    await replacePrograms.apply(ctx, args());
    expect(text('server/dolphindb.dos')).toBe('new script');
  });

  test('fails if an unpacked file differs from the package', async () => {
    const ctx = localContext();
    await unpackNew.apply(ctx, args());
    writeFileSync(at('.deck/upgrade/server/dolphindb.dos'), 'altered');
    await expect(replacePrograms.apply(ctx, args())).rejects.toMatchObject({ code: 'UPGRADE-INCOMPLETE' });
  });

  test('rejects a zip with the wrong hash before unpacking anything', async () => {
    const wrong = { ...args(), package: { ...pkg(), sha256: 'a'.repeat(64) } };
    await expect(unpackNew.apply(localContext(), wrong)).rejects.toMatchObject({
      code: 'UPGRADE-BAD-PACKAGE',
    });
    expect(existsSync(at('.deck/upgrade'))).toBe(false);
  });

  test('a damaged zip leaves nothing behind', async () => {
    const whole = readFileSync(zip);
    writeFileSync(zip, whole.subarray(0, whole.length / 2));
    await expect(unpackNew.apply(localContext(), args())).rejects.toMatchObject({
      code: 'UPGRADE-BAD-PACKAGE',
    });
    expect(existsSync(at('.deck/upgrade'))).toBe(false);
    expect(text('server/dolphindb')).toBe('old program');
  });
});

describe('symbolic links among the binaries', () => {
  function link(name: string): void {
    renameSync(at(`server/${name}`), at(name));
    symlinkSync(`../${name}`, at(`server/${name}`));
  }
  const reviewed = async (check = replacePrograms.preflight) =>
    (await check?.(localContext() as unknown as PreflightContext, args()))?.map(({ rule }) => rule);

  test('linked scripts and directories stay links, and their targets get the new version', async () => {
    for (const name of ['dolphindb.dos', 'web']) link(name);
    expect([await reviewed(), await reviewed(scriptLinkPreflight)]).toEqual([[], ['UPGRADE-SCRIPT-LINKS']]);
    await unpackNew.apply(localContext(), args());
    await replacePrograms.apply(localContext(), args());
    expect([text('dolphindb.dos'), text('web/index.html')]).toEqual(['new script', 'new page']);
    expect(readlinkSync(at('server/dolphindb.dos'))).toBe('../dolphindb.dos');
  });

  test('the target of a linked executable is never overwritten, and the review says so', async () => {
    link('dolphindb');
    expect(await reviewed()).toEqual(['UPGRADE-LINK-REPLACED']);
    await unpackNew.apply(localContext(), args());
    await replacePrograms.apply(localContext(), args());
    expect([text('dolphindb'), text('server/dolphindb')]).toEqual(['old program', 'new program']);
  });

  test('a dangling link in place of a directory blocks the upgrade before any node stops', async () => {
    link('web');
    rmSync(at('web'), { recursive: true });
    expect(await reviewed()).toEqual(['UPGRADE-LINK-CLOSED']);
    await expect(unpackNew.apply(localContext(), args())).rejects.toMatchObject({
      code: 'UPGRADE-LINK-CLOSED',
    });
  });
});

describe('restoring the old binaries', () => {
  test('verifies against the pre-upgrade hash, even if the executable had been replaced manually', async () => {
    const ctx = localContext();
    write('server/dolphindb', 'patched by hand');
    await unpackNew.apply(ctx, args());
    await replacePrograms.apply(ctx, args());
    await expect(restoreBinaries.apply(ctx, oldArgs())).rejects.toMatchObject({ code: 'ROLLBACK-PROGRAMS' });
    write('server/dolphindb', 'patched by hand');
    await restoreBinaries.apply(ctx, oldArgs());
    expect(JSON.parse(text('.deck.json')).package.version).toBe('2.00.11.3');
    expect(existsSync(at('.deck/upgrade'))).toBe(false);
    await restoreBinaries.apply(ctx, oldArgs());
  });

  test('ignores the record of an earlier upgrade on a host that this upgrade never reached', async () => {
    const earlier = { ...JSON.parse(text('.deck.json')).package, version: '2.00.10.1', binarySha256: 'e' };
    write(
      '.deck/upgrade/marker.old',
      JSON.stringify({ cluster: { id: 'c1', name: 'demo' }, package: earlier }),
    );
    await restoreBinaries.apply(localContext(), oldArgs());
    expect(JSON.parse(text('.deck.json')).package.version).toBe('2.00.11.3');
    expect(existsSync(at('.deck/upgrade'))).toBe(false);
  });

  test('accepts a manually replaced executable on a host that the upgrade never reached', async () => {
    write('server/dolphindb', 'patched by hand');
    await restoreBinaries.apply(localContext(), oldArgs());
    expect(JSON.parse(text('.deck.json')).package.binarySha256).toBe(sha256('patched by hand'));
  });
});

test('the pre-upgrade inspection reports binary hash, version, licence and free space', async () => {
  const { stdout } = await localHost().exec(inspectCommand({ dir }), { timeoutMs: 10_000 });
  const seen = parseInspection(stdout);
  expect(seen.binarySha256).toBe(sha256('old program'));
  expect(JSON.parse(seen.marker ?? '').package.version).toBe('2.00.11.3');
  expect(Buffer.from(seen.licence ?? '', 'base64').toString()).toBe('my licence');
  expect(seen.freeBytes).toBeGreaterThan(0);
});

test('the pre-upgrade inspection measures the backup size, including external paths and excluding chunk data', async () => {
  const items: BackupItem[] = [
    { key: 'datanode1.chunkMeta', kind: 'chunkMeta', path: at('ssd/CHUNK_METADATA') },
    { key: 'programs', kind: 'programs', path: at('server'), except: ['clusterDemo', 'dolphindb.lic'] },
  ];
  const measured = async () => totalBytes(await measureParts({ conn: localHost() }, items));
  // Each file is rounded up to whole blocks: dolphindb, dolphindb.dos, dolphindb.cfg, web/index.html,
  // plugins/own/x.
  const before = 5 * 4096;
  expect(await measured()).toBe(before);
  write('server/clusterDemo/data/datanode1/storage/CHUNKS/far', 'x'.repeat(500_000));
  expect(await measured()).toBe(before);
  write('ssd/CHUNK_METADATA/editlog.1', 'x'.repeat(500_000));
  expect(await measured()).toBe(before + 123 * 4096);
});

test('the pre-upgrade inspection checks the backup directory, or its nearest existing parent', async () => {
  const inspect = async (baseDir: string) =>
    parseInspection((await localHost().exec(inspectCommand({ dir }, baseDir), { timeoutMs: 10_000 })).stdout);
  const free = expect.any(Number);
  expect(await inspect(at('not/there/yet'))).toMatchObject({
    base: { writable: true, same: true, freeBytes: free },
  });
  expect((await inspect('/proc/deck')).base).toMatchObject({ same: false });
});

test.each([unpackNew, replacePrograms])('$name fails if the disk does, and resumes', async (action) => {
  const ctx = localContext();
  if (action !== unpackNew) await unpackNew.apply(ctx, args());
  writeFileSync(join(base, 'sync'), '#!/bin/sh\ncase $1 in --help) echo -f ;; -f) exit 1 ;; esac\n', {
    mode: 0o755,
  });
  vi.stubEnv('PATH', `${base}:${process.env.PATH}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(action.apply(ctx, args())).rejects.toMatchObject({ code: 'UPGRADE-WRITE' });
  expect(await action.check?.(ctx, args())).toBe('needed');
  rmSync(join(base, 'sync'));
  await action.apply(ctx, args());
  expect(await action.check?.(ctx, args())).toBe('done');
});
