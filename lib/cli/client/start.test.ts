import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Context } from './context';
import { Output } from './output';
import { resumeRun, startOperation } from './start';

const { isTTY } = process.stderr;
beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  process.stderr.isTTY = isTTY;
});

const commands = {
  start: (context: Context) => startOperation({ clusterId: 'c', name: 'stop', input: {} }, context),
  resume: (context: Context) => resumeRun('r', context),
};

test.each([
  ['start', 4000, true, false, 1],
  ['resume', 4000, true, false, 1],
  ['start', 2000, true, false, 0],
  ['start', 4000, false, false, 0],
  ['start', 4000, true, true, 0],
] as const)(
  '%s with a review of %i ms (terminal: %s, JSON: %s) has %i notes',
  async (name, ms, tty, json, notes) => {
    process.stderr.isTTY = tty;
    const out = new Output(json, 'en');
    const progress = vi.spyOn(out, 'progress').mockImplementation(() => {});
    const query = () => new Promise((_, reject) => setTimeout(reject, ms, new Error('refused')));
    const ended = expect(
      commands[name]({ api: { query }, out, flags: {} } as unknown as Context),
    ).rejects.toThrow('refused');
    await vi.runAllTimersAsync();
    await ended;
    expect(progress.mock.calls.map(([text]) => out.t(text))).toEqual(
      Array(notes).fill('Checking the hosts…'),
    );
  },
);
