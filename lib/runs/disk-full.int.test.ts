import { afterAll, beforeAll, expect, test } from 'vitest';
import { publicError } from '@/lib/core/http/http';
import { db } from '@/lib/platform/db/client';
import { startRun } from '@/lib/testing/runs/engine';
import { ended, FakeWorld, fakeDeps, gate, planOf, states } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { startEngine } from './boot';
import { stopEngine } from './shutdown';

const world = new FakeWorld();

// The test fills the disk with an SQLite pragma.
withDatabase({ sqliteOnly: true });
beforeAll(async () => {
  world.register();
  await startEngine(fakeDeps);
});
afterAll(() => stopEngine());

const put = (key: string) => db().setting.create({ data: { key, value: 'x'.repeat(3000) } });

/** Makes SQLite reject writes as it does on a full disk. Returns the error that a write gets. */
async function fillDisk(): Promise<unknown> {
  const pages = await db().$queryRaw<{ page_count: bigint }[]>`PRAGMA page_count`;
  await db().$queryRawUnsafe(`PRAGMA max_page_count = ${pages[0]?.page_count}`);
  for (let n = 0; ; n++) {
    const error = await put(`filler ${n}`).then(
      () => undefined,
      (reason: unknown) => reason,
    );
    if (error) return error;
  }
}
const makeRoom = () => db().$queryRaw`PRAGMA max_page_count = 1000000`;

test('a full disk rejects changes, and a run waits until there is free space', async () => {
  const full = gate();
  let met: unknown;
  world.behaviours.set('a', async ({ log }) => {
    met = await fillDisk();
    for (let n = 0; n < 100; n++) log(`line ${n} ${'y'.repeat(1000)}`, 'out');
    full.open();
  });
  const plan = planOf({ steps: [{ key: 'a' }, { key: 'b' }] });
  const runId = await startRun(plan);
  await full.opened;
  expect(publicError(met)).toMatchObject({ code: 'DECK-DISK-FULL', remedy: expect.anything() });
  const transaction = db().$transaction(async (tx) => {
    await tx.setting.create({ data: { key: 'more', value: 'x'.repeat(9000) } });
  });
  expect(publicError(await transaction.catch((error) => error)).code).toBe('DECK-DISK-FULL');
  await makeRoom();
  const view = await ended(runId);
  expect([view.status, states(view)]).toEqual(['succeeded', { a: 'succeeded', b: 'succeeded' }]);
  expect(await db().runLog.count({ where: { runId, text: { startsWith: 'line ' } } })).toBe(100);
});
