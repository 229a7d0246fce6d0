import { setImmediate as settled } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Slots } from './slots';

const { signal } = new AbortController();

test('slots go to callers in order, skip one that has left, and are freed only once', async () => {
  const slots = new Slots(1);
  const release = await slots.acquire(signal);
  const leaving = new AbortController();
  const left = slots.acquire(leaving.signal);
  const served: string[] = [];
  for (const name of ['first', 'second']) void slots.acquire(signal).then(() => served.push(name));
  leaving.abort('cancelled');
  await expect(left).rejects.toBe('cancelled');
  await expect(slots.acquire(leaving.signal)).rejects.toBe('cancelled');
  release();
  release();
  await settled();
  expect(served).toEqual(['first']);
});

test('a cancelled holder keeps its slot until it frees it', async () => {
  const slots = new Slots(1);
  const holder = new AbortController();
  const release = await slots.acquire(holder.signal);
  const next = slots.acquire(signal).then(() => 'served');
  holder.abort();
  expect(await Promise.race([next, settled('waiting')])).toBe('waiting');
  release();
  expect(await next).toBe('served');
});
