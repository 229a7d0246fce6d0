import { expect, test } from 'vitest';
import { whenIdle } from './pace';

test('background polls start one after the other, in order, even while Deck is busy', async () => {
  const started: string[] = [];
  const busy = setInterval(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30), 1);
  const poll = async (name: string) => {
    await whenIdle();
    started.push(name);
    setImmediate(() => started.push(`${name} yielded`));
  };
  await Promise.all(['a', 'b'].map(poll)).finally(() => clearInterval(busy));
  expect(started).toEqual(['a', 'a yielded', 'b']);
});
