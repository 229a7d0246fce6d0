// @needs unzip
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { claim } from '@/lib/cluster/installations/claim';
import { setSources } from '@/lib/cluster/records/sources';
import { sha256 } from '@/lib/core/hashes/sha256';
import { atOnce } from '@/lib/testing/at-once';
import { outcome } from '@/lib/testing/outcome';
import { layout, zipBytes } from '@/lib/testing/packages/zip';
import { dirForTest } from '@/lib/testing/temp-dir';
import { downloadPackage } from './download-package';
import { unpackPackage } from './unpack-package';
import { uploadPackage } from './upload-package';

const { 'server/dolphindb.dos': _, ...partial } = layout;
const zips = {
  'the package': await zipBytes(layout),
  'another build': await zipBytes({ ...layout, 'server/dolphindb': { data: 'other' } }),
  'an incomplete server': await zipBytes(partial),
  'an error page': Buffer.from('<html>'),
};
const HASH = sha256(zips['the package']);

function argsOf(hash: string | undefined) {
  const dir = `${dirForTest('deck-package-')}/ddb`;
  const pkg = { id: 'p', fileName: 'p.zip', version: '3.00.2', variant: '', sha256: hash };
  return { clusterId: 'c1', clusterName: 'demo', dir, dirs: [dir], zip: `${dir}/.deck/p.zip`, package: pkg };
}

test.each([
  ['the package', 'done', HASH],
  ['another build', 'DEPLOY-BAD-PACKAGE', HASH],
  ['an incomplete server', 'DEPLOY-BAD-PACKAGE', undefined],
  ['an error page', 'DEPLOY-BAD-PACKAGE', undefined],
] as const)('unpacking %s ends with %s', async (name, code, hash) => {
  const args = argsOf(hash);
  await claim(atOnce(), args.dir, args);
  writeFileSync(args.zip, zips[name]);
  expect(await outcome(unpackPackage.apply(atOnce(), args))).toBe(code);
  expect(existsSync(`${args.dir}/server/dolphindb`)).toBe(code === 'done');
  expect(readFileSync(`${args.dir}/.deck.json`, 'utf8').includes('binarySha256')).toBe(code === 'done');
});

test.each([
  ['the package', 'done', HASH],
  ['another build', 'DEPLOY-PACKAGE-HASH', HASH],
  ['another build', 'done', undefined],
  ['an error page', 'DEPLOY-PACKAGE-HASH', undefined],
] as const)('downloading %s ends with %s, if the known hash is %s', async (name, code, hash) => {
  const args = { ...argsOf(hash), url: 'http://127.0.0.1:9/p.zip' };
  const ctx = atOnce();
  const { exec } = ctx.conn;
  ctx.conn.exec = (command, options) => {
    if (!command.includes(args.url)) return exec(command, options);
    writeFileSync(`${args.zip}.part`, zips[name]);
    return exec('true', options);
  };
  expect(await outcome(downloadPackage.apply(ctx, args))).toBe(code);
  expect(readdirSync(`${args.dir}/.deck`)).toEqual(code === 'done' ? ['p.zip'] : []);
});

test.each([
  ['the package', 'done'],
  ['another build', 'DEPLOY-PACKAGE-CHANGED'],
] as const)('if Deck now stores %s, an upload ends with %s', async (name, code) => {
  const file = { path: '/p.zip', sizeBytes: 1, sha256: sha256(zips[name]) };
  setSources({ packageFile: async () => file, licenceContent: vi.fn(), consoleAccount: vi.fn() });
  const ctx = atOnce();
  ctx.conn.upload = vi.fn();
  expect(await outcome(uploadPackage.apply(ctx, argsOf(HASH)))).toBe(code);
  expect(ctx.conn.upload).toHaveBeenCalledTimes(code === 'done' ? 1 : 0);
});
