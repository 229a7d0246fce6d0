import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { dirForFile } from '@/lib/testing/temp-dir';
import { runDownload } from './child.mjs';

const work = dirForFile('deck-child-');
const { signal } = new AbortController();
afterEach(() => vi.useRealTimers());

test('a download that falls silent is stopped and started again', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] });
  const log = `${work}/silent.log`;
  const hangsOnce = 'if [ -s "$0" ]; then echo done; else echo waiting; exec tail -f /dev/null; fi';
  const ended = runDownload(['sh', '-c', hangsOnce, log], { log, signal });
  await expect.poll(() => readFileSync(log, 'utf8'), { timeout: 30_000 }).toBe('waiting\n');
  vi.advanceTimersByTime(6 * 60_000);
  expect(await ended).toBeUndefined();
  expect(readFileSync(log, 'utf8')).toBe('waiting\nprinted nothing for 5 minutes, trying again\ndone\n');
});

test('a download that keeps failing ends after three attempts', async () => {
  const log = `${work}/failing.log`;
  expect(await runDownload(['sh', '-c', 'echo refused; exit 7'], { log, signal })).toBe('exit 7');
  expect(readFileSync(log, 'utf8').match(/refused/g)).toHaveLength(3);
});
