import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import { sha256 } from '@/lib/core/hashes/sha256';
import { packagePath } from '@/lib/inventory/packages/receive';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { failed, withClient } from '@/lib/testing/client-context';
import { layout, zipBytes } from '@/lib/testing/packages/zip';
import { addresses, deployInput, licenceFile } from '@/lib/testing/sandbox';
import { dirForFile } from '@/lib/testing/temp-dir';
import { withWorld } from '@/lib/testing/world';
import { upload } from './upload';

const dir = dirForFile('upload-');
const name = 'DolphinDB_Linux64_V3.00.4.zip';
withWorld();
const client = withClient();

async function idOf(file: string, content: string | Buffer, context = client()): Promise<string> {
  writeFileSync(join(dir, file), content);
  expect(await upload(join(dir, file), context)).toBe(0);
  return context.stdout.join('\n');
}

test('a package is sent once, and again only if Deck has lost its file', async () => {
  const zip = await zipBytes(layout);
  const { api } = client();
  expect(await idOf(name, zip, client({ 'dry-run': true }))).toBe('');
  expect(await db().package.count()).toBe(0);
  const id = await idOf(name, zip);
  expect(await idOf(name, zip, client({}, 'viewer'))).toBe(id);
  expect(
    await api.upload('/packages/upload', name, {
      path: join(dir, name),
      size: zip.length,
      onProgress() {},
    }),
  ).toEqual({ id });
  const stored = `${sha256(zip)}.zip`;
  expect(readdirSync(packagePath())).toEqual([stored]);
  rmSync(packagePath(stored));
  expect(await idOf(name, zip)).toBe(id);
  expect(existsSync(packagePath(stored))).toBe(true);
  await expect(idOf(name, 'other')).rejects.toMatchObject({
    problem: { code: 'PACKAGE-EXISTS', remedy: { targets: [`POST /packages/${id}/delete`] } },
  });
  await api.post(`/packages/${id}/delete`);
  expect(await api.list('/packages')).toEqual([]);
});

test('a large upload that is rejected at once reports the reason', async () => {
  await expect(idOf(name, Buffer.alloc(30e6), client({}, 'viewer'))).rejects.toMatchObject(
    failed('AUTH-FORBIDDEN'),
  );
});

test('licences and scripts keep their ids', async () => {
  const licence = await idOf('a.lic', licenceFile('enterprise'));
  expect(await idOf('b.lic', licenceFile('enterprise'))).toBe(licence);
  expect(await db().licence.findMany()).toMatchObject([{ id: licence }]);
  await expect(idOf('start.dos', 'x = 1')).rejects.toThrow('--cluster');
  const cluster = 'prod';
  const hosts = { create: addresses.map((address, position) => ({ hostId: `host-${address}`, position })) };
  const { id } = await db().cluster.create({
    data: { name: cluster, spec: json(deployInput().cluster.spec), createdBy: 'anna', hosts },
  });
  await storeLayout(db(), id);
  const script = await idOf('start.dos', 'x = 1', client({ cluster }));
  expect(await idOf('start.dos', 'x = 1', client({ cluster }))).toBe(script);
  await client().api.post(`/plugin-files/${script}/delete`);
  expect(await db().pluginFile.count()).toBe(0);
});

test('downloads and images are registered', async () => {
  const { api } = client();
  for (const [path, body] of Object.entries({
    download: { version: '3.00.2' },
    image: { image: 'v3.00.2' },
  })) {
    const { id } = await api.post<{ id: string }>(`/packages/${path}`, body);
    expect(await api.get(`/packages/${id}`)).toMatchObject({
      version: '3.00.2',
      image: path === 'image',
      fileMissing: false,
    });
  }
});
