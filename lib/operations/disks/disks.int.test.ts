// @needs hosts=3

import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { startAlerts } from '@/lib/alerts/boot';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { openMoves } from '@/lib/cluster/storage/open-moves';
import { closeAll } from '@/lib/core/async/shutdown';
import { forbids, isHazard } from '@/lib/core/findings/finding';
import { startStatus } from '@/lib/monitoring/status/manager';
import { onStatusChange, statusOf } from '@/lib/monitoring/status/status';
import { configure } from '@/lib/operations/configure/operation';
import { saveGroupConfig } from '@/lib/operations/configure/save-group-config';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { changeOf, id as clusterId, groupLines, view, withDeployed } from '@/lib/testing/configured';
import { askNode, createTable, rowsIn, steadyWrites } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, cancelAt } from '@/lib/testing/world';
import { addVolume, attachVolume } from './add-volume';
import { balanceVolumes } from './balance';
import { finalizeDirectoryMove } from './finalize';
import { moveDirectory } from './move';
import { moveFiles } from './move-files';

const STORAGE = '/opt/dolphindb/server/clusterDemo/data/datanode1/storage';
const DISK = '/srv/disks/new';
const alias = 'datanode1';
let rows = 12;

const spec = sandboxSpec({ dataNodes: 3 });
spec.controllerSettings.datanodeRestartInterval = '30';
withDeployed(spec);
beforeAll(async () => {
  await createTable('dfs://disks');
  await onHost(0, `mkdir -p ${DISK} && mount -t tmpfs -o size=64m none ${DISK} && mkdir ${DISK}/lost+found`);
  return () => onHost(0, `umount -l ${DISK}; rm -rf /srv/disks`);
});

/** The test's disk is in memory. */
const questions = async (operation, input = {}) =>
  (await review(operation, { clusterId, alias, ...input })).findings
    .filter((each) => (forbids(each) || isHazard(each)) && each.rule !== 'DISK-MEMORY')
    .map(({ rule }) => rule);

async function carryOut(operation, input = {}, status = 'succeeded') {
  const run = await ended(await beginAccepting(operation, { clusterId, alias, ...input }, admin));
  expect(run.status, JSON.stringify(run.error)).toBe(status);
  return run.error?.code;
}
const edit = async (value: string) => changeOf(await view(), 'cluster.cfg', `${alias}.volumes`, value);

test('an edited path offers the move, and a copy by hand needs its former path', async () => {
  const { shown } = await review(configure, await edit(DISK));
  expect(shown?.moves).toEqual([{ alias, parameter: 'volumes', from: STORAGE, to: DISK }]);
  await onHost(0, `cp -a ${STORAGE} /srv/disks/hand`);
  expect(await questions(configure, await edit('/srv/disks/hand'))).toEqual(['START-LINK-MISSING']);
  expect(await questions(moveDirectory, { to: '/srv/disks/hand' })).toContain('DISK-OCCUPIED');
});

test('a volume moves to another disk under a writer, with no lost row and no alert', async () => {
  onTestFinished(closeAll);
  await startStatus();
  await startAlerts({ clusterIds: () => [clusterId], statusOf, onStatusChange });
  await until(async () => statusOf(clusterId)?.leader, 'the first status');
  const writer = steadyWrites('dfs://disks');
  expect(await questions(moveDirectory, { to: DISK })).toEqual([]);
  await carryOut(moveDirectory, { to: DISK });
  await writer.end();
  rows += 12 * writer.writes;
  expect(writer.writes).toBeGreaterThan(3);
  expect(await rowsIn('dfs://disks')).toBe(rows);
  expect(await db().alert.findMany()).toEqual([]);
  expect(await groupLines()).toContain(`${alias}.volumes=${DISK}`);
  expect(await onHost(0, `ls -d ${STORAGE}.deck-moved-*/CHUNKS && readlink ${STORAGE}`)).toContain(DISK);
  expect(await restartMarks(clusterId)).toEqual([]);
});

test('a write to the source after the copy prevents the switch', async () => {
  registerAction({
    ...moveFiles,
    async apply(ctx, move) {
      const conn = await ctx.connect(move.node.hostId);
      const exec = conn.exec.bind(conn);
      vi.spyOn(conn, 'exec').mockImplementation((command, options) =>
        exec(options.label === `copy ${DISK}` ? `${command}; touch ${DISK}/LOG/late` : command, options),
      );
      await moveFiles.apply({ ...ctx, connect: async () => conn }, move);
    },
  });
  onTestFinished(() => registerAction(moveFiles));
  expect(await carryOut(moveDirectory, { to: STORAGE }, 'failed')).toBe('DISK-NODE-RAN');
  const [open] = (await recordedState(clusterId)).unfinished;
  expect(open).toMatchObject({
    run: { resumable: false },
    exits: { repeat: { input: { alias, from: DISK, to: STORAGE } } },
  });
  expect(await onHost(0, `readlink ${STORAGE}`)).toContain(DISK);
});

test('a move back that was cancelled after the switch can be started again, and finalized', async () => {
  cancelAt(saveGroupConfig);
  await carryOut(moveDirectory, { to: STORAGE }, 'cancelled');
  registerAction(saveGroupConfig);
  expect(await questions(finalizeDirectoryMove)).toContain('DISK-OLD-NEEDED');
  expect(await questions(moveDirectory, { to: '/srv/disks/other' })).toEqual(['DISK-UNFINISHED']);
  expect(await questions(operate('start'), { aliases: [alias], startAgents: true })).toEqual([]);
  await carryOut(moveDirectory, { to: STORAGE });
  await onHost(0, `mount --bind $(ls -d ${STORAGE}.deck-moved-*)/CHUNKS /mnt`);
  expect.soft(await questions(finalizeDirectoryMove)).toContain('DISK-OLD-NEEDED');
  await onHost(0, 'umount /mnt');
  await carryOut(finalizeDirectoryMove);
  expect(await onHost(0, `ls ${STORAGE}/LOG`)).toContain('late');
  expect((await onHost(0, `find ${DISK} ${STORAGE}.* -type f 2>/dev/null; true`)).trim()).toBe('');
  expect(await openMoves(clusterId)).toEqual([]);
  expect(await rowsIn('dfs://disks')).toBe(rows);
});

test('volumes are added without a restart and evened out, and one that was only added online is noticed', async () => {
  expect(await questions(balanceVolumes)).toEqual(['DISK-BALANCED']);
  expect(attachVolume.impact, 'a freeze blocks it').toBe('disruptive');
  await carryOut(addVolume, { path: '/srv/disks/second' });
  await askNode(addresses[0], 8802, 'addVolumes("/srv/disks/third"); 1');
  await carryOut(balanceVolumes, { olderThanDays: 0 });
  expect(await onHost(0, 'find /srv/disks/second -type f')).toContain('CHUNKS/disks');
  expect(await questions(operate('restart'), { aliases: [alias] })).toEqual(['START-DATA-MISSING']);
  await carryOut(addVolume, { path: '/srv/disks/third' });
  expect(await groupLines()).toContain(`${alias}.volumes=${STORAGE},/srv/disks/second,/srv/disks/third`);
  expect(await questions(operate('restart'), { aliases: [alias] })).toEqual([]);
  expect(await restartMarks(clusterId)).toEqual([]);
  expect(await rowsIn('dfs://disks')).toBe(rows);
});

test('backups inside a volume stay at their path', async () => {
  const from = '/srv/disks/second';
  await saveBackupSettings(clusterId, BackupSettings.parse({ baseDir: `${from}/backups` }), admin);
  const { findings } = await review(moveDirectory, { clusterId, alias, from, to: '/srv/disks/fourth' });
  expect(findings.find(({ rule }) => rule === 'DISK-STAYS')?.message.en).toContain(`${from}/backups`);
});
