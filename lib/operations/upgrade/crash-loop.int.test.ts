// @needs hosts=1

import { beforeAll, expect, test } from 'vitest';
import { unitName } from '@/lib/cluster/installations/process/systemd-unit';
import { forbids } from '@/lib/core/findings/finding';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { review } from '@/lib/operations/operation';
import { services } from '@/lib/operations/services/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { getRunView } from '@/lib/runs/queries';
import { succeed } from '@/lib/testing/container-cluster';
import { createTable, rowsIn, untilAnswering } from '@/lib/testing/data';
import { clear } from '@/lib/testing/launchers';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { admin, beginAccepting, deployCluster, giveProgram, withWorld } from '@/lib/testing/world';
import { upgrade } from './operation';
import { upgradePage } from './queries';
import { rollback } from './rollback';

const BROKEN = '2.00.13.1';
const dir = '/opt/dolphindb';
const unit = unitName({ dir, role: 'controller' });
const dropIns = `/run/systemd/system/${unit}.d`;
let clusterId: string;

withWorld(async () => {
  await everywhere(`rm -rf ${dropIns}`);
  await clear();
});

beforeAll(async () => {
  buildPackage(BROKEN, '--broken');
  setBackupStore(backupRecords);
  clusterId = await deployCluster('lab', dir, sandboxSpec({ controllers: 1, dataNodes: 1 }));
  await giveProgram(clusterId);
  await succeed(services('install'), { clusterId });
  await untilAnswering();
  await createTable('dfs://kept');
});

const shown = (property: string) => everywhere(`systemctl show --value -p ${property} ${unit}`);

/** With a short pause, most checks meet a process that comes or goes. */
async function crashLoop(): Promise<void> {
  await everywhere(`mkdir -p ${dropIns}; printf '[Service]\\nRestartSec=1\\n' > ${dropIns}/quick.conf
systemctl daemon-reload; systemctl restart ${unit}`);
  const fewest = async () => Math.min(...(await shown('NRestarts')).map(Number));
  await expect.poll(fewest, { timeout: 60_000, interval: 1000 }).toBeGreaterThan(1);
}

test('a failed upgrade is stopped and rolled back while systemd keeps restarting the controller', async () => {
  const { id: packageId, fileName, sha256 = null } = packageOf(BROKEN);
  await db().package.create({
    data: { id: packageId, fileName, version: BROKEN, source: 'upload', sha256, createdBy: 'anna' },
  });
  const failed = await ended(await beginAccepting(upgrade, { clusterId, packageId, method: 'own' }, admin));
  expect(failed.error?.code).toBe('START-OUT-OF-MEMORY');
  expect(JSON.stringify(failed)).not.toMatch(/<INFO>|maxMemSize/);
  const { open } = await upgradePage(clusterId);
  expect(open?.needsRollback).toBe(true);
  const which = { clusterId, upgradeId: open?.id ?? '' };

  await crashLoop();
  for (let count = 0; count < 9; count++)
    expect((await review(rollback, which)).findings.filter(forbids)).toEqual([]);
  await succeed(operate('stop'), { clusterId });
  for (const state of await shown('ActiveState')) expect(state).toMatch(/^(inactive|failed)$/);

  await crashLoop();
  await succeed(rollback, which);
  expect(await rowsIn('dfs://kept')).toBe(12);
  const { packages } = await upgradePage(clusterId);
  expect(packages.find(({ id }) => id === packageId)?.failure?.code).toBe('START-OUT-OF-MEMORY');
  expect((await getRunView(failed.id)).error?.remedy?.en).toContain('maxMemSize');
}, 420_000);
