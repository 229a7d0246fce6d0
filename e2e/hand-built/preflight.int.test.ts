import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { stopNodesAction } from '@/lib/cluster/rollout/stop-nodes';
import { tokenOf } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { stoppedByRuns } from '@/lib/monitoring/outages/by-run';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { planOf, review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { createRun } from '@/lib/runs/create';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { buildPackage } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { admin, beginAccepting } from '@/lib/testing/world';
import { fault, hosts, onHost } from '../support/hosts';
import { until } from '../support/poll';
import { removeByHand, setUpByHand } from '../support/typing';
import type { Combination } from './choices';
import { buildCluster } from './cluster';
import { addCredential, addInventory, addPackage, openDeck } from './deck';
import { processesOn } from './processes';
import { NEW_VERSION } from './walk';

const combination: Combination = {
  launcher: 'wrapper',
  login: 'no-sudo',
  addressing: 'addresses',
  directory: 'plain',
  environment: 'inherited',
  options: 'usual',
  plugins: 'packaged',
  package: 'downloaded',
  controllers: 'single',
  logout: 'keeps',
  scheduling: 'unpinned',
  config: 'config-files',
  storage: 'one-disk',
  bystanders: 'own-binaries',
};
const cluster = buildCluster(combination, hosts, {
  base: '/srv/market',
  install: 'ddb',
  service: 'market',
  script: 'start',
  extension: '.sh',
  aliases: { controller: 'ctl', agent: 'agent', datanode: 'data' },
});
const [, second] = cluster.hosts;
const server = `${cluster.dir}/server`;
const processes = () => processesOn(cluster.hosts, cluster.nodes);
let clusterId: string;

beforeAll(async () => (await openDeck()).remove);
beforeAll(async () => {
  await setUpByHand(cluster);
  const hostIds = await addInventory(await addCredential(combination.login), cluster.hosts);
  const [found] = (await discoverClusters(hostIds)).clusters;
  const input = { hostIds, found: found.id, name: 'market', user: 'admin', password: '123456' };
  const accepted = (await reviewTakeOver(input)).findings.map(tokenOf);
  ({ clusterId } = await ended(await takeOver({ ...input, accepted }, admin)));
});
afterAll(() => removeByHand(hosts, [cluster]));

const cold = () => ({ clusterId, mode: 'stop' as const, programs: true, note: '' });
const blockers = ({ findings }) => findings.filter(forbids).map(({ rule, host }) => `${rule} ${host}`);

async function during(change: string, undo: string) {
  await onHost(second, change);
  onTestFinished(async () => void (await onHost(second, undo)));
}

test('a missing tar blocks a cold backup and an upgrade at review, and fails a backup that was planned earlier', async () => {
  const plan = await planOf(backup('manual'), cold());
  await during('mv /usr/bin/tar /root/tar', 'mv /root/tar /usr/bin/tar');
  const before = await processes();
  expect(blockers(await review(backup('manual'), cold()))).toEqual([`PREFLIGHT-PROGRAM ${second}`]);
  buildPackage(NEW_VERSION);
  const { findings } = await review(upgrade, {
    clusterId,
    packageId: await addPackage(combination, NEW_VERSION),
    method: 'own',
  });
  expect(findings.filter(forbids).map(({ message }) => message.en)).toEqual([
    expect.stringMatching(/\btar\b/),
  ]);
  const run = await ended(await createRun({ clusterId, kind: 'backup', plan, actor: admin }));
  expect(run).toMatchObject({ status: 'failed', error: { code: 'PREFLIGHT-PROGRAM' } });
  expect(await processes()).toEqual(before);
});

test('a file that the SSH user cannot read blocks a cold backup and is named in the error', async () => {
  await during(`(umask 077; echo x > ${server}/modules/private.dos)`, `rm ${server}/modules/private.dos`);
  const { findings } = await review(backup('manual'), cold());
  expect(findings.filter(forbids)).toMatchObject([
    { rule: 'PREFLIGHT-READ', seen: `${server}/modules/private.dos` },
  ]);
});

test('a full or read-only backup directory blocks a cold backup', async () => {
  const dir = `${cluster.dir}/.deck/backups`;
  await during(
    `mkdir -p ${dir}; mount -t tmpfs -o size=16k,mode=755 none ${dir}`,
    `umount ${dir}; rmdir ${dir}`,
  );
  expect(blockers(await review(backup('manual'), cold()))).toEqual([
    `PREFLIGHT-WRITE ${second}`,
    `PREFLIGHT-SPACE ${second}`,
  ]);
  const remedy = async () =>
    (await review(backup('manual'), cold())).findings.find(({ rule }) => rule === 'PREFLIGHT-WRITE').remedy
      .en;
  expect(await remedy()).toContain('write permission');
  await onHost(second, `chmod 777 ${dir}; mount -o remount,ro ${dir}`);
  expect(await remedy()).toContain('remount');
});

test('a host that refuses SSH blocks a restart of the cluster', async () => {
  await fault(second, 'firewall', '22', 'reject');
  onTestFinished(() => fault(second, 'unfirewall', '22'));
  expect(blockers(await review(operate('restart'), { clusterId }))).toContainEqual(
    expect.stringMatching(/^SSH-/),
  );
});

test('a node on another host that dies during a restart fails the run, and its death is attributed to that run', async () => {
  const { data2 } = await processes();
  registerAction({
    ...stopNodesAction,
    async apply(ctx, args) {
      await stopNodesAction.apply(ctx, args);
      await onHost(second, `kill -9 ${data2.pid}`);
      await until('data2 is gone', async () => !(await processes()).data2 || undefined);
    },
  });
  const run = await ended(
    await beginAccepting(operate('rolling-restart'), { clusterId, aliases: ['data1'] }, admin),
  );
  registerAction(stopNodesAction);
  expect(run).toMatchObject({ status: 'failed', error: { code: 'RUN-NODE-LOST' } });
  expect((await stoppedByRuns(clusterId)).get('data2')).toMatchObject({ died: true, run: { id: run.id } });

  await ended(await beginAccepting(operate('start'), { clusterId }, admin));
  await resumeRun({ runId: run.id, actor: admin });
  expect((await ended(run.id)).status).toBe('succeeded');
});
