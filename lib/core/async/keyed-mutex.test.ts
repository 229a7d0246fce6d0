import { expect, test } from 'vitest';
import { gate } from '@/lib/testing/runs/plans';
import { keyedMutex } from './keyed-mutex';

test('tasks with the same key run in request order, even when the first one is slow', async () => {
  const withLock = keyedMutex();
  const { open, opened } = gate();
  const done: string[] = [];
  const first = withLock('a', async () => {
    await opened;
    done.push('first');
  });
  const second = withLock('a', async () => void done.push('second'));
  await withLock('b', async () => void done.push('other key'));
  open();
  await Promise.all([first, second]);
  expect(done).toEqual(['other key', 'first', 'second']);
});

test('a failed task rejects only its own caller and does not block the next task', async () => {
  const withLock = keyedMutex();
  const failing = withLock('a', () => Promise.reject(new Error('no')));
  const next = withLock('a', async () => 'done');
  await expect(failing).rejects.toThrow('no');
  await expect(next).resolves.toBe('done');
});
