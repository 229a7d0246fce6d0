import { expect, test } from 'vitest';
import { gate } from '@/lib/testing/runs/plans';
import { turns } from './keyed-mutex';

test('tasks with the same key run in request order, even when the first one is slow', async () => {
  const inTurn = turns();
  const { open, opened } = gate();
  const done: string[] = [];
  const first = inTurn('a', async () => {
    await opened;
    done.push('first');
  });
  const second = inTurn('a', async () => void done.push('second'));
  await inTurn('b', async () => void done.push('other key'));
  open();
  await Promise.all([first, second]);
  expect(done).toEqual(['other key', 'first', 'second']);
});

test('a failed task rejects only its own caller and does not block the next task', async () => {
  const inTurn = turns();
  const failing = inTurn('a', () => Promise.reject(new Error('no')));
  const next = inTurn('a', async () => 'done');
  await expect(failing).rejects.toThrow('no');
  await expect(next).resolves.toBe('done');
});
