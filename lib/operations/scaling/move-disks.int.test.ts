// @needs hosts=2
import { beforeAll, expect, test } from 'vitest';
import { examineIntent } from '@/lib/change-control/intent';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { registerAction } from '@/lib/runs/registry';
import { resumeAccepting } from '@/lib/testing/case';
import { askNode } from '@/lib/testing/data';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, deployCluster, giveProgram, withNodesWorld } from '@/lib/testing/world';
import { writeConfig } from '../deploy/write-config';
import { moveDirectory } from '../disks/move';
import { review } from '../operation';
import { moveNodeData } from './move-node-data';
import { nodes } from './operation';

const DISK = '/srv/disk';
const MOUNT = `mount --bind /media/disk/new ${DISK}`;
const SWAP = `umount ${DISK}; mount --bind /media/disk/other ${DISK}`;
const SPARE = '/srv/spare';
const plain = sandboxSpec({ controllers: 1, dataNodes: 1, computeNodes: 1 });
const spec = {
  ...plain,
  nodeSettings: [...plain.nodeSettings, { name: 'volumes', value: `${DISK}/<ALIAS>` }],
};
const { port } = spec.nodes.find(({ alias }) => alias === 'datanode1');
const nothing = { hosts: [], add: [], remove: [] };
const moved = withMoves(spec, nothing, {
  aliases: ['datanode1'],
  hosts: [{ name: 'P2', address: addresses[1] }],
});
let clusterId: string;
let runId: string;

const change = (how: object) => ({ clusterId, ...nothing, start: true, restart: 'later', note: '', ...how });

const findingsOf = async (how: object) => (await review(nodes, nodes.input.parse(change(how)))).findings;
const resumeFindings = async () =>
  (await examineIntent({ kind: 'resume', input: { runId } }, admin)).review.findings;
const replaced = (host: string) => expect.objectContaining({ rule: 'DISK-REPLACED', accept: 'word', host });

withNodesWorld(() =>
  everywhere(
    `umount -l ${DISK} 2>/dev/null; rm -rf ${DISK} ${SPARE} /media/disk/new /media/disk/other; sed -i '/nofail/d' /etc/fstab`,
  ),
);
beforeAll(async () => {
  await everywhere(`mkdir -p ${DISK} ${SPARE} /media/disk/new /media/disk/other; ${MOUNT}`);
  clusterId = await deployCluster('one', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  const table = 't = table(1..12 as k); db.createPartitionedTable(t, "t", "k").append!(t)';
  await askNode(addresses[0], port, `db = database("dfs://kept", VALUE, 1..12); ${table}`);
});

test('data is not moved beneath a disk of fstab that is not mounted', async () => {
  await onHost(0, `echo '/dev/sdc ${SPARE}/ xfs nofail 0 0' >> /etc/fstab`);
  await onHost(1, `echo '/dev/sdb ${DISK} xfs nofail 0 0' >> /etc/fstab; umount ${DISK}`);
  const ofNode = await findingsOf(moved);
  await onHost(1, MOUNT);
  const input = moveDirectory.input.parse({ clusterId, alias: 'datanode1', to: `${SPARE}/volume` });
  const { findings } = await review(moveDirectory, input);
  expect(ofNode).toContainEqual(expect.objectContaining({ severity: 'error', seen: DISK }));
  expect(findings).toContainEqual(expect.objectContaining({ rule: 'DISK-UNMOUNTED', seen: SPARE }));
});

test('no node stops if a disk is unmounted while the new host is prepared', async () => {
  registerAction({
    ...writeConfig,
    async apply(ctx, args) {
      registerAction(writeConfig);
      await writeConfig.apply(ctx, args);
      await onHost(1, `umount ${DISK}`);
    },
  });
  runId = await beginAccepting(nodes, change(moved), admin);
  const { error } = await ended(runId);
  await onHost(1, MOUNT);
  expect(error?.code).toBe('DISK-UNMOUNTED');
  expect(await askNode(addresses[0], port, 'exec count(*) from loadTable("dfs://kept", "t")')).toBe(12);
});

test('a move writes nothing beneath the new host’s unmounted disk', async () => {
  registerAction({
    ...moveNodeData,
    async apply(ctx, args) {
      registerAction(moveNodeData);
      await onHost(1, `umount ${DISK}`);
      await moveNodeData.apply(ctx, args);
    },
  });
  const { error } = await ended(await resumeAccepting(runId, admin));
  expect(error?.code).toBe('DISK-UNMOUNTED');
  expect(JSON.stringify(error)).toContain(`${DISK} on ${addresses[1]}`);
  expect(await outcome(resumeAccepting(runId, admin))).toBe('DISK-UNMOUNTED');
  expect(await onHost(1, `ls -A ${DISK}`)).toBe('');
  await onHost(1, MOUNT);
});

test('the old host’s unmounted disk does not pass for a node without data', async () => {
  await onHost(0, `umount ${DISK}`);
  expect(await outcome(resumeAccepting(runId, admin))).toBe('DISK-UNMOUNTED');
  const findings = await findingsOf({ undoes: runId });
  expect(findings).toContainEqual(expect.objectContaining({ rule: 'DISK-UNMOUNTED', host: addresses[0] }));
  await onHost(0, MOUNT);
});

test('another disk at the old host’s mount point is a hazard for a resume and for a revert', async () => {
  await onHost(0, SWAP);
  const found = [await resumeFindings(), await findingsOf({ undoes: runId })];
  await onHost(0, `umount ${DISK}; ${MOUNT}`);
  for (const findings of found) expect(findings).toContainEqual(replaced(addresses[0]));
});

test('the node does not start if the new host loses its disk after the copy', async () => {
  registerAction({
    ...moveNodeData,
    async apply(ctx, args) {
      registerAction(moveNodeData);
      await moveNodeData.apply(ctx, args);
      await onHost(1, `umount ${DISK}`);
    },
  });
  expect((await ended(await resumeAccepting(runId, admin))).error?.code).toBe('DISK-UNMOUNTED');
  expect(await outcome(resumeAccepting(runId, admin))).toBe('DISK-UNMOUNTED');
  expect(await onHost(1, `ls -A ${DISK}`)).toBe('');
  await onHost(1, SWAP);
  expect(await resumeFindings()).toContainEqual(replaced(addresses[1]));
  await onHost(1, `umount ${DISK}; ${MOUNT}`);
});

test('the move resumes with a confirmed copy of the disk', async () => {
  await onHost(1, `cp -a /media/disk/new/. /media/disk/other; ${SWAP}`);
  expect((await ended(await resumeAccepting(runId, admin))).error).toBeUndefined();
  expect(await askNode(addresses[1], port, 'exec count(*) from loadTable("dfs://kept", "t")')).toBe(12);
  expect(await onHost(1, 'ls -A /media/disk/new')).toBe('datanode1');
});
