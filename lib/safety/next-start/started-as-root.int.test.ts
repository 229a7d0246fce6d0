// The hosts differ in their time zones, and an administrator has run a start script from a root shell.
import { afterAll, expect, test } from 'vitest';
import { killEverything } from '@/e2e/support/hosts';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { inspectCluster, storedInspection } from '@/lib/health/inspection/inspect';
import { deploy } from '@/lib/operations/deploy/operation';
import { review } from '@/lib/operations/operation';
import { nodes } from '@/lib/operations/scaling/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { db } from '@/lib/platform/db/client';
import { askNode, createTable, script, untilAnswering } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, deployInput, everywhere } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, giveProgram, storeDraft, withNodesWorld } from '@/lib/testing/world';
import { outlooksOf } from './outlook';
import { withSources } from './outside-run';

withNodesWorld();
afterAll(() =>
  everywhere(`${killEverything}
rm -f /etc/security/limits.d/*deck*; userdel -rf dolphindb; [ ! -L /etc/localtime.kept ] || mv /etc/localtime.kept /etc/localtime`),
);

const [first = '', second = '', third = ''] = addresses;
const NEXT = '2.00.12.1';
let clusterId = '';
const having = (findings, rule) => findings.filter((each) => each.rule === rule);
const found = async (operation, input, rule) =>
  having((await review(operation, operation.input.parse({ clusterId, ...input }))).findings, rule);
const write = () => script('loadTable("dfs://a", "t").append!(table(13..24 as k, 1..12 as v)); 1');
const leader = (source) => askNode(first, 8800, `${source}; 1`);

async function succeeds(operation, input = {}) {
  const { status, error } = await ended(await beginAccepting(operation, { clusterId, ...input }, admin));
  expect(status, JSON.stringify(error)).toBe('succeeded');
}

test('different time zones show before a deployment, before a host joins, and in Health', async () => {
  await onHost(
    1,
    'mv /etc/localtime /etc/localtime.kept; ln -s /usr/share/zoneinfo/Asia/Shanghai /etc/localtime',
  );
  const hosts = deployInput().cluster.spec.hosts.slice(0, 2);
  clusterId = await storeDraft(
    'demo',
    '/opt/dolphindb',
    defaultHaSpec(hosts, { ha: false, computeNodesPerHost: 0 }),
  );
  await giveProgram(clusterId);
  const input = { until: 'start' };
  expect(await found(deploy, input, 'LAUNCH-TIME-ZONE')).toMatchObject([
    { severity: 'warning', seen: `UTC+00:00: ${first}\nUTC+08:00: ${second}` },
  ]);
  await succeeds(deploy, input);
  const joining = {
    hosts: [{ name: 'P3', address: third }],
    add: [
      { alias: 'agent3', role: 'agent', host: third, port: 8801 },
      { alias: 'datanode3', role: 'datanode', host: third, port: 8802 },
    ],
    remove: [],
    start: true,
    restart: 'later',
    note: '',
  };
  const [warning] = await found(nodes, joining, 'LAUNCH-TIME-ZONE');
  expect(warning.seen).toContain(`${third}\nUTC+08:00: agent2, datanode2`);
  await inspectCluster(clusterId);
  const { findings } = (await storedInspection(clusterId)).find(({ id }) => id === 'time-zones');
  expect(findings).toMatchObject([{ seen: expect.stringContaining('UTC+08:00: agent2, datanode2') }]);
});

test('a node that root started can write, so Health reports only its next start', async () => {
  await createTable('dfs://a');
  await leader('stopDataNode(["datanode2"])');
  await until(async () => !(await onHost(1, "pgrep -f '[:]datanode2' || true")), 'the exit of datanode2');
  await onHost(
    1,
    'systemctl stop ddbagent-opt-dolphindb; cd /opt/dolphindb/server/clusterDemo && setsid sh startAgent.sh >/dev/null 2>&1',
  );
  await until(async () => {
    await leader('startDataNode(["datanode2"])').catch(() => undefined);
    return script('1').catch(() => false);
  }, 'datanode2');
  await until(() => write().catch(() => false), 'a write');
  const outlooks = await withSources(await resolveCluster(clusterId), outlooksOf);
  expect(outlooks.flatMap(({ unwritable }) => unwritable)).toEqual([]);
  const { hazards } = outlooks.find(({ node }) => node.alias === 'datanode2');
  expect(hazards).toMatchObject([
    { rule: 'START-ACCESS', message: { en: expect.stringContaining('as root') } },
  ]);
});

test('a restart and an upgrade name the chown to run, and do not ask for a root credential', async () => {
  const chown = {
    alias: 'datanode2',
    accept: 'word',
    seen: expect.stringMatching(/^find -H \/.* -exec chown -h dolphindb \{\} \+$/),
  };
  expect(await found(operate('restart'), {}, 'START-ACCESS')).toContainEqual(expect.objectContaining(chown));
  expect(await found(operate('restart'), { aliases: ['datanode2'] }, 'START-ACCESS')).toEqual([]);
  buildPackage(NEXT);
  const { fileName, sha256 = null } = packageOf(NEXT);
  await db().package.create({
    data: { id: NEXT, version: NEXT, fileName, sha256, source: 'upload', createdBy: 'anna' },
  });
  const { findings } = await review(upgrade, { clusterId, packageId: NEXT, method: 'own' });
  expect(having(findings, 'LAUNCH-USER')).toEqual([]);
  expect(having(findings, 'START-ACCESS')).toContainEqual(expect.objectContaining(chown));
});

test('after a stop, the start names the chown too, and that keeps the table writable', async () => {
  await succeeds(operate('stop'));
  const hazards = await found(operate('start'), {}, 'START-ACCESS');
  expect(hazards.map(({ alias }) => alias)).toContain('datanode2');
  for (const { seen } of hazards) await onHost(1, seen);
  expect(await found(operate('start'), {}, 'START-ACCESS')).toEqual([]);
  await succeeds(operate('start'));
  await untilAnswering();
  expect(await write()).toBe(1);
  expect(await onHost(1, "find /proc/[0-9]*/exe -maxdepth 0 -lname '*/dolphindb' -user root")).toBe('');
});
