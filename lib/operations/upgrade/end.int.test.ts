// @needs hosts=0
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { tokensOf } from '@/lib/core/findings/consent';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { begin, review } from '@/lib/operations/operation';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { createRun } from '@/lib/runs/create';
import { guardCreate } from '@/lib/runs/guards';
import { getRunPlan } from '@/lib/runs/queries';
import { resumeRun } from '@/lib/runs/resume';
import { planStart } from '@/lib/testing/case';
import { outcome } from '@/lib/testing/outcome';
import { addBackup, addresses, addUpgrade, type UpgradeWorld, upgradeWorld } from '@/lib/testing/upgraded';
import { beginAccepting } from '@/lib/testing/world';
import { RecordUpgradeArgs } from './args';
import type { InstallationFacts } from './checks/facts';
import { continueUpgrade } from './continue';
import { end } from './end';
import { requireNoneOpen, upgradePage } from './queries';
import { recordState } from './record';

const hosts = vi.hoisted(() => ({
  has: new Map<string, string | undefined>(),
  replacing: '',
  /** Hosts whose binaries differ from their marker. */
  putBack: [] as string[],
  leader: null as string | null,
  meanwhile: async () => {},
}));
const old = '2.00.11.3';
const newer = '2.00.12.1';

const factsOf = (host: string, dir: string): InstallationFacts => {
  const version = hosts.has.get(host);
  const base = { host, dir, missingTools: [], replacing: hosts.replacing === host };
  if (!version) return { ...base, error: { code: 'SSH-TIMEOUT', text: { en: 'no answer', zh: '无应答' } } };
  const recorded = { clusterId: 'c', version, variant: '', binarySha256: version };
  return { ...base, recorded, binarySha256: hosts.putBack.includes(host) ? old : version };
};
// The hosts in this test do not exist.
vi.mock('@/lib/cluster/plugins/inventory', () => ({ clusterPlugins: async () => ({ nodes: [] }) }));
vi.mock('@/lib/cluster/observe/fresh', () => import('@/lib/testing/unobserved'));
vi.mock('@/lib/runs/preflight', () => ({ preflightPlan: async () => [], preflight: async () => [] }));
vi.mock('./checks/gather-hosts', () => ({
  async gatherInstallations(all: { address: string; dir: string }[]) {
    await hosts.meanwhile();
    return all.map(({ address, dir }) => factsOf(address, dir));
  },
}));
vi.mock('./checks/gather-cluster', () => ({
  gatherCluster: async () => ({ nodes: [], leader: hosts.leader }),
}));

const anna = { userName: 'anna' };
const operator = { ...anna, role: 'operator' } as const;
const administrator = { ...anna, role: 'administrator' } as const;
const prepared = (stage: string) => ['check', 'distribute', 'unpack-new'].includes(stage);
const untilReplaced = (stage: string) =>
  prepared(stage) || ['note-before', 'hold', 'still', 'backup', 'replace-programs'].includes(stage);

let world: UpgradeWorld;
let id: string;
let made = 0;
const which = () => ({ clusterId: world.clusterId, upgradeId: id });
const cluster = () => db().cluster.findUniqueOrThrow({ where: { id: world.clusterId } });

async function failed(done: (stage: string) => boolean): Promise<void> {
  id = `u${++made}`;
  await addUpgrade(world, id, 'failed', done);
}

/** Closes the upgrade without rollback and applies what its run records. Returns the keys of the run's other steps. */
async function endIt(actor: Actor): Promise<string[]> {
  const runId = await beginAccepting(end, which(), actor);
  const [record, ...others] = (await getRunPlan(runId)).stages.flatMap(({ steps }) => steps);
  await recordState(runId, RecordUpgradeArgs.parse(record?.args));
  await db().run.update({ where: { id: runId }, data: { status: 'succeeded' } });
  return others.map(({ key }) => key);
}
const programs = async () => (await review(end, which())).shown?.map((host) => host.programs);

beforeAll(async () => {
  world = await upgradeWorld();
});
beforeEach(() => {
  hosts.has = new Map(addresses.map((address) => [address, old]));
  hosts.leader = null;
  hosts.replacing = '';
  hosts.putBack = [];
  hosts.meanwhile = async () => {};
});
afterEach(() => db().upgrade.updateMany({ data: { state: 'ended' } }));
afterAll(() => world.remove());

describe('an upgrade that has stopped nothing yet', () => {
  test('can be closed by an operator without typed confirmation, even with a host down, which unblocks the cluster', async () => {
    await failed(prepared);
    hosts.has.delete(addresses[2] as string);
    expect((await upgradePage(world.clusterId)).open).toMatchObject({ untouched: true });
    expect(await review(end, which())).not.toHaveProperty('word');
    expect(await programs()).toEqual([]);
    expect(await endIt(operator)).toEqual([]);
    await expect(requireNoneOpen(world.clusterId)).resolves.toBeUndefined();
    await expect(guardCreate(world.clusterId, 'setup')).resolves.toBeUndefined();
    expect((await cluster()).packageId).toBe(world.packages[0]);
    const { runId } = await db().upgrade.findUniqueOrThrow({ where: { id } });
    await expect(resumeRun({ runId, actor: anna })).rejects.toMatchObject({ code: 'UPGRADE-OVER' });
    await expect(endIt(operator)).rejects.toMatchObject({ code: 'UPGRADE-END-STATE' });
  });

  test('lets a crashed node be started, unlike one that has begun to stop nodes', async () => {
    const held = async () => (await recordedState(world.clusterId)).unfinished.flatMap(({ holds }) => holds);
    await failed(prepared);
    expect(await held()).toEqual([]);
    await db().upgrade.updateMany({ data: { state: 'ended' } });
    await failed(untilReplaced);
    expect(await held()).not.toEqual([]);
  });

  test('cannot be closed while its run is active', async () => {
    await failed(prepared);
    const { runId } = await db().upgrade.findUniqueOrThrow({ where: { id } });
    await db().run.update({ where: { id: runId }, data: { status: 'running' } });
    await expect(endIt(administrator)).rejects.toMatchObject({ code: 'UPGRADE-END-STATE' });
    await db().run.update({ where: { id: runId }, data: { status: 'failed' } });
  });
});

describe('an upgrade that has changed hosts, one of which is permanently lost', () => {
  const lost = addresses[2] as string;

  test('can be closed only by an administrator who types the cluster name, and releases services on reachable hosts', async () => {
    await failed(untilReplaced);
    for (const address of addresses) hosts.has.set(address, newer);
    hosts.has.delete(lost);
    expect((await upgradePage(world.clusterId)).open).toMatchObject({ untouched: false });
    const { findings, word } = await review(end, which());
    expect(word).toBe('demo');
    expect(findings).toContainEqual(
      expect.objectContaining({ host: lost, seen: '/opt/dolphindb/.deck/hold' }),
    );
    expect(await programs()).toEqual(['new', 'new', 'unknown']);
    await expect(endIt(operator)).rejects.toMatchObject({ code: 'AUTH-FORBIDDEN' });
    const accepted = tokensOf(findings);
    expect(await outcome(begin(end, which(), { accepted }, administrator))).toBe('UPGRADE-CONFIRM');
    await expect(requireNoneOpen(world.clusterId)).rejects.toMatchObject({ code: 'UPGRADE-OPEN' });
    expect(await endIt(administrator)).toEqual(
      addresses.slice(0, 2).map((address) => `release-services@${address}`),
    );
    expect((await cluster()).packageId).toBe(world.packages[1]);
    for (const kind of ['start', 'setup', 'configure'] as const)
      await expect(guardCreate(world.clusterId, kind), kind).resolves.toBeUndefined();
    const page = await upgradePage(world.clusterId);
    expect(page.open).toBeUndefined();
    expect(page.past[0]).toMatchObject({ state: 'ended', endedBy: 'anna' });
    const [audit] = await db().auditEntry.findMany({
      where: { action: 'upgrade.end' },
      orderBy: { at: 'desc' },
    });
    expect(JSON.stringify(audit?.details)).toContain(`${addresses[0]}:/opt/dolphindb: ${newer} (new)`);
    await db().cluster.update({ where: { id: world.clusterId }, data: { packageId: world.packages[0] } });
  });

  test('cannot be closed if its run resumes while the hosts are being inspected', async () => {
    await failed(untilReplaced);
    const { runId } = await db().upgrade.findUniqueOrThrow({ where: { id } });
    const set = async (status: string) => {
      await db().run.update({ where: { id: runId }, data: { status } });
    };
    const { findings, word } = await review(end, which());
    hosts.meanwhile = () => set('running');
    const consent = { accepted: tokensOf(findings), word };
    await expect(begin(end, which(), consent, administrator)).rejects.toMatchObject({ code: 'RUN-ACTIVE' });
    await set('failed');
  });

  test('keeps the cluster’s recorded version on closing if the reachable hosts have different binaries', async () => {
    await failed(untilReplaced);
    hosts.has = new Map([
      [addresses[0] as string, newer],
      [addresses[1] as string, old],
    ]);
    hosts.replacing = addresses[1] as string;
    expect(await programs()).toEqual(['new', 'mixed', 'unknown']);
    await endIt(administrator);
    expect((await cluster()).packageId).toBe(world.packages[0]);
  });

  test('keeps the cluster’s recorded version on closing if a rollback restored the binaries but not the markers', async () => {
    await failed(untilReplaced);
    hosts.has = new Map(addresses.map((address) => [address, newer]));
    hosts.putBack = addresses;
    expect(new Set(await programs())).toEqual(new Set(['mixed']));
    await endIt(administrator);
    expect((await cluster()).packageId).toBe(world.packages[0]);
  });

  test('cannot be replanned while a host is unreachable', async () => {
    await failed(untilReplaced);
    hosts.has.delete(lost);
    await expect(beginAccepting(continueUpgrade, which(), anna)).rejects.toMatchObject({
      code: 'UPGRADE-HOST-AWAY',
      detail: { seen: expect.stringContaining(lost) },
    });
    expect((await db().upgrade.findUniqueOrThrow({ where: { id } })).backupId).toBe(`b${id}`);
  });

  test('blocks removing the cluster from Deck, so that the upgrade record is kept', async () => {
    await failed(untilReplaced);
    expect(await outcome(deleteCluster({ id: world.clusterId, typed: 'demo' }, anna))).toBe('UPGRADE-OPEN');
    expect(await db().upgrade.count({ where: { id } })).toBe(1);
  });
});

describe('replanning the remaining steps of an upgrade', () => {
  const keys = async () => (await review(continueUpgrade, which())).stages.map(({ key }) => key);
  const stops = async () => (await keys()).includes('hold');

  test('stops nothing if every host has the new binaries and the cluster is working', async () => {
    await failed(untilReplaced);
    await addBackup(world, `b${id}`);
    for (const address of addresses) hosts.has.set(address, newer);
    expect(await stops()).toBe(true);
    hosts.leader = 'controller1';
    expect(await stops()).toBe(false);
    expect(await review(continueUpgrade, which())).not.toHaveProperty('word');
    expect((await keys()).slice(0, 3)).toEqual(['check', 'release', 'controllers']);
    expect(await keys()).toContain('verify');
    expect((await keys()).at(-1)).toBe('record-upgrade');
    hosts.has.set(addresses[0] as string, old);
    expect(await stops()).toBe(true);
  });

  test('stops the cluster if the backup is not yet recorded, and requires typing the cluster name', async () => {
    await failed(untilReplaced);
    for (const address of addresses) hosts.has.set(address, newer);
    hosts.leader = 'controller1';
    expect(await stops()).toBe(true);
    const { findings, word } = await review(continueUpgrade, which());
    expect(word).toBe('demo');
    for (const typed of [undefined, 'dem'])
      await expect(
        begin(continueUpgrade, which(), { accepted: tokensOf(findings), word: typed }, anna),
      ).rejects.toMatchObject({ code: 'UPGRADE-CONFIRM' });
    const runId = await beginAccepting(continueUpgrade, which(), anna);
    expect((await db().upgrade.findUniqueOrThrow({ where: { id } })).runId).toBe(runId);
    await db().run.update({ where: { id: runId }, data: { status: 'failed' } });
  });
});

describe('during an unfinished upgrade', () => {
  test('the licence can be replaced only if the plan starts no node', async () => {
    await failed(untilReplaced);
    const start = planStart(world.planned);
    const title = { en: '', zh: '' };
    const step = { key: 's', title, action: 'replace-licence', args: {}, timeoutMs: 1 };
    const files = { key: 'replace-licence', title, parallelism: 1, steps: [step] };
    const plan = (...more: typeof start.stages) => ({ ...start, kind: 'licence', stages: [files, ...more] });
    const { clusterId } = world;
    await expect(guardCreate(clusterId, 'licence', plan())).resolves.toBeUndefined();
    for (const key of ['controllers', 'agents', 'nodes'])
      await expect(
        guardCreate(clusterId, 'licence', plan(...start.stages.filter((stage) => stage.key === key))),
        key,
      ).rejects.toMatchObject({ code: 'UPGRADE-UNFINISHED' });
    await expect(createRun({ clusterId, kind: 'licence', plan: start, actor: anna })).rejects.toMatchObject({
      code: 'UPGRADE-UNFINISHED',
    });
  });
});
