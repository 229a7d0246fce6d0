// @needs hosts=0
import { cpSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { dataPath } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { claimDirectory, reviewDirectory } from '@/lib/table-backups/restore-points/identity';
import { IDENTITY_FILE } from '@/lib/table-backups/restore-points/layout';
import { getPoint } from '@/lib/table-backups/restore-points/store';
import { localContext, localHost } from '@/lib/testing/local-host';
import { newPoint, writePoint } from '@/lib/testing/restore-point-files';
import { restrictedHost, whileClosed } from '@/lib/testing/restricted-host';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { policyInput } from '@/lib/testing/table-backups';
import { hasMoved, relink } from './moved-points';
import { pointRows } from './point-rows';
import { protectionOf } from './state';
import { watchBackupDirectories } from './watch-directories';

/** This machine acts as every host that is alive. */
vi.mock('@/lib/inventory/hosts/check-hosts', () => ({
  withHost: async (hostId: string, work: (conn: object) => unknown) => {
    if (hostId === 'dead') throw new AppError('SSH-UNREACHABLE', { en: '', zh: '' });
    return work(localHost());
  },
}));

let clusterId: string;
let at: { hostId: string; directory: string };
let pointId: string;

/** Adds a policy with one restore point, in a directory without an identity. */
async function add(id: string): Promise<string> {
  const policy = { ...policyInput({ name: id }), id, clusterId, createdBy: 'anna' };
  await db().backupPolicy.create({ data: policy });
  const point = await newPoint(clusterId, id, new Date());
  const { dir, manifestSha256 } = writePoint(`${at.directory}/${id}/points/${point}`, 1, { 'data/a/f': 'x' });
  const data = { hostId: at.hostId, path: dir, manifestSha256 };
  return (await db().restorePoint.update({ where: { id: point }, data })).id;
}

withDatabase();
beforeEach(async () => {
  await db().cluster.deleteMany();
  clusterId = await newCluster();
  at = { hostId: clusterId, directory: dataPath(`备份 '${clusterId}`) };
  const credential = { create: { name: clusterId, username: 'root', kind: 'password' } };
  await db().host.create({ data: { id: clusterId, name: clusterId, address: clusterId, credential } });
  pointId = await add('first');
});

async function round(output?: string): Promise<string[]> {
  for (const { command, read } of await watchBackupDirectories({ id: clusterId }))
    await read(output ?? (await restrictedHost().exec(command, { timeoutMs: 60_000 })).stdout);
  const { directories = [], points } = await protectionOf(clusterId);
  return [...directories.map(({ state }) => state), ...points.map(({ status }) => status)];
}

async function claim(): Promise<void> {
  const data = { clusterId, kind: 'table-backup', status: 'failed', plan: {}, requestedBy: 'anna' };
  const { id: runId } = await db().run.create({ data });
  await claimDirectory({ ...localContext(), runId }, at, { writerId: 'first' });
}

function unmount(): void {
  renameSync(at.directory, `${at.directory}.away`);
  mkdirSync(at.directory);
}

test.each([true, false])(
  'an empty mount point affects every policy until the disk is back (identity: %s)',
  async (has) => {
    await add('second');
    if (has) await claim();
    expect(await round()).toEqual(['verified', 'verified']);
    unmount();
    await expect(claim()).rejects.toThrow('BACKUP-DIRECTORY-CHANGED');
    expect(readdirSync(at.directory)).toEqual([]);
    expect(await round()).toEqual(['empty', 'damaged', 'damaged']);
    const unknown = { condition: 'unreachable', damage: undefined };
    expect(await pointRows(clusterId)).toMatchObject([unknown, unknown]);
    expect((await protectionOf(clusterId)).databases).toMatchObject([{ damaged: [], unreachable: true }]);
    renameSync(`${at.directory}.away`, at.directory);
    expect(await round()).toEqual(['verified', 'verified']);
  },
);

test('a round tells a deleted restore point, another disk and a hung disk apart', async () => {
  await claim();
  expect(await round('')).toEqual(['silent', 'verified']);
  rmSync(`${at.directory}/first`, { recursive: true });
  expect(await round()).toEqual(['damaged']);
  writeFileSync(`${at.directory}/${IDENTITY_FILE}`, crypto.randomUUID());
  expect(await round()).toEqual(['other', 'damaged']);
});

test('a directory that nothing uses any more may be empty', async () => {
  await claim();
  unmount();
  await db().restorePoint.deleteMany();
  expect(await reviewDirectory(at)).toHaveLength(1);
  await db().backupPolicy.deleteMany();
  expect(await reviewDirectory(at)).toEqual([]);
});

test('a restore point follows its disk only if the old one is gone and the manifest matches', async () => {
  const point = await db().restorePoint.update({ where: { id: pointId }, data: { pinned: true } });
  const path = `${at.directory}.new/first/points/${pointId}`;
  cpSync(point.path, path, { recursive: true });
  const moved = (change = {}) => hasMoved(localHost(), path, { ...point, ...change }, new Set());
  expect([await moved(), await moved({ hostId: 'dead' })]).toEqual([false, true]);
  await expect(moved({ manifestSha256: '0'.repeat(64) })).rejects.toThrow('RESTORE-POINT-DAMAGED');
  unmount();
  expect(await moved()).toBe(true);
  await relink(point, { hostId: at.hostId, nodeAlias: 'n', path }, { userName: 'anna' });
  expect(await getPoint(clusterId, pointId)).toMatchObject({ path, pinned: true, policyId: 'first' });
  expect(await reviewDirectory(at)).toHaveLength(1);
});

test.each(['', '/first'])('a closed DIRECTORY%s makes its backups unreachable, not lost', async (below) => {
  await claim();
  await whileClosed(at.directory + below, async () => {
    expect(await round()).toEqual(['closed', 'verified']);
    expect(await getPoint(clusterId, pointId)).toMatchObject({ isUnreachable: true });
  });
  expect(await round()).toEqual(['verified']);
});
