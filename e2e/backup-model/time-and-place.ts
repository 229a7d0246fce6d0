// Steps in which a disk moves, or Deck's clock is wrong.
import { expect, vi } from 'vitest';
import { review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { findPoints } from '@/lib/table-backups/policies/find-points';
import { savePolicy } from '@/lib/table-backups/policies/policies';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { fieldsOf } from '@/lib/table-backups/restore-points/policy-store';
import { getPolicy, pointsOf } from '@/lib/table-backups/restore-points/store';
import { anna } from '@/lib/testing/runs/plans';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { steps, type World } from './steps';

async function moveDisk(world: World): Promise<void> {
  const { clusterId, policyId, directory: old } = world;
  const directory = `${old}x`;
  await onHost(0, `mv ${old} ${directory} && mkdir ${old}`);
  const { unreadable } = await findPoints({ clusterId, nodeAlias: 'datanode1', directory }, anna);
  const manifests = await onHost(0, `find ${directory} -name manifest.json -printf '%h\\n'`);
  const paths = (await pointsOf({ clusterId })).map(({ path }) => path);
  expect([...paths, ...unreadable]).toEqual(expect.arrayContaining(manifests.split('\n').filter(Boolean)));
  const asks = async () =>
    (await review(tableBackup, { clusterId, policyId })).findings.some(({ accept }) => accept);
  expect(await asks()).toBe(true);
  await savePolicy(
    { clusterId, policyId },
    { ...fieldsOf(await getPolicy(clusterId, policyId)), directory },
    anna,
  );
  expect(await asks()).toBe(false);
  world.directory = directory;
}

async function everythingKept(): Promise<string[]> {
  const rows = [...(await db().restorePoint.findMany()), ...(await db().offsiteCopy.findMany())];
  return rows.map(({ id }) => id);
}

/** The hosts keep the true time. */
async function jumpClock(world: World): Promise<void> {
  const before = await everythingKept();
  const now = Date.now() + world.pick([40, 393]) * 86_400_000;
  vi.useFakeTimers({ toFake: ['Date'], now, shouldAdvanceTime: true });
  try {
    await steps.backUp(world);
    await steps.copy(world);
  } finally {
    vi.useRealTimers();
  }
  expect(await everythingKept()).toEqual(expect.arrayContaining(before));
  for (const { lastBackupAt = 0, verifiedAt = 0 } of (await protectionOf(world.clusterId)).databases)
    expect(Math.max(lastBackupAt, verifiedAt)).toBeLessThanOrEqual(Date.now());
}

export const timeAndPlace = { moveDisk, jumpClock };
