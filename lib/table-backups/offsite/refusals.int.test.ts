// @needs hosts=0
import { existsSync, rmSync } from 'node:fs';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import { sha256 } from '@/lib/core/hashes/sha256';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as targets from '@/lib/inventory/hosts/target';
import { db } from '@/lib/platform/db/client';
import { recordCopy } from '@/lib/table-backups/offsite-storage/copies';
import { objectPath } from '@/lib/table-backups/offsite-storage/layout';
import { withStore } from '@/lib/table-backups/offsite-storage/open-store';
import { repairFromCopies } from '@/lib/table-backups/offsite-storage/repair-points';
import { targetById } from '@/lib/table-backups/offsite-storage/targets';
import * as points from '@/lib/table-backups/restore-points/examine';
import { databaseFolder, pointDir } from '@/lib/table-backups/restore-points/layout';
import { hosts } from '@/lib/testing/hosts';
import { put } from '@/lib/testing/local-cluster';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { writePoint } from '@/lib/testing/restore-point-files';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { offsiteCopy } from './copy';
import { offsiteFetch } from './fetch';
import { downloadCopy } from './fetch-action';

withDatabase();
afterEach(async () => {
  vi.restoreAllMocks();
  await db().restorePoint.deleteMany();
  await db().run.deleteMany();
  await db().offsiteTarget.deleteMany();
});

const DATABASES = ['dfs://a', 'dfs://b'];
const pointId = '20200101T000000Z-0000abcd';
let clusterId: string;
let hostId: string;

beforeAll(async () => {
  const stored = await storeCluster(defaultHaSpec(hosts(1)));
  [clusterId, hostId] = [stored.clusterId, stored.hostIds[0]];
});

test.each([
  [{}, []],
  [{ status: 'damaged', damage: { at: 0, files: ['data/'], databases: null, seen: '' } }, ['OFFSITE-POINT']],
  [{ policyId: null }, ['OFFSITE-POINT']],
])('a copy of a restore point with %j is blocked by %j', (change, rules) => {
  const point = { status: 'verified', policyId: 'p1', ...change };
  const facts = { point, target: { location: { kind: 's3' } }, directory: [] };
  const findings = offsiteCopy.validate({ cluster: { hosts: [] }, facts });
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});

test.each([
  [{ databases: ['dfs://a'] }, []],
  [{ databases: [] }, ['OFFSITE-DATABASES']],
  [{ databases: ['dfs://other'] }, ['OFFSITE-DATABASES']],
  [{ node: null }, ['OFFSITE-NODE']],
  [{ directory: '/data/../backups' }, ['OFFSITE-DIRECTORY']],
])('a fetch with %j is blocked by %j', ({ node = {}, ...input }, rules) => {
  const copy = { databases: DATABASES.map((path) => ({ path })), damage: null };
  const findings = offsiteFetch.validate({
    input: { directory: '/data/backups', ...input },
    facts: { node, copy, directories: [], changed: [] },
  });
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});

/** Stores a target on this machine with one copy. Each database has one file, which holds the database's path. */
async function storedCopy() {
  const root = dirForTest('deck-offsite-');
  const directory = `${root}/vault`;
  const location = { kind: 'host', hostId, directory };
  const { id } = await db().offsiteTarget.create({ data: { id: 'vault', name: 'vault', location } });
  const files = Object.fromEntries(DATABASES.map((path) => [`data/${databaseFolder(path)}/rows`, path]));
  const copy = writePoint(`${directory}/points/p1/${pointId}`, 1, files, 'p1', DATABASES);
  const fileOf = (database: string) => `${directory}/${objectPath('p1', sha256(database))}`;
  for (const database of DATABASES) put(fileOf(database), database);
  const { manifest } = copy;
  await recordCopy(db(), id, { manifest, manifestText: Buffer.from(JSON.stringify(manifest)) });
  return { root, directory, id, copy, fileOf };
}

test.each([
  [[], 'done', ['verified']],
  [['dfs://a'], 'done', ['damaged']],
  [DATABASES, 'RESTORE-POINT-DAMAGED', []],
])('with damaged files in %j, a fetch ends with %s and stores %j', async (damaged, code, statuses) => {
  const { root, id, copy, fileOf } = await storedCopy();
  for (const database of damaged) put(fileOf(database), 'dfs://x');
  const run = await db().run.create({
    data: { kind: 'offsite-fetch', clusterId, plan: {}, requestedBy: 'anna' },
  });
  const fetched = `${root}/backups/fetched`;
  const args = { target: { id }, copy, node: { hostId, alias: 'datanode1' }, root: fetched, id: pointId };
  expect(await outcome(downloadCopy.apply({ ...localContext(), clusterId, runId: run.id }, args))).toBe(code);
  expect((await db().restorePoint.findMany()).map(({ status }) => status)).toEqual(statuses);
  expect(existsSync(pointDir(fetched, pointId))).toBe(code === 'done');
});

test.each([
  ['holds its copies', 'done', 1, () => {}],
  ['is an empty mount point', 'BACKUP-DIRECTORY-CHANGED', 0, (dir) => rmSync(dir, { recursive: true })],
])('opening a target whose directory %s ends with %s', async (_, code, calls, change) => {
  const { directory, id } = await storedCopy();
  change(`${directory}/points`);
  const work = vi.fn();
  expect(await outcome(withStore(await targetById(id), localContext(), work))).toBe(code);
  expect(work).toHaveBeenCalledTimes(calls);
});

const unreachable = new AppError('SSH-UNREACHABLE', { en: 'No response.', zh: '无响应。' });
const fault = new TypeError('a fault');

test.each([
  ['goes on without a target that is unreachable', unreachable, false, 0],
  ['ends when it is cancelled', unreachable, true, unreachable],
  ['does not hide an unexpected error', fault, false, fault],
])('a repair from off-site copies %s', async (_, error, isCancelled, expected) => {
  const { root } = await storedCopy();
  const damage = { databases: ['dfs://a'], files: [] };
  vi.spyOn(points, 'pointsAt').mockResolvedValue([{ id: pointId, policyId: 'p1', damage }]);
  vi.spyOn(targets, 'targetFor').mockRejectedValue(error);
  const signal = isCancelled ? AbortSignal.abort() : new AbortController().signal;
  const repair = repairFromCopies(localHost(), { dir: `${root}/backups/points` }, { signal });
  expect(await repair.catch((thrown) => thrown)).toBe(expected);
});
