// @needs hosts=0
import { rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import * as flush from '@/lib/core/commands/flush';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import * as checkHosts from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { compareSizes } from '@/lib/table-backups/policies/compare-sizes';
import { verifyPointAction } from '@/lib/table-backups/scrub/verify-point';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { writePoint } from '@/lib/testing/restore-point-files';
import { storePointRow } from '@/lib/testing/rows';
import { newCluster } from '@/lib/testing/runs/database';
import { gate } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { examine, placeKey, placeOf } from './examine';
import { readFileList, readWhole } from './files';
import { pointDir } from './layout';

withDatabase();

const pointId = '20200101T000000Z-0000abcd';
const options = { timeoutMs: 60_000 };
let clusterId: string;
let point: ReturnType<typeof writePoint>;

beforeEach(async () => {
  // Do not wait for other processes' writes to this disk.
  vi.spyOn(flush, 'flushAndEvict').mockReturnValue('true');
  point = writePoint(pointDir(`${dirForTest('deck-reading-')}/p1`, pointId), 1, { 'data/a/1': 'rows' });
  clusterId = await newCluster();
  await db().restorePoint.deleteMany();
  await storePointRow(clusterId, pointId, { path: point.dir, manifestSha256: point.manifestSha256 });
});
afterEach(() => vi.restoreAllMocks());

test('a missing file counts as damage, not as an empty file', async () => {
  const read = () => readWhole(localHost(), `${point.dir}/data/a/1`, options);
  expect(String(await read())).toBe('rows');
  rmSync(`${point.dir}/data/a/1`);
  expect(await outcome(read())).toBe('RESTORE-POINT-DAMAGED');
});

test('a file list that has lost a line counts as damage', async () => {
  const read = () => readFileList(localHost(), point.dir, point.manifest, options);
  expect(await read()).toHaveLength(1);
  writeFileSync(`${point.dir}/files.tsv`, '');
  expect(await outcome(read())).toBe('RESTORE-POINT-DAMAGED');
});

test.each([
  ['rows', 'done', 'verified'],
  ['ruin', 'RESTORE-POINT-DAMAGED', 'damaged'],
])('verifying a restore point whose file holds “%s” ends with %s', async (content, code, status) => {
  writeFileSync(`${point.dir}/data/a/1`, content);
  const args = { pointId, path: point.dir, hostId: 'h1' };
  expect(await outcome(verifyPointAction.apply({ ...localContext(), clusterId }, args))).toBe(code);
  expect(await db().restorePoint.findUnique({ where: { id: pointId } })).toMatchObject({ status });
});

test.each([
  ['responds', (_, work) => work(localHost()), 'done'],
  [
    'is unreachable',
    () => Promise.reject(new AppError('SSH-UNREACHABLE', { en: '', zh: '' })),
    'SSH-UNREACHABLE',
  ],
])('comparing file sizes on a host that %s', async (_, withHost, code) => {
  vi.spyOn(checkHosts, 'withHost').mockImplementation(withHost);
  expect(await outcome(compareSizes(clusterId))).toBe(code);
});

test.each([
  ['SSH-TIMEOUT', { timeoutMs: 0 }],
  ['SSH-CANCELLED', { ...options, signal: AbortSignal.abort() }],
])('an examination that does not get its turn ends with %s', async (code, limits) => {
  const place = placeOf({ clusterId, hostId: 'h1', path: point.dir });
  const inTurn = (work) => singleton('examine-turns', keyedMutex)(placeKey(place), work);
  const earlier = gate();
  const held = inTurn(() => earlier.opened);
  const ended = await outcome(examine(localHost(), place, {}, limits));
  earlier.open();
  await Promise.all([held, inTurn(async () => {})]);
  expect(ended).toBe(code);
});
