// @needs hosts=1 version=3.00.2
// One cluster's life on a server whose nodes and version are not named as Deck expects.
import { afterEach, beforeAll, expect, test } from 'vitest';
import type { Rule } from '@/e2e/simulator/surprise-rule';
import { knownProcesses } from '@/lib/cluster/installations/process/known-processes';
import { startPortVerifier } from '@/lib/cluster/installations/sessions/verify-port-owner';
import { reportedFor } from '@/lib/cluster/records/reported-versions';
import { tokenOf, tokensOf } from '@/lib/core/findings/consent';
import { isHazard } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import { discoveryView } from '@/lib/operations/take-over/view';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { rollback } from '@/lib/operations/upgrade/rollback';
import { db } from '@/lib/platform/db/client';
import { createTable, rowsIn } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { ODD_ERROR } from '@/lib/testing/surprise-table';
import { surprise } from '@/lib/testing/surprises';
import { admin, beginAccepting, deployCluster, giveProgram, logOf, withWorld } from '@/lib/testing/world';

const ALWAYS: Rule[] = [
  { argument: '-localSite' },
  { argument: '-home' },
  { fn: 'version', op: 'replace', from: '^3.00.2 ', to: 'v3.00.2.4 ' },
  { fn: 'version', op: 'replace', from: '^3.00.3 ', to: '3.00.3.1 ' },
];
let clusterId: string;

const also = (...rules: Rule[]) => surprise([...ALWAYS, ...rules]);
const dataNode = () => ({ clusterId, aliases: ['datanode1'] });
const pid = async () => (await onHost(0, 'pgrep -f "[-]mode datanode" || true')).trim();
const hazards = async () => (await review(operate('restart'), dataNode())).findings.filter(isHazard);

async function succeeds(runId: Promise<string>): Promise<string> {
  const { id, status, error } = await ended(await runId);
  expect(status, JSON.stringify(error)).toBe('succeeded');
  return logOf(id);
}

async function upgradeAndBack(): Promise<string> {
  const log = await succeeds(
    beginAccepting(upgrade, { clusterId, packageId: '3.00.3', method: 'own' }, admin),
  );
  const { id } = await db().upgrade.findFirstOrThrow({ orderBy: { createdAt: 'desc' } });
  await succeeds(beginAccepting(rollback, { clusterId, upgradeId: id }, admin));
  expect(await rowsIn('dfs://kept')).toBe(12);
  return log;
}

withWorld(() => surprise([]));
beforeAll(async () => {
  startPortVerifier();
  setBackupStore(backupRecords);
  await also();
  clusterId = await deployCluster('demo', '/opt/dolphindb', sandboxSpec({ controllers: 1, dataNodes: 1 }));
  await giveProgram(clusterId);
  await createTable('dfs://kept');
  buildPackage('3.00.3');
  const { fileName, version, sha256 = null } = packageOf('3.00.3');
  await db().package.create({
    data: { id: version, fileName, version, source: 'upload', sha256, createdBy: 'anna' },
  });
});
afterEach(() => also());

test('the deployment records the reported version, and an upgrade and its rollback work from there', async () => {
  expect(await onHost(0, `tr '\\0' ' ' </proc/${await pid()}/cmdline`)).not.toMatch(/-localSite|-home/);
  expect(await reportedFor(clusterId, '3.00.2')).toBe('3.00.2.4');
  const { findings } = await review(upgrade, { clusterId, packageId: '3.00.3', method: 'own' });
  expect(findings.map(({ rule }) => rule)).not.toContain('V-UPG-01');
  expect(await upgradeAndBack()).toContain('its server reports version 3.00.3.1');
});

test('a node that hangs is stopped after a restart of Deck', async () => {
  await onHost(0, `kill -s STOP ${await pid()}`);
  knownProcesses().clear();
  singleton('known-processes-read', () => ({ isDone: false })).isDone = false;
  await also({ fn: 'stopDataNode', op: 'fail', to: ODD_ERROR });
  expect(await succeeds(beginAccepting(operate('stop'), dataNode(), admin))).toContain('kill -s TERM');
  expect(await pid()).toBe('');
  await succeeds(beginAccepting(operate('start'), dataNode(), admin));
});

test('without version() and getNodeAlias() on the agent, the host is the evidence', async () => {
  await also(
    { fn: 'version', op: 'fail', to: ODD_ERROR },
    { fn: 'getNodeAlias', op: 'fail', to: ODD_ERROR, role: 'agent' },
  );
  expect(await upgradeAndBack()).toContain(`version: ${ODD_ERROR}`);
});

test.each<[string, Rule, string[]]>([
  ['lists no agents', { fn: 'getClusterPerf', op: 'omit', where: { name: 'agent' } }, []],
  ['fails', { fn: 'getClusterPerf', op: 'fail', to: ODD_ERROR }, [`getClusterPerf: ${ODD_ERROR}`]],
])('the cluster restarts if getClusterPerf %s', async (_, rule, quoted) => {
  const usual = (await hazards()).map(tokenOf);
  await also(rule);
  const added = (await hazards()).filter((each) => !usual.includes(tokenOf(each)));
  expect(added.map(({ seen }) => seen)).toEqual(quoted);
  const before = await pid();
  await succeeds(beginAccepting(operate('restart'), { clusterId }, admin));
  expect(await pid()).not.toBe(before);
  expect(await rowsIn('dfs://kept')).toBe(12);
});

test('the cluster can be taken over', async () => {
  await db().cluster.delete({ where: { id: clusterId } });
  await onHost(0, 'rm /opt/dolphindb/.deck.json');
  knownProcesses().clear();
  const hostIds = [`host-${addresses[0]}`];
  const [found] = discoveryView(await discoverClusters(hostIds)).clusters;
  const input = { hostIds, found: found?.id ?? '', name: 'again', user: 'admin', password: '123456' };
  const { findings } = await reviewTakeOver(input);
  expect(findings.map(({ rule }) => rule)).not.toContain('TAKE-UNLISTED');
  await succeeds(takeOver({ ...input, accepted: tokensOf(findings) }, admin));
  ({ id: clusterId } = await db().cluster.findFirstOrThrow());
  const before = await pid();
  await succeeds(beginAccepting(operate('restart'), dataNode(), admin));
  expect(await pid()).not.toBe(before);
});
