import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { onNode, openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { checkDrift } from '@/lib/cluster/revisions/drift';
import { lineCleaner } from '@/lib/monitoring/logs/clean';
import { statusHub } from '@/lib/monitoring/status/hub';
import { type WatchedCluster, watchedClusters } from '@/lib/monitoring/status/inventory';
import { ClusterPoller } from '@/lib/monitoring/status/poller';
import { checkBoot } from '@/lib/operations/services/boot-check';
import { extendPartitions } from '@/lib/partitions/extend/operation';
import { db } from '@/lib/platform/db/client';
import { insertSamples } from '@/lib/platform/db/insert-samples';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import * as calls from '@/lib/protocols/dolphindb/inspection';
import { records, scalar } from '@/lib/protocols/dolphindb/values';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, consoleAccount, everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { healthOf } from '../health';
import { acceptRisk, withdrawRisk } from '../risks';
import { inspectCluster, inspectionDue, storedInspection } from './inspect';

const SERVER = '/opt/dolphindb/server';
const patience = { timeout: 60_000, interval: 200 };
let poller: ClusterPoller;

const nodeOf = (alias: string) => poller.inventory.nodeArgs.get(alias) as NodeArgs;
const statusOf = (alias: string) => poller.status?.nodes.find((node) => node.alias === alias);
const run = async (script: string, alias = 'datanode1') =>
  onNode(nodeOf(alias), await consoleAccount(), 60_000, (session) => session.run(script));
const onLeader = (script: string) => run(script, poller.status?.leader?.alias);
const setConditions = (conditions: object) =>
  everywhere(`echo '${JSON.stringify(conditions)}' > ${SERVER}/simulator-chunks.json`);

async function watch(id: string): Promise<void> {
  poller?.stop();
  await db().cluster.update({ where: { id }, data: { deployedAt: new Date() } });
  const inventory = (await watchedClusters()).find((each) => each.id === id) as WatchedCluster;
  poller = new ClusterPoller(inventory, { intervalMs: () => 500, changed: () => {}, confirmed: () => {} });
  statusHub().pollers.set(id, poller);
  await vi.waitUntil(
    () =>
      poller.status?.source === 'leader' && poller.status.nodes.every(({ health }) => health === 'running'),
    patience,
  );
}

async function inspect() {
  await inspectCluster(poller.inventory.id);
  const checks = (await storedInspection(poller.inventory.id)) ?? [];
  const findings = checks.flatMap((check) => check.findings);
  return {
    checks,
    notes: findings.filter(({ severity }) => severity === 'info').map(({ rule }) => rule),
    // The machine decides the sandbox's open files limit and file system.
    problems: findings.filter(
      ({ severity, rule }) => severity !== 'info' && !/^(INSPECT-OPEN-FILES|H-)/.test(rule),
    ),
    unread: checks.flatMap(({ id, notChecked }) => (notChecked ? [`${id} ${notChecked.en}`] : [])),
  };
}

async function expectProblems(expected: object[]) {
  const result = await inspect();
  expect(result.unread).toEqual([]);
  expect(result.problems).toMatchObject(expected);
  return result;
}

withWorld();
beforeAll(async () => {
  const spec = sandboxSpec({ dataNodes: 3 });
  const own = { maxConnections: '30', TSDBLevelFileIndexCacheSize: '0.5' };
  spec.nodeSettings = [
    ...spec.nodeSettings.filter(({ name }) => !(name in own)),
    ...Object.entries(own).map(([name, value]) => ({ name, value })),
  ];
  buildPackage('3.00.2');
  await watch(await deployCluster('prod', '/opt/dolphindb', spec, packageOf('3.00.2')));
});
afterAll(() => {
  poller?.stop();
  statusHub().pollers.clear();
});

test('a fresh cluster has no problem and no forecast', async () => {
  expect(await storedInspection(poller.inventory.id)).toBeUndefined();
  const { checks, notes } = await expectProblems([]);
  expect(checks).toHaveLength(19);
  expect(notes).toContain('INSPECT-DISK-HISTORY');
  expect(notes).not.toContain('INSPECT-CORE-DIRECTORY');
});

test('a retry reads only the node that had a gap, and waits longer each time', async () => {
  const { id } = poller.inventory;
  onTestFinished(() => void vi.restoreAllMocks());
  const ofLeader = vi.spyOn(calls, 'recentChunks');
  const ofNodes = vi.spyOn(calls, 'longestTablets');
  const failOnce = () => ofNodes.mockRejectedValueOnce(new DdbError('DDB-ERROR', { en: 'busy', zh: '忙' }));
  failOnce();
  expect((await inspect()).unread).toHaveLength(1);
  const { now } = Date;
  const after = (seconds: number) => vi.spyOn(Date, 'now').mockImplementation(() => now() + seconds * 1000);
  after(60);
  failOnce();
  await inspectCluster(id, { onlyGaps: true });
  after(100);
  expect([inspectionDue(id, false), inspectionDue(id, true)]).toEqual([false, true]);
  after(300);
  expect(inspectionDue(id, false)).toBe(true);
  after(0);
  await inspectCluster(id, { onlyGaps: true });
  expect((await storedInspection(id))?.filter(({ notChecked }) => notChecked)).toEqual([]);
  expect([ofLeader.mock.calls.length, ofNodes.mock.calls.length]).toEqual([1, 3 + 2]);
});

test('planted problems are found, and go away when they are fixed', async () => {
  await run(`db = database("dfs://ticks", RANGE, date(now()) + [-25, 5], , "TSDB")
t = table(take(date(now()), 1200) as day, 1..1200 as id)
db.createPartitionedTable(t, "t", "day", , ["id", "day"]).append!(t)`);
  const [chunk] = records(await onLeader('select * from getClusterChunksStatus() where size == 0'));
  const [good, bad] = String(chunk?.replicas).match(/datanode\d/g) ?? [];
  const id = `"${chunk?.chunkId}"`;
  await onLeader(`simulatorDamageReplica(${id}, "${bad}", "diverged")`);
  const [tablet] = records(await run('getTabletsMeta()', good));
  await everywhere(`truncate -s 2G ${tablet?.path}/padding; touch ${SERVER}/clusterDemo/core.42`);
  const archive = `${SERVER}/clusterDemo/log/20260101120000datanode1_job.log`;
  await everywhere(`truncate -s 3G ${archive}`);
  await setConditions({ indexBytes: 2 ** 29 });
  const account = await consoleAccount();
  const held = await Promise.all(
    Array.from({ length: 28 }, () => openSignedIn(nodeOf('datanode2'), account, 60_000)),
  );
  await vi.waitUntil(() => Number(statusOf('datanode2')?.figures.connectionNum) >= 28, patience);

  const { problems } = await expectProblems([
    { rule: 'INSPECT-PARTITIONS-ENDING', subject: 'dfs://ticks' },
    { rule: 'INSPECT-CONNECTIONS', alias: 'datanode2' },
    { rule: 'INSPECT-REPLICAS-DIFFER', subject: chunk?.file },
    ...addresses.map((host) => ({ rule: 'INSPECT-INDEX-CACHE', host })),
    { rule: 'INSPECT-SORT-KEYS', subject: 'dfs://ticks/t' },
    { rule: 'INSPECT-PARTITION-SIZE', subject: 'dfs://ticks/t' },
    { rule: 'INSPECT-LOGS-GROWING', alias: 'datanode1', subject: 'jobLogRetentionTime' },
    ...addresses.map((host) => ({ rule: 'INSPECT-CORE-FILE', host })),
  ]);
  const remedy = (at: number, pattern: RegExp) => pattern.exec(problems.at(at)?.remedy?.en ?? '')?.[0] ?? '';
  expect(problems[0]?.remedy?.targets).toEqual(['operation extend-partitions database']);
  const extension = { clusterId: poller.inventory.id, database: 'dfs://ticks' };
  expect((await ended(await beginAccepting(extendPartitions, extension, admin))).error).toBeUndefined();
  await run(`setMaxConnections(${remedy(1, /\d+/)})`, 'datanode2');
  await onLeader(`deleteReplicas("${remedy(2, /(?<=about chunk )[\w-]+/)}", "${bad}")`);
  await everywhere(`rm -f ${archive} ${tablet?.path}/padding; ${remedy(-1, /mkdir.*/)}`);
  await vi.waitUntil(() => statusOf('datanode2')?.figures.maxConnections === 512, patience);

  const copyUntil = async (status: string) => {
    await onLeader(`copyReplicas("${good}", "${bad}", ${id})`);
    const count = `exec count(*) from getRecoveryTaskStatus() where Status == "${status}"`;
    await vi.waitUntil(async () => scalar(await onLeader(count)), patience);
  };
  await setConditions({ recoveryError: 'No space left' });
  await copyUntil('Aborted');
  await expectProblems([
    { rule: 'INSPECT-RECOVERY-FAILED', alias: bad, seen: `${chunk?.file}: No space left` },
    { rule: 'INSPECT-SORT-KEYS' },
  ]);
  await setConditions({});
  await copyUntil('Finished');
  await expectProblems([{ rule: 'INSPECT-SORT-KEYS' }]);
  await run('dropTable(database("dfs://ticks"), "t")');
  await expectProblems([]);
  for (const session of held) session.close();
});

test('a node that goes down keeps its problem and hides no other', async () => {
  await everywhere(`mkdir ${SERVER}/plugins/feed && cd ${SERVER}/plugins/feed && touch f.so f.so.compatible &&
printf 'feed,f.so,2.00.11\\nconnect,connect,system,0,0,0\\n' > PluginFeed.txt`);
  await run('loadPlugin("feed"); loadPlugin("mysql")');
  const plugin = { rule: 'INSPECT-PLUGIN-VERSION', alias: 'datanode1', subject: 'feed' };
  const { checks } = await expectProblems([plugin]);
  await run('database("dfs://late", RANGE, date(now()) + [-9, -2])');
  await onLeader('stopDataNode(["datanode1"])');
  await vi.waitUntil(() => statusOf('datanode1')?.health === 'stopped', patience);
  const { problems, unread } = await inspect();
  expect(problems).toMatchObject([
    { rule: 'INSPECT-PARTITIONS-ENDED', severity: 'error' },
    { ...plugin, seenAt: checks[0]?.checkedAt },
  ]);
  expect(unread).toContain('plugins datanode1: The node is not running or does not respond.');
});

test('a standalone server is inspected, with a forecast from its stored metrics', async () => {
  const clusterId = await deployStandalone({ dir: '/opt/dolphindb-solo' });
  await watch(clusterId);
  const { checks } = await expectProblems([]);
  expect(JSON.stringify(checks)).not.toMatch(/leader|controller|agent|replica/i);
  const [alias = ''] = poller.inventory.nodeArgs.keys();
  const free = Number(statusOf(alias)?.figures.diskFreeSpace);
  const rows = Array.from({ length: 6 * 24 }, (_, hours) => ({
    clusterId,
    alias,
    resolutionS: 600,
    at: (Math.floor(Date.now() / 3_600_000) - hours) * 3600,
    figures: { diskFreeSpace: free * (1 + hours / 24 / 15) },
  }));
  await db().$transaction((tx) => insertSamples(tx, rows));
  await expectProblems([{ rule: 'INSPECT-DISK-FILLING', severity: 'warning', alias }]);
});

test('a boot entry counts only if something will run it', async () => {
  const { id } = poller.inventory;
  const start = 'cd /opt/dolphindb-solo/server && sh startSingle.sh';
  onTestFinished(() => everywhere('rm -f /etc/rc.local /etc/cron.d/ddb; systemctl disable cron'));
  const after = async (change: string) => {
    await everywhere(change);
    await checkBoot(id);
    return (await healthOf(id)).entries.filter(({ area }) => area === 'services').map(({ key }) => key);
  };
  expect(await after(`echo '@reboot root ${start}' > /etc/cron.d/ddb`)).toEqual(['SERVICES-NOT-AT-BOOT']);
  expect(await after('systemctl enable cron')).toEqual([]);
  const rcLocal = (lines: string) =>
    `rm -f /etc/cron.d/ddb; printf '#!/bin/sh\n${lines}\n' > /etc/rc.local; chmod +x /etc/rc.local`;
  expect(await after(rcLocal(`exit 0\n${start}`))).toEqual(['SERVICES-BOOT-UNKNOWN']);
  expect(await after(rcLocal(`${start}\nexit 0`))).toEqual([]);
});

test('a risk is accepted only as the user saw it, and until its end', async () => {
  const clusterId = poller.inventory.id;
  const actor = { userName: 'anna' };
  const entry = async (now?: number) =>
    (await healthOf(clusterId, now)).entries.find(({ key }) => key === 'INSPECT-DISK-FILLING');
  const end = Date.now() + 3_600_000;
  const risk = {
    ...(await entry()),
    clusterId,
    reason: 'Disks are ordered',
    endsAt: new Date(end).toISOString(),
  };
  await expect(acceptRisk({ ...risk, subjects: [] }, actor)).rejects.toMatchObject({
    code: 'HEALTH-RISK-CHANGED',
  });
  await acceptRisk(risk, actor);
  expect((await entry()).accepted).toEqual({ by: 'anna', reason: risk.reason, endsAt: end });
  expect((await entry(end)).accepted).toBeUndefined();
  await withdrawRisk(risk, actor);
  expect((await entry()).accepted).toBeUndefined();
});

test('a secret that was added on the host is masked in logs', async () => {
  const { id } = poller.inventory;
  await checkDrift(id);
  await everywhere(
    'f=/opt/dolphindb-solo/server/dolphindb.cfg; [ ! -f $f ] || echo s3SecretAccessKey=Zq9byhand >> $f',
  );
  await checkDrift(id);
  expect((await lineCleaner(id))('denied for Zq9byhand')).toBe('denied for •••');
});
