// @needs hosts=0
import { beforeEach, expect, test, vi } from 'vitest';
import { requestHold } from '@/lib/change-control/hold';
import { resumeHeldRuns } from '@/lib/change-control/resume-held';
import * as start from '@/lib/change-control/start';
import { migrateStored } from '@/lib/data-migrations/migrate';
import { db } from '@/lib/platform/db/client';
import { HOLD_SETTING, restoreHold } from '@/lib/platform/settings/restore-hold';
import { cancelRun } from '@/lib/runs/cancel';
import { resumeRun } from '@/lib/runs/resume';
import { requestTo } from '@/lib/testing/released-access';
import { admin, confirm, items, withRestorableDeck } from '@/lib/testing/restorable-deck';
import { FakeWorld, planOf } from '@/lib/testing/runs/plans';

const { deck, backUp, restore } = withRestorableDeck();
const OTHERS = ['user', 'token', 'request', 'retention', 'drill', 'clean-up', 'deck-backups'] as const;
const id = 'held-run';
const row = () => db().run.findUniqueOrThrow({ where: { id } });
const heldRuns = async () => (await items()).filter(({ kind }) => kind === 'resume');

beforeEach(async () => {
  await db().changePolicy.deleteMany();
  const text = { en: 'Rolling restart of lab', zh: '滚动重启 lab' };
  await db().run.create({
    data: {
      id,
      clusterId: (await requestTo('stop')).clusterId,
      kind: 'rolling-restart',
      status: 'paused',
      plan: { ...planOf({ steps: [{ key: 'one' }] }), kind: 'rolling-restart', title: text },
      error: { code: 'RUN-HELD-BY-FREEZE', text },
      requestedBy: 'admin',
      requestedById: (await admin()).userId,
      createdAt: new Date(),
      endedAt: new Date(),
    },
  });
});

/** Returns whether Deck now resumes the run by itself. */
async function resumes(): Promise<boolean> {
  const resume = vi.spyOn(start, 'resumeOperation').mockResolvedValue({ state: 'started', runId: id });
  await resumeHeldRuns();
  const { length } = resume.mock.calls;
  resume.mockRestore();
  return length > 0;
}

test.each(['this version', 'an older version'])(
  'a run restored by %s waits for its own confirmation',
  async (by) => {
    // The restore makes the data migrations run again.
    await migrateStored();
    expect(await resumes()).toBe(true);
    expect(await restore(await backUp(), `${deck.work}/new`)).toMatch(
      /confirmed:\n {2}- “Rolling restart of lab”/,
    );
    if (by === 'an older version') {
      const { holdsRuns: _, held, ...hold } = await restoreHold();
      const value = { ...hold, held: held.filter((key) => !key.startsWith('resume:')) };
      await db().setting.update({ where: { key: HOLD_SETTING }, data: { value } });
    }
    await migrateStored();
    await confirm(...OTHERS);
    expect(await resumes()).toBe(false);
    expect(await items()).toMatchObject([{ id, title: { en: 'Unfinished run “Rolling restart of lab”' } }]);
    await confirm('resume');
    expect(await resumes()).toBe(true);
  },
);

test.each(['queued', 'running'])('a %s run is named too', async (status) => {
  await db().run.update({ where: { id }, data: { status } });
  expect(await restore(await backUp())).toContain('“Rolling restart of lab”');
  expect(await heldRuns()).toHaveLength(1);
});

test('a confirmed request to resume a run still waits for that run', async () => {
  const request = await requestTo('stop');
  const data = { operation: 'resume', reviewed: { parameters: [['runId', id]] } };
  await db().changeRequest.update({ where: { id: request.id }, data });
  await restore(await backUp());
  await confirm(...OTHERS);
  expect((await requestHold(request))?.en).toContain('confirms the run');
  await confirm('resume');
  expect(await requestHold(request)).toBeUndefined();
});

test('a user who resumes a run confirms it', async () => {
  await restore(await backUp());
  new FakeWorld().register();
  await resumeRun({ runId: id, actor: await admin() });
  expect(await heldRuns()).toEqual([]);
});

test('a cancellation is carried over, also by way of a backup that lacks the run', async () => {
  const file = await backUp();
  await cancelRun({ runId: id, actor: await admin() });
  expect(await restore(file)).toMatch(/The run “Rolling restart of lab” .* stays cancelled/);
  expect(await row()).toMatchObject({ status: 'cancelled', cancelRequestedBy: 'admin' });
  await confirm();
  expect(await resumes()).toBe(false);
  await restore(`${deck.template}/f2b796d.zip`);
  await restore(file);
  expect((await row()).status).toBe('cancelled');
});

test.each([
  ['succeeded', 2, 'cancelled'],
  ['failed', 2, 'cancelled'],
  ['failed', 0, 'paused'],
  ['paused', 2, 'paused'],
])(
  'a run that has %s in attempt %i of the replaced database comes back %s',
  async (status, attempt, result) => {
    const file = await backUp();
    await db().run.update({ where: { id }, data: { status, attempt } });
    await restore(file);
    expect((await row()).status).toBe(result);
    expect(await heldRuns()).toHaveLength(result === 'paused' ? 1 : 0);
  },
);
