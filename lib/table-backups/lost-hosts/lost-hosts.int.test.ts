import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { freshState } from '@/lib/cluster/observe/fresh';
import { declaredLostOf } from '@/lib/cluster/records/lost-hosts';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { rebuilt } from '@/lib/core/topology/migrations';
import { type Operation, review } from '@/lib/operations/operation';
import { checkReplicas } from '@/lib/operations/replicas/health/check';
import { requireUnseen } from '@/lib/operations/scaling/presence';
import { db } from '@/lib/platform/db/client';
import { type Kind, operations } from '@/lib/registry/kinds';
import type { ActionContext } from '@/lib/runs/action';
import { nextStepOf } from '@/lib/state/next-step';
import type { ClusterState } from '@/lib/state/types';
import { saveTarget } from '@/lib/table-backups/offsite-storage/targets';
import { appendRows, askNode, createTable } from '@/lib/testing/data';
import { fakeS3 } from '@/lib/testing/fake-s3';
import { afterTest, faultInTest } from '@/lib/testing/faults';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, emptyHosts } from '@/lib/testing/sandbox';
import { fault, onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { newPolicy, skipRehearsal } from '@/lib/testing/table-backups';
import { admin, beginAccepting, deployCluster, giveProgram, withNodesWorld } from '@/lib/testing/world';
import { resourcesOf } from '../resources';
import { lapseDeclarations } from './lapse';

const hosts = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));
const [first, second, third] = addresses;
const slowly = { timeout: 90_000, interval: 1000 };
let clusterId: string;

const operationOf = (kind: string) =>
  operations[kind as Kind] as Operation<{ clusterId: string }, unknown, unknown>;
const inputOf = (kind: string, input: object) => operationOf(kind).input.parse({ clusterId, ...input });
const findings = async (kind: string, input: object) =>
  (await review(operationOf(kind), inputOf(kind, input))).findings;
const blockers = async (kind: string, input: object) =>
  (await findings(kind, input)).filter(forbids).map(({ rule }) => rule);
const stateNow = async (): Promise<ClusterState> => freshState(await resolveCluster(clusterId));
const rows = async (port: number, name: string) =>
  Number(await askNode(first, port, `exec count(*) from loadTable("dfs://${name}", "t")`));

async function run(kind: string, input: object): Promise<void> {
  const { error } = await ended(await beginAccepting(operationOf(kind), inputOf(kind, input), admin));
  expect(error).toBeUndefined();
}

/** Runs the advised operations until the advice is something else, and returns their kinds. */
async function followAdvice(read: () => Promise<ClusterState>): Promise<string[]> {
  const kinds: string[] = [];
  while (kinds.length < 6) {
    const state = await read();
    const step = nextStepOf(state, await resourcesOf(state));
    if (step?.kind !== 'operation') break;
    await run(step.operation, { ...step.input, clusterId: step.clusterId ?? clusterId });
    kinds.push(step.operation);
  }
  return kinds;
}

async function backUp(name: string, nodeAlias: string): Promise<string> {
  await createTable(`dfs://${name}`);
  const policyId = await newPolicy(clusterId, {
    name,
    nodeAlias,
    selection: [{ database: `dfs://${name}` }],
  });
  await run('table-backup', { policyId });
  await appendRows(`dfs://${name}`);
  return (await db().restorePoint.findFirstOrThrow({ where: { policyId } })).id;
}

const plain = defaultHaSpec(hosts.slice(0, 2), { ha: false, computeNodesPerHost: 0 });
const oneReplica = {
  ...plain,
  controllerSettings: { ...plain.controllerSettings, dfsReplicationFactor: '1' },
};

withNodesWorld();
beforeAll(async () => {
  clusterId = await deployCluster('small', '/opt/dolphindb', oneReplica);
  await giveProgram(clusterId);
});

test('a host that Deck or a peer sees is not declared lost, recovered or rebuilt', async () => {
  expect(await blockers('declare-lost', { hosts: [first] })).toEqual(['LOST-HOST-RESPONDS']);
  const rule = `ip saddr != { ${addresses}, 127.0.0.1 } meta l4proto tcp reject with tcp reset`;
  const hide = `add table inet hide; add chain inet hide i {type filter hook input priority 0;}; add rule inet hide i ${rule}`;
  await onHost(0, `nft '${hide}'`);
  afterTest(0, 'nft delete table inet hide');
  await expect.poll(async () => (await stateNow()).hosts[0].access, slowly).toBe('unreachable');
  expect.soft(await blockers('declare-lost', { hosts: [first] })).toContain('SETUP-HOST-LIVES');
  expect
    .soft(await blockers('recover-controller', { from: 'metadata', host: third }))
    .toContain('SETUP-HOST-LIVES');
  expect.soft(await blockers('rebuild-host', { host: first })).toContain('SETUP-HOST-LIVES');
  await expect(requireUnseen.apply({ clusterId } as ActionContext, { hosts: [first] })).rejects.toMatchObject(
    { code: 'SETUP-HOST-LIVES' },
  );
});

test('a declaration lapses if the host returns, and a lost last replica comes back from a backup', async () => {
  await backUp('kept', 'datanode1');
  const before = await stateNow();
  await fault(1, 'kill');
  await run('declare-lost', { hosts: [second] });
  await lapseDeclarations(before);
  expect(await declaredLostOf(clusterId)).toEqual([`host-${second}`]);
  await fault(1, 'start');
  await lapseDeclarations(await stateNow());
  expect(await declaredLostOf(clusterId)).toEqual([]);

  await faultInTest(1, 'kill');
  await run('declare-lost', { hosts: [second] });
  const change = rebuilt(oneReplica, second, hosts[2]);
  await expect.poll(() => blockers('setup', change), slowly).toEqual([]);
  expect((await findings('setup', change)).map(({ rule }) => rule)).toContain('SETUP-DATA-LOST');
  await run('setup', change);
  expect(await declaredLostOf(clusterId)).toEqual([]);
  const withReplicas = async (): Promise<ClusterState> => {
    const chunks = (await checkReplicas(clusterId, { full: true })).counts.lost;
    return { ...(await stateNow()), replicas: chunks ? [{ holders: [], chunks }] : [] };
  };
  expect.soft(await followAdvice(withReplicas)).toEqual(['table-restore']);
  expect(await rows(8802, 'kept')).toBe(12);
});

test('after a lost majority, the advice restores the survivor’s and the off-site backups into a new cluster', async () => {
  await emptyHosts();
  await db().cluster.deleteMany();
  const s3 = await fakeS3();
  onTestFinished(() => void s3.close());
  const targetId = await saveTarget({ name: 'vault', location: s3.location, secretKey: 'secret' }, admin);
  clusterId = await deployCluster('old', '/opt/dolphindb', defaultHaSpec(hosts, { computeNodesPerHost: 0 }));
  await backUp('near', 'datanode1');
  await run('offsite-copy', { pointId: await backUp('far', 'datanode2'), targetId });
  await Promise.all([faultInTest(1, 'partition'), faultInTest(2, 'partition')]);
  await expect.poll(async () => (await stateNow()).leader, slowly).toBeFalsy();

  for (const [kind, input] of [
    ['recover-controller', { from: 'tables' }],
    ['setup', { remove: ['agent3', 'datanode3'] }],
  ] as const) {
    expect.soft((await findings(kind, input))[0].remedy?.targets).toContain('operation declare-lost');
  }
  const outlook = await findings('declare-lost', { hosts: [second, third] });
  expect.soft(outlook).toMatchObject([
    {
      rule: 'LOST-NEXT-NEW-CLUSTER',
      seen: expect.stringContaining(`${first}:/opt/dolphindb/server/clusterDemo/data`),
    },
    { rule: 'LOST-SINCE-BACKUP', seen: expect.stringMatching(/far\/t: .*\n.*near\/t: /) },
    { rule: 'LOST-CONFIRM' },
  ]);
  await run('declare-lost', { hosts: [second, third] });
  const state = await stateNow();
  expect.soft(nextStepOf(state, await resourcesOf(state))).toMatchObject({ task: 'deploy-cluster' });
  const chunks = () =>
    onHost(0, 'find /opt/dolphindb/server -path "*/CHUNKS/*" -type f | sort | xargs cksum');
  const kept = await chunks();

  const newId = await deployStandalone({ name: 'new', dir: '/opt/dolphindb_new' });
  await skipRehearsal(newId);
  expect(await followAdvice(async () => state)).toEqual(['offsite-fetch', 'table-restore', 'table-restore']);
  expect([await rows(8848, 'near'), await rows(8848, 'far')]).toEqual([12, 12]);
  expect((await resourcesOf(state)).restorePoint?.restoredInto).toEqual({ clusterId: newId, name: 'new' });
  expect(await chunks()).toBe(kept);
});
