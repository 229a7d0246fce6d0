// @needs hosts=0
import { existsSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import * as files from '@/lib/cluster/revisions/read-files';
import * as group from '@/lib/cluster/revisions/read-group';
import { AppError } from '@/lib/core/errors/errors';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import { homeOf, localCluster } from '@/lib/testing/local-cluster';
import { localDocker } from '@/lib/testing/local-docker';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { deleteUnused } from './delete-unused';
import { knownOn } from './known-paths';

withDatabase();
beforeEach(() => void vi.spyOn(files, 'pooledConnection').mockResolvedValue({ ...localHost(), close() {} }));
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
});

const host = [{ name: 'P1', address: '127.0.0.1' }];
const listing = () => outcome(knownOn('local', () => false));

test('the volume of a stopped node is not deleted', async () => {
  const cluster = await localCluster(defaultHaSpec(host));
  await cluster.stop();
  const volume = `${homeOf(dataHoldersOf(cluster)[0])}/storage`;
  expect(await outcome(deleteUnused(localContext(), { hostId: 'local', dirs: [volume] }))).toBe(
    'DELETE-IN-USE',
  );
  expect(existsSync(`${volume}/CHUNKS/prices/1/t/price.col`)).toBe(true);
});

test.each([
  ['are stopped', 'done'],
  ['run', 'GROUP-SILENT'],
])(
  'if controllers %s and give no configuration, listing the used paths ends with %s',
  async (state, code) => {
    const cluster = await localCluster(defaultHaSpec(host, { controllers: 3 }));
    if (state !== 'run') await cluster.stop();
    vi.spyOn(group, 'readGroup').mockRejectedValue(new AppError('GROUP-SILENT', { en: 'silent', zh: '' }));
    expect(await listing()).toBe(code);
  },
);

test.each([
  [undefined, 'done'],
  ['invalid YAML', 'CONTAINER-COMPOSE'],
])('if the error of Compose is %s, listing the used paths ends with %s', async (error, code) => {
  const cluster = await localCluster(defaultHaSpec(host), true);
  localDocker(cluster.installations[0]).error = error;
  expect(await listing()).toBe(code);
});
