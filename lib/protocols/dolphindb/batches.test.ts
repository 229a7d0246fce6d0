import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readEach } from './batches';
import { DdbError } from './errors';
import type { DdbSession } from './session';
import type { DdbValue } from './value';

const HEAVY = { timeoutMs: 600_000 };
const ONE: DdbValue = { form: 'scalar', type: 'INT', value: 1 };
const BOTH = { form: 'vector', items: [1, 1] } as DdbValue;
const BATCH = '((first()), (second()))';
let nodes = 0;

/** A node that answers a batch after a minute. Alone, the first read fails. */
function slowNode(reply: () => DdbValue) {
  const sent: string[] = [];
  const session = {
    site: `127.0.0.1:${++nodes}`,
    open: true,
    renew: async () => Object.assign(session, { open: true }).open,
    async run(script: string): Promise<DdbValue> {
      sent.push(script);
      if (script === 'first()') throw new DdbError('DDB-ERROR', { en: 'damaged', zh: 'damaged' });
      if (script !== BATCH) return ONE;
      await new Promise((resolve) => setTimeout(resolve, 60_000));
      return reply();
    },
  };
  const read = async (options = {}): Promise<string[]> => {
    const results = readEach(session as unknown as DdbSession, ['first()', 'second()'], (each, script) =>
      each.run(script, options).then(
        () => 'read',
        ({ code }: DdbError) => code,
      ),
    );
    await new Promise(setImmediate);
    await vi.runAllTimersAsync();
    return results;
  };
  return { session, sent, read };
}

beforeEach(() => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => vi.useRealTimers());

test('a late batch of heavy reads is awaited', async () => {
  const { sent, read } = slowNode(() => BOTH);
  expect(await read(HEAVY)).toEqual(['read', 'read']);
  expect(sent).toEqual([BATCH]);
});

test('heavy reads are not repeated beside a batch that has timed out', async () => {
  const { session, sent, read } = slowNode(() => {
    session.open = false;
    throw new DdbError('DDB-TIMEOUT', { en: 'late', zh: 'late' });
  });
  expect(await read(HEAVY)).toEqual(['DDB-TIMEOUT', 'DDB-TIMEOUT']);
  expect(sent).toEqual([BATCH]);
});

test('a late batch pauses batches, even if one of its reads fails alone', async () => {
  const { sent, read } = slowNode(() => BOTH);
  for (const _ of [1, 2]) expect(await read()).toEqual(['DDB-ERROR', 'read']);
  expect(sent.filter((script) => script === BATCH)).toHaveLength(1);
});
