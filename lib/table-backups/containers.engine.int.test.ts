// @needs hosts=1 docker

import { afterAll, beforeAll, expect, test } from 'vitest';
import { shell } from '@/lib/core/commands/quote';
import { forbids } from '@/lib/core/findings/finding';
import { destroy } from '@/lib/operations/destroy/operation';
import { revertDestroy } from '@/lib/operations/destroy/revert';
import { examineWhole, review, startExamined } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { readRows } from '@/lib/protocols/dolphindb/scratch-tables';
import { deployContainers, succeed, withContainerWorld } from '@/lib/testing/container-cluster';
import { createTable, dropTable, withNode } from '@/lib/testing/data';
import { fakeS3 } from '@/lib/testing/fake-s3';
import { ended } from '@/lib/testing/runs/plans';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { newPolicy } from '@/lib/testing/table-backups';
import { admin } from '@/lib/testing/world';
import { deletePoint } from './backup/delete';
import { tableBackup } from './backup/operation';
import { offsiteCopy } from './offsite/copy';
import { offsiteFetch } from './offsite/fetch';
import { saveTarget } from './offsite-storage/targets';
import { startDueBackups } from './policies/backups';
import { destinationsOf } from './policies/view';
import { restoreDrill } from './restore/drill';
import { tableRestore } from './restore/operation';
import { verifyPoint } from './scrub/verify-point';

const DIR = '/opt/dolphindb';
const DISK = '/mnt/backups';
const database = 'dfs://kept';
const code = 'CONTAINER-BACKUP-DIRECTORY';
let clusterId: string;
let pointId: string;
let written: string[];

const rows = () => withNode(8802, (session) => readRows(session, { database, name: 't' }));
const pointOf = async (policyId: string | null) =>
  (await db().restorePoint.findFirstOrThrow({ where: { policyId } })).id;

withContainerWorld();
beforeAll(async () => {
  clusterId = await deployContainers();
  await createTable(database);
  written = await rows();
});
afterAll(() => onHost(0, `rm -rf ${DISK}*`));

test('a backup in the suggested directory outlives its container, passes a drill and restores every row', async () => {
  const policyId = await newPolicy(clusterId, { directory: (await destinationsOf(clusterId)).directory });
  await succeed(tableBackup, { clusterId, policyId });
  pointId = await pointOf(policyId);
  await dropTable(database);
  await onHost(0, `cd ${DIR} && docker compose down 2>&1`);
  await succeed(operate('start'), { clusterId });
  await succeed(verifyPoint, { clusterId, pointId });
  await succeed(restoreDrill, { clusterId, pointId });
  await succeed(tableRestore, { clusterId, pointId, includeSettings: true });
  expect(written).toHaveLength(12);
  expect(await rows()).toEqual(written);
});

test('an off-site copy that is fetched to an unmounted directory can be restored', async ({
  onTestFinished,
}) => {
  const s3 = await fakeS3();
  onTestFinished(() => void s3.close());
  const targetId = await saveTarget({ name: 'vault', location: s3.location, secretKey: 'secret' }, admin);
  await succeed(offsiteCopy, { clusterId, pointId, targetId });
  const { id: copyId } = await db().offsiteCopy.findFirstOrThrow();
  const place = { nodeAlias: 'datanode1', directory: DISK };
  await succeed(offsiteFetch, { clusterId, sourceClusterId: clusterId, copyId, ...place });
  const fetched = { clusterId, pointId: await pointOf(null) };
  await dropTable(database);
  expect((await review(tableRestore, { ...fetched, ...place })).findings[0]?.rule).toBe(code);
  await succeed(tableRestore, fetched);
  expect(await rows()).toEqual(written);
  await succeed(deletePoint, fetched);
});

test('a run writes nothing into the container if its directory has become a link since the review', async () => {
  const policyId = await newPolicy(clusterId, { name: 'linked', directory: `${DIR}/linked` });
  const examined = await examineWhole(tableBackup, { clusterId, policyId });
  expect(examined.findings.filter(forbids)).toEqual([]);
  await onHost(0, `ln -s /tmp ${DIR}/linked`);
  const run = await ended(await startExamined(tableBackup, examined, admin));
  expect(run).toMatchObject({ status: 'failed', error: { code } });
  expect(await onHost(0, 'docker ps -q | xargs -n 1 docker diff')).not.toContain(policyId);
});

test('another directory is rejected, also on a schedule, until Restart applies the lines from the error', async () => {
  const policyId = await newPolicy(clusterId, { name: 'disk', directory: DISK, cron: '0 2 * * *' });
  const blockers = async () => (await review(tableBackup, { clusterId, policyId })).findings.filter(forbids);
  const override = `${(await blockers())[0]?.seen}\n    environment: {TZ: CST-8}\n`;
  await onHost(0, shell`mkdir -p ${DISK}; printf %s ${override} > ${DIR}/compose.override.yaml`);
  await startDueBackups(new Date(Date.now() + 86_400_000));
  expect(await db().backupPolicy.findUnique({ where: { id: policyId } })).toMatchObject({
    startError: { code },
  });
  await succeed(operate('restart'), { clusterId });
  await succeed(tableBackup, { clusterId, policyId });

  // Docker still lists the mount, but the container keeps the old directory.
  await onHost(0, `mv ${DISK} ${DISK}-old && mkdir ${DISK}`);
  expect(await blockers()).toMatchObject([{ rule: code }]);
});

test('destroying the cluster removes its containers and keeps its backups, and it comes back with its rows', async () => {
  const backups = `find ${DIR} -path '*/points/*' | sort`;
  const before = [await rows(), await onHost(0, backups)];
  await succeed(destroy, { clusterId });
  expect(
    await onHost(0, `docker ps -aq; find ${DIR}/compose.yaml ${DIR}/data ${DIR}/config 2>/dev/null || true`),
  ).toBe('');
  expect(await onHost(0, backups)).toBe(before[1]);
  await succeed(revertDestroy, { clusterId });
  await succeed(operate('start'), { clusterId });
  expect(await rows()).toEqual(before[0]);
});
