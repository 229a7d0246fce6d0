// @needs hosts=0
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { tokensOf } from '@/lib/core/findings/consent';
import { deletePackage } from '@/lib/inventory/packages/packages';
import { begin, review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { createRun } from '@/lib/runs/create';
import { guardCreate } from '@/lib/runs/guards';
import { resumeRun } from '@/lib/runs/resume';
import { planStart } from '@/lib/testing/case';
import { outcome } from '@/lib/testing/outcome';
import { addBackup, addUpgrade, type UpgradeWorld, upgradeWorld } from '@/lib/testing/upgraded';
import { beginAccepting } from '@/lib/testing/world';
import type { RecordUpgradeArgs } from './args';
import { continueUpgrade } from './continue';
import { finalize } from './finalize';
import { getUpgrade, requireNoneOpen, upgradePage } from './queries';
import { noteDataState, recordState } from './record';
import { rollback } from './rollback';

const leader = vi.hoisted(() => ({ says: undefined as unknown }));
// The hosts in this test do not exist.
vi.mock('@/lib/cluster/observe/fresh', () => import('@/lib/testing/unobserved'));
vi.mock('@/lib/runs/preflight', () => ({ preflightPlan: async () => [], preflight: async () => [] }));
vi.mock('@/lib/cluster/records/console-account', () => ({ consoleAccount: async () => ({}) }));
vi.mock('@/lib/protocols/dolphindb/with-leader', () => ({
  async withLeader() {
    if (leader.says) return leader.says;
    throw new Error('nobody leads');
  },
}));

const anna = { userName: 'anna' };
const stored = (versions: number) => ({ databases: [{ database: 'dfs://a', chunks: 1, versions }] });

let world: UpgradeWorld;
let clusterId: string;
let packages: string[];

beforeAll(async () => {
  world = await upgradeWorld();
  ({ clusterId, packages } = world);
});
afterAll(() => world.remove());

const upgraded = (id: string, status: string, done: (stage: string) => boolean) =>
  addUpgrade(world, id, status, done);
const packageNow = async () => (await db().cluster.findUniqueOrThrow({ where: { id: clusterId } })).packageId;
const which = (upgradeId: string) => ({ clusterId, upgradeId });
/** Does what the cluster's newest run does when it finishes. */
async function record(upgradeId: string, state: RecordUpgradeArgs['state']): Promise<void> {
  const run = await db().run.findFirstOrThrow({ where: { clusterId }, orderBy: { createdAt: 'desc' } });
  await recordState(run.id, { upgradeId, state });
  if (run.status === 'queued')
    await db().run.update({ where: { id: run.id }, data: { status: 'succeeded' } });
}
const evidence = async (upgradeId: string) =>
  (await rollback.gatherFacts(await resolveCluster(clusterId), which(upgradeId))).evidence;

describe('an upgrade that has succeeded', () => {
  test('sets the cluster’s new package, blocks other changes until it is finalised, and then cannot be rolled back', async () => {
    await upgraded('u1', 'succeeded', () => true);
    await record('u1', 'verify-needed');
    expect(await packageNow()).toBe(packages[1]);
    const { view } = await getUpgrade(which('u1'));
    expect(view).toMatchObject({ state: 'verify-needed', offers: ['finalize', 'roll-back'] });
    expect(view.hosts.map(({ programs }) => programs)).toEqual(['new', 'new', 'new']);
    await expect(requireNoneOpen(clusterId)).rejects.toMatchObject({ code: 'UPGRADE-OPEN' });
    await expect(deletePackage(packages[0] ?? '', anna)).rejects.toMatchObject({ code: 'PACKAGE-IN-USE' });
    await expect(guardCreate(clusterId, 'setup')).rejects.toMatchObject({ code: 'UPGRADE-OPEN' });
    await expect(guardCreate(clusterId, 'restart')).resolves.toBeUndefined();
    expect(await outcome(beginAccepting(continueUpgrade, which('u1'), anna))).toBe('UPGRADE-STATE');
    expect(await evidence('u1')).toBe('not-replaced');
    await addBackup(world, 'bu1');
    await noteDataState('u1', 'before', stored(1));
    await noteDataState('u1', 'after', stored(3));
    // Clients write as soon as the new version is up, long before `after` is recorded.
    for (const [reports, found] of [
      [stored(1), 'none'],
      [stored(3), 'written'],
      [undefined, 'unknown'],
    ] as const) {
      leader.says = reports;
      expect(await evidence('u1')).toBe(found);
    }
    await beginAccepting(finalize, which('u1'), anna);
    await record('u1', 'finalized');
    await expect(requireNoneOpen(clusterId)).resolves.toBeUndefined();
    await expect(review(finalize, which('u1'))).rejects.toMatchObject({ code: 'FINALIZE-STATE' });
    await expect(review(rollback, which('u1'))).rejects.toMatchObject({ code: 'ROLLBACK-STATE' });
    const audits = await db().auditEntry.findMany({ orderBy: { at: 'asc' } });
    expect(audits.map(({ action }) => action)).toEqual(
      expect.arrayContaining(['upgrade.verified', 'upgrade.finalized']),
    );
  });
});

describe('an upgrade that has failed', () => {
  test('shows the state of each host, and is closed by a completed rollback', async () => {
    const until = new Set(['check', 'distribute', 'compare', 'unpack-new', 'backup', 'replace-programs']);
    await upgraded('u2', 'failed', (stage) => until.has(stage));
    await addBackup(world, 'bu2');
    const { view } = await getUpgrade(which('u2'));
    expect(view).toMatchObject({ state: 'failed', offers: ['retry', 'continue', 'roll-back', 'end'] });
    expect(view.hosts.every(({ programs, backup }) => programs === 'new' && backup)).toBe(true);
    for (const kind of ['start', 'restart', 'rolling-restart', 'setup', 'configure', 'licence'] as const)
      await expect(guardCreate(clusterId, kind), kind).rejects.toMatchObject({
        code: 'UPGRADE-UNFINISHED',
      });
    for (const kind of ['stop', 'upgrade', 'upgrade-rollback', 'verify-backup'] as const)
      await expect(guardCreate(clusterId, kind), kind).resolves.toBeUndefined();
    const refused = createRun({ clusterId, kind: 'start', plan: planStart(world.planned), actor: anna });
    await expect(refused).rejects.toMatchObject({ code: 'UPGRADE-UNFINISHED' });
    expect(await evidence('u2')).toBe('never-started');
    expect((await review(rollback, which('u2'))).stages[0]?.key).toBe('check-rollback');
    const runId = await begin(rollback, which('u2'), { accepted: [] }, anna);
    expect((await getUpgrade(which('u2'))).view.state).toBe('rolling-back');
    const error = { code: 'ROLLBACK-NEW-DATA', text: { en: 'new data', zh: '新数据' } };
    await db().run.update({ where: { id: runId }, data: { status: 'failed', error } });
    // Nothing was changed, so the same actions are offered as before, but a rollback now loses data.
    const after = (await getUpgrade(which('u2'))).view;
    expect(after).toMatchObject({
      state: 'failed',
      offers: ['continue', 'roll-back', 'end'],
      refused: error,
    });
    expect(await evidence('u2')).toBe('written');
    await record('u2', 'rolling-back');
    await db().run.update({ where: { id: runId }, data: { error: { ...error, code: 'ROLLBACK-ANEW' } } });
    expect((await getUpgrade(which('u2'))).view.offers).toEqual(['roll-back', 'end']);
    await db().run.update({ where: { id: runId }, data: { error } });
    expect((await getUpgrade(which('u2'))).view.offers).toEqual(['retry-rollback', 'roll-back', 'end']);
    await record('u2', 'rolled-back');
    expect(await packageNow()).toBe(packages[0]);
    await expect(resumeRun({ runId, actor: anna })).rejects.toMatchObject({ code: 'UPGRADE-OVER' });
    const page = await upgradePage(clusterId);
    expect(page.open).toBeUndefined();
    expect(page.past.map(({ state }) => state).sort()).toEqual(['finalized', 'rolled-back']);
    expect(page.packages.find(({ fits }) => fits)?.label).toBe('2.00.12.1');
  });

  test('keeps the first pre-upgrade data snapshot when a replanned run records another', async () => {
    await noteDataState('u2', 'before', stored(1));
    await noteDataState('u2', 'before', stored(9));
    await noteDataState('u2', 'after', stored(2));
    const row = await db().upgrade.findUniqueOrThrow({ where: { id: 'u2' } });
    expect(row).toMatchObject({ dataBefore: stored(1), dataAfter: stored(2) });
  });
});

describe('a rollback of a rolling upgrade', () => {
  test('requires typing the cluster name to restore metadata from different times, and still checks for new data', async () => {
    const until = new Set(['check', 'distribute', 'compare', 'unpack-new', 'backup', 'replace-programs']);
    await upgraded('u3', 'failed', (stage) => until.has(stage));
    await db().upgrade.update({ where: { id: 'u3' }, data: { method: 'rolling' } });
    const mixing = { ...which('u3'), keepMetadata: false };
    expect(await review(rollback, which('u3'))).not.toHaveProperty('word');
    const { findings, word } = await review(rollback, mixing);
    expect(word).toBe('demo');
    await expect(begin(rollback, mixing, { accepted: tokensOf(findings) }, anna)).rejects.toMatchObject({
      code: 'UPGRADE-CONFIRM',
    });
    const runId = await beginAccepting(rollback, mixing, anna);
    const checks = { runId, stageKey: 'check-rollback' };
    expect(await db().runStep.count({ where: checks })).toBe(3);
  });
});
