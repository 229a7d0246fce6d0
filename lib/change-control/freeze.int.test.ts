// @needs hosts=0
import { expect, test, vi } from 'vitest';
import { changeLock } from '@/lib/core/access/change-lock';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { db } from '@/lib/platform/db/client';
import { createRun } from '@/lib/runs/create';
import { resumeRun } from '@/lib/runs/resume';
import { monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { ended, planOf } from '@/lib/testing/runs/plans';
import { deleteAccount } from '@/lib/workspace/accounts/accounts';
import { unlockDirectChanges } from './direct-changes';
import { processRequests } from './scheduler';
import { resumeOperation, reviewOperation, startFromPage } from './start';

const { scene, restart, request, setRules, stateOf, runs, audit } = withStubbedRestart();
const intent = () => ({ kind: 'restart' as const, input: { clusterId: scene.clusterId } });
const lastRun = async () => ended((await runs()).at(-1)?.id ?? '');

test('a freeze blocks users, administrators and Deck’s own jobs until it ends', async () => {
  await setRules(tradingHours);
  expect(await outcome(restart(scene.olga))).toBe('CHANGE-FROZEN');
  expect(await outcome(restart(scene.ada))).toBe('CHANGE-FROZEN');
  const run = {
    clusterId: scene.clusterId,
    kind: 'backup' as const,
    plan: planOf({ steps: [{ key: 'x' }] }),
  };
  expect(await outcome(createRun({ ...run, actor: { userName: 'schedule' } }))).toBe('CHANGE-FROZEN');
  expect(await startFromPage(intent(), { ask: true }, scene.olga)).toMatchObject({ state: 'held' });
  expect(await runs()).toEqual([]);
  expect(await audit()).toContain('olga run.create refused');
  vi.setSystemTime(monday('15:00'));
  await restart(scene.olga);
  expect((await lastRun()).status).toBe('succeeded');
});

test('only an administrator can override a freeze, and the reason is audited and announced', async () => {
  await setRules(tradingHours);
  await db().alertChannel.create({ data: { name: 'desk', kind: 'webhook', config: {} } });
  expect(await outcome(restart(scene.olga, { overrideReason: 'please' }))).toBe('CHANGE-OVERRIDE-FORBIDDEN');
  expect(await outcome(restart(scene.ada, { overrideReason: '  ' }))).toBe('CHANGE-FROZEN');
  await restart(scene.ada, { overrideReason: 'Memory leak' });
  expect((await lastRun()).status).toBe('succeeded');
  expect(await db().auditEntry.findMany({ where: { action: 'change.override' } })).toMatchObject([
    { userName: 'ada', details: { reason: 'Memory leak' } },
  ]);
  expect(await db().announcement.findMany()).toMatchObject([
    { content: { event: 'change.override', message: { en: 'User: ada\nReason: Memory leak' } } },
  ]);
});

test('the review warns if the run would overlap an upcoming freeze', async () => {
  await setRules(tradingHours);
  const rules = async (startAt?: string) =>
    (await reviewOperation({ ...intent(), startAt }, scene.olga)).findings.map(({ rule }) => rule);
  expect(await rules()).toEqual(['CHANGE-FROZEN']);
  expect(await rules(monday('08:59:30', 1))).toEqual(['CHANGE-FREEZE-AHEAD']);
  expect(await rules(monday('08:00', 1))).toEqual([]);
  const took = { status: 'succeeded', startedAt: monday('01:00'), endedAt: monday('02:30') };
  await db().run.create({
    data: { clusterId: scene.clusterId, kind: 'restart', plan: {}, requestedBy: 'olga', ...took },
  });
  expect(await rules(monday('08:00', 1))).toEqual(['CHANGE-FREEZE-AHEAD']);
});

test('a run that failed before a freeze can be resumed during it only with an override', async () => {
  scene.world.behaviours.set('two', () => Promise.reject(new Error('disk full')));
  await restart(scene.olga);
  const { id: runId } = await lastRun();
  scene.world.behaviours.clear();
  await setRules(tradingHours);
  expect(await outcome(resumeOperation({ runId }, scene.olga))).toBe('CHANGE-FROZEN');
  expect(await outcome(resumeRun({ runId, actor: scene.olga }))).toBe('CHANGE-FROZEN');
  expect((await lastRun()).status).toBe('failed');
  await resumeOperation({ runId, overrideReason: 'Half done' }, scene.ada);
  expect((await lastRun()).status).toBe('succeeded');
});

test('an override covers resuming its run during that freeze, unless the run was cancelled', async () => {
  const { olga, ada, world } = scene;
  await setRules(tradingHours);
  world.behaviours.set('two', () => Promise.reject(new Error('disk full')));
  await restart(ada, { overrideReason: 'Memory leak' });
  const { id: runId } = await lastRun();
  expect(await startFromPage({ kind: 'resume', input: { runId } }, { ask: true }, olga)).toMatchObject({
    state: 'started',
  });
  await lastRun();
  await db().run.update({ where: { id: runId }, data: { status: 'cancelled' } });
  expect(await outcome(resumeRun({ runId, actor: olga }))).toBe('CHANGE-FROZEN');
  await db().run.update({ where: { id: runId }, data: { status: 'failed' } });
  expect(await outcome(resumeOperation({ runId, startAt: monday('09:30', 1) }, olga))).toBe('CHANGE-FROZEN');
  vi.setSystemTime(monday('09:30', 1));
  expect(await outcome(resumeRun({ runId, actor: olga }))).toBe('CHANGE-FROZEN');
});

test('a scheduled run is checked against the freezes when it is scheduled and when it starts', async () => {
  await setRules(tradingHours);
  expect(await outcome(restart(scene.olga, { startAt: monday('14:00') }))).toBe('CHANGE-FROZEN');
  expect(await outcome(restart(scene.olga, { startAt: monday('08:00') }))).toBe('CHANGE-START-TIME');
  expect(await outcome(restart(scene.olga, { startAt: monday('20:00', 31) }))).toBe('CHANGE-START-TIME');
  const which = await request(scene.olga, { startAt: monday('16:00') });
  await setRules({ windows: [{ days: [1], from: '09:00', to: '17:00' }] });
  vi.setSystemTime(monday('16:00'));
  await processRequests();
  expect(await stateOf(which)).toBe('blocked CHANGE-FROZEN');
  expect(await runs()).toEqual([]);
});

test('changes outside runs are locked during a freeze, unless an administrator unlocks them for an hour', async () => {
  const { clusterId, olga, ada } = scene;
  const direct = () => outcome(changeLock()?.beforeChange(clusterId) ?? Promise.resolve());
  await setRules(tradingHours);
  expect(await outcome(deleteAccount({ clusterId, name: 'eve' }, ada))).toBe('CHANGE-LOCKED');
  await unlockDirectChanges({ clusterId, reason: 'A trader has left' }, ada);
  expect(await direct()).toBe('done');
  expect(await outcome(deleteCluster({ id: clusterId }, olga))).toBe('CHANGE-CONTROLLED');
  vi.setSystemTime(monday('11:01'));
  expect(await direct()).toBe('CHANGE-LOCKED');
  vi.setSystemTime(monday('15:00'));
  expect(await direct()).toBe('done');
  await setRules({ approval: true, lockDirect: false });
  expect(await direct()).toBe('done');
  await setRules({ approval: true });
  expect(await direct()).toBe('CHANGE-LOCKED');
  expect(await audit()).toEqual(expect.arrayContaining(['ada change.rules ok', 'ada change.unlock ok']));
});

test('a blocked change of a host names the frozen cluster to those who may see it', async () => {
  await db().changePolicy.deleteMany({ where: { clusterId: { not: scene.clusterId } } });
  await setRules(tradingHours);
  const { id, name } = await db().cluster.findUniqueOrThrow({ where: { id: scene.clusterId } });
  const refusal = (visible: string) =>
    changeLock()
      ?.beforeHostChange(undefined, { clusters: { [visible]: 'viewer' } })
      .catch(({ text }) => text.en);
  expect(await refusal(id)).toContain(`a host of the cluster ${name}`);
  expect(await refusal('other')).toContain('a host of another cluster');
});
