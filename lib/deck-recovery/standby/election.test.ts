import { expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { becomeActive } from './election';
import { LEASE_MS } from './timing';

const BACK_AT = 60_000;
const world = vi.hoisted(() => ({ now: 0, heldUntil: 0, hasOutage: false }));

vi.mock('node:timers/promises', () => ({ setTimeout: async (ms: number) => (world.now += ms) }));
vi.mock('./self-fence', () => ({ elapsedMs: () => world.now }));
vi.mock('./database-outage', () => ({ noteDatabaseDown: () => (world.hasOutage = true) }));
vi.mock('./outage-record', () => ({
  openOutage: () => world.hasOutage,
  recordOutage: () => (world.hasOutage = false),
}));
vi.mock('@/lib/platform/db/postgresql/lease-store', () => ({
  LeaseStore: class {
    async read() {
      if (world.now < BACK_AT - 4000)
        throw new AppError('TEST-HUNG', { en: 'Hung.', zh: '无响应。', cause: 1 });
      // The last query hangs until the database is back.
      world.now = Math.max(world.now, BACK_AT);
      return { holder: { name: 'other', url: '' }, isHeld: world.now < world.heldUntil };
    }
    acquire = () => Promise.reject(new Error('taking over'));
  },
}));

test.each([
  ['keeps an outage after which only a stale renewal held the lease', LEASE_MS, true],
  ['forgets an outage that the active Deck has survived', 3 * LEASE_MS, false],
])('a standby %s', async (_name, heldMs, hasOutage) => {
  Object.assign(world, { now: 0, heldUntil: BACK_AT + heldMs });
  await expect(becomeActive()).rejects.toThrow('taking over');
  expect(world.hasOutage).toBe(hasOutage);
});
