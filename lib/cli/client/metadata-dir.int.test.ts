// @needs hosts=0
import { expect, test } from 'vitest';
import type { RoleName } from '@/lib/core/access/roles';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { failed, withClient } from '@/lib/testing/client-context';
import { metadataDir } from './metadata-dir';

const { scene, setRules } = withStubbedRestart();
const client = withClient();

const name = (words: string, role: RoleName = 'administrator') =>
  metadataDir(scene.clusterId, { ...client({}, role), args: [scene.clusterId, ...words.split(' ')] });
const named = async () =>
  (await backupSettings(scene.clusterId)).metadataDirs?.map((each) => Object.values(each).join(' '));

test('names, replaces and forgets one directory, and keeps the others', async () => {
  await name('controller1 raft /ssd/raft');
  await name('datanode1 chunkMeta /ssd/one');
  await name('datanode1 chunkMeta /ssd/two');
  expect(await named()).toEqual(['controller1 raft /ssd/raft', 'datanode1 chunkMeta /ssd/two']);
  await name('controller1 raft auto');
  expect(await named()).toEqual(['datanode1 chunkMeta /ssd/two']);
});

test('saves nothing for a wrong node, part or path, for an operator, or before a second approval', async () => {
  for (const words of ['nobody raft /a', 'datanode1 raft /a', 'datanode1 rows /a'])
    await expect(name(words), words).rejects.toThrow();
  for (const dir of ['relative', '/', '/a/../b'])
    await expect(name(`controller1 raft ${dir}`), dir).rejects.toThrow();
  await expect(name('controller1 raft /a', 'operator')).rejects.toMatchObject(failed('AUTH-FORBIDDEN'));
  await setRules({ ...tradingHours, approval: true });
  await expect(name('controller1 raft /a')).rejects.toMatchObject(failed('CHANGE-REQUESTED'));
  expect(await named()).toBeUndefined();
});
