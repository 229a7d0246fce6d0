import { existsSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import * as hosts from '@/lib/inventory/hosts/target';
import * as ssh from '@/lib/protocols/ssh/connect';
import * as identity from '@/lib/table-backups/restore-points/identity';
import { atOnce } from '@/lib/testing/at-once';
import { put } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { storePointRow, storePolicyRow } from '@/lib/testing/rows';
import { newCluster } from '@/lib/testing/runs/database';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { CheckedFiles } from './checked-files';
import * as damage from './damage';
import { HostStore } from './host-store';
import { fileListPath, manifestPath, objectPath } from './layout';
import { testTarget } from './open-store';
import * as copies from './read-copy';
import { repairFolder } from './repair';
import * as targets from './targets';
import { uploadPoint } from './upload';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

const key = { policyId: 'nightly', pointId: 'p1' };
const file = { path: 'price.col', bytes: 4, sha256: sha256('rows') };
const point = {
  manifest: { id: key.pointId, policy: { id: key.policyId } },
  files: [file],
  fileListText: Buffer.from('list'),
  manifestText: Buffer.from('manifest'),
};
const data = objectPath(key.policyId, file.sha256);

/** Returns a restore point's directory, and that of a target which damages the files below `path` this many times. */
function storage(path: string, times: number) {
  const from = dirForTest('deck-point-');
  const to = dirForTest('deck-offsite-');
  put(`${from}/${file.path}`, 'rows');
  const { conn, signal } = atOnce();
  const { write } = HostStore.prototype;
  let left = times;
  vi.spyOn(HostStore.prototype, 'write').mockImplementation(async function (files, content) {
    await write.call(this, files, content);
    for (const each of files) if (each.path.startsWith(path) && left-- > 0) put(`${to}/${each.path}`, 'junk');
  });
  return { from, to, local: new HostStore(conn, from, signal), target: new HostStore(conn, to, signal) };
}

test.each([
  ['the data once', 'done', data, 1],
  ['the data twice', 'OFFSITE-VERIFY', data, 2],
  ['the file list', 'OFFSITE-VERIFY', fileListPath(key), 1],
  ['the manifest', 'OFFSITE-VERIFY', manifestPath(key), 1],
])('if the target damages %s, the copy ends with %s', async (_, code, damaged, times) => {
  const { to, local, target } = storage(damaged, times);
  const options = { verifyAll: true, onProgress: () => {} };
  expect(await outcome(uploadPoint(local, point, target, options))).toBe(code);
  // A copy counts as complete once it has a manifest.
  expect(existsSync(`${to}/${manifestPath(key)}`)).toBe(code === 'done');
});

test('a repair that the target damages again does not count', async () => {
  const { from, target } = storage(data, 1);
  const clusterId = await newCluster();
  await storePolicyRow(clusterId, { id: key.policyId });
  await storePointRow(clusterId, key.pointId, { policyId: key.policyId, path: from });
  vi.spyOn(damage, 'copiesOf').mockResolvedValue([]);
  vi.spyOn(copies, 'readLocalPoint').mockResolvedValue(point);
  const reading = new CheckedFiles();
  reading.noteBad(file.sha256, 'missing');
  expect(await repairFolder(target, key, reading, atOnce())).toEqual([]);
  expect(await repairFolder(target, key, reading, atOnce())).toEqual([key.pointId]);
});

test.each([
  [0, 'done'],
  [1, 'OFFSITE-VERIFY'],
])('if a new target damages %i of its test files, its test ends with %s', async (times, code) => {
  const location = { kind: 'host', hostId: 'h1', directory: storage('test-', times).to };
  vi.spyOn(targets, 'targetOf').mockResolvedValue({ id: 't1', name: 'vault', location });
  vi.spyOn(targets, 'addressOf').mockResolvedValue('h1');
  vi.spyOn(hosts, 'targetFor').mockResolvedValue({});
  vi.spyOn(ssh, 'connectHost').mockResolvedValue({ ...atOnce().conn, close() {} });
  vi.spyOn(identity, 'directoryFindings').mockResolvedValue([]);
  expect(await outcome(testTarget({}, anna))).toBe(code);
});
