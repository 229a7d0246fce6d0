// @needs hosts=0
import { beforeEach, expect, test, vi } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { checkpointMetadata } from './checkpoint';

vi.mock('@/lib/protocols/dolphindb/nodes', () => ({ version: async (server: object) => server }));
withDatabase();

let clusterId: string;
beforeEach(async ({ task }) => {
  clusterId = (await db().cluster.create({ data: { name: task.id, spec: {}, createdBy: 'ada' } })).id;
});

/** Returns whether a run that ends with `status` called the function. */
async function calls({
  isRehearsal = false,
  status = 'succeeded',
  number = '3.00.2',
  call = vi.fn(),
} = {}): Promise<boolean> {
  const { id } = await db().run.create({ data: { clusterId, kind: 'setup', plan: {}, requestedBy: 'ada' } });
  const ctx = { clusterId, runId: id, log: vi.fn() } as unknown as ActionContext;
  await checkpointMetadata(ctx, { number, call } as unknown as DdbSession, isRehearsal);
  await db().run.update({ where: { id }, data: { status } });
  return call.mock.calls[0]?.[0] === 'takeMasterCheckpoint';
}

test('live metadata gets a checkpoint only after a rehearsal with one has succeeded on that version', async () => {
  expect(await calls()).toBe(false);
  expect(await calls({ isRehearsal: true, status: 'failed' })).toBe(true);
  expect(await calls()).toBe(false);
  await calls({ isRehearsal: true });
  expect(await calls()).toBe(true);
  expect(await calls({ number: '3.00.3' })).toBe(false);
});

test.each(['DDB-UNKNOWN-FUNCTION', 'DDB-ERROR'] as const)(
  'a rehearsal continues after %s, and proves nothing',
  async (code) => {
    const call = vi.fn().mockRejectedValue(new DdbError(code, { en: '', zh: '' }));
    expect(await calls({ isRehearsal: true, call })).toBe(true);
    expect(await calls()).toBe(false);
  },
);
