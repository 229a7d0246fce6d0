import { EventEmitter, once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { poll } from '@/lib/cluster/installations/wait';
import { presuming } from '@/lib/cluster/observe/presume';
import { afresh, askingOnce } from '@/lib/core/async/answers';
import { progressReporter } from '@/lib/core/async/progress';
import { localContext } from '@/lib/testing/local-host';
import { cancelled, commandFailed, lost, timedOut } from './errors';
import { sharingAnswers } from './shared-answers';
import type { ExecOptions, ExecResult, SshTarget } from './types';

const QUERY = { timeoutMs: 60_000, readOnly: true };

/** A host whose every answer is a new number. `before` can delay or fail one. */
function host(before: (count: number, how: ExecOptions) => unknown = () => {}) {
  let count = 0;
  const connect = (change: Partial<SshTarget> = {}) =>
    sharingAnswers(
      {
        address: 'h1',
        async exec(_command, how) {
          const stdout = String(++count);
          await before(count, how);
          how.onLine?.('out', stdout);
          return { stdout } as ExecResult;
        },
        readFile: async () => Buffer.from(String(++count)),
      },
      { address: 'h1', port: 22, username: 'ddb', sudo: 'nopasswd', ...change },
    );
  const ask = async (how: Partial<ExecOptions> = {}, change?: Partial<SshTarget>) =>
    (await connect(change).exec('list', { ...QUERY, ...how })).stdout;
  return { connect, ask };
}

function fakeTime(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
}

test('the connections of a review share commands, listings and files', async () => {
  const { connect, ask } = host();
  const lines: string[] = [];
  const list = () => ask({ onLine: (_stream, line) => lines.push(line) });
  const read = async () => String(await connect().readFile('/a', QUERY));
  await askingOnce(async () => {
    expect([...(await Promise.all([ask(), ask()])), await askingOnce(ask)]).toEqual(['1', '1', '1']);
    expect([await read(), await read()]).toEqual(['2', '2']);
    await list();
    await list();
  });
  expect(lines).toEqual(['3', '3']);
});

test.each<[string, Partial<ExecOptions>, Partial<SshTarget>?]>([
  ['a command that may change something', { readOnly: false }],
  ['a command with input', { stdin: 'x' }],
  ['root', { root: true }],
  ['another user', {}, { workAs: 'dba' }],
  ['another port', {}, { port: 2222 }],
  [
    'the same address behind a jump host',
    {},
    { via: { address: 'j', port: 22, username: 'a', sudo: 'none' } },
  ],
])('%s gets its own answer', async (_, how, target) => {
  const { ask } = host();
  expect(await askingOnce(async () => [await ask(), await ask(how, target)])).toEqual(['1', '2']);
});

test('nothing is kept for the next review, or for work that outlives this one', async () => {
  const { ask } = host();
  const review = new EventEmitter();
  const { late } = await askingOnce(async () => ({
    first: await ask(),
    late: once(review, 'over').then(() => ask()),
  }));
  review.emit('over');
  expect([await late, await askingOnce(ask), await ask()]).toEqual(['2', '3', '4']);
});

test('a second look and a wait neither get nor replace the shared answer', async () => {
  const { ask } = host();
  const until4 = async () => ((await ask()) === '4' ? '4' : undefined);
  const wait = () => poll(localContext(), performance.now() + 60_000, until4, 1);
  const seen = await askingOnce(async () => [await ask(), await afresh(ask), await wait(), await ask()]);
  expect(seen).toEqual(['1', '2', '4', '1']);
});

test('a review that guessed wrongly asks again', async () => {
  const { ask } = host();
  const guessing = () =>
    presuming((guesses) => {
      guesses?.push(Promise.resolve(false));
      return ask();
    });
  expect(await askingOnce(guessing)).toBe('2');
});

test.each([
  ['a failure', commandFailed('h1', 'list', 'exit 1', 1, ''), QUERY.timeoutMs, 'shared'],
  ['a time-out', timedOut('h1', 'list', QUERY.timeoutMs), QUERY.timeoutMs, 'shared'],
  ['the time-out of a caller with less time', timedOut('h1', 'list', 10), 10, '2'],
  ['a cancel', cancelled('h1', 'list'), QUERY.timeoutMs, '2'],
  ['a lost connection', lost('h1', 'reset'), QUERY.timeoutMs, '2'],
])('after %s, only a failure of the host is shared', async (_, error, timeoutMs, expected) => {
  const { ask } = host((count) => count === 1 && Promise.reject(error));
  const outcome = (how = {}) => ask(how).catch((thrown) => (thrown === error ? 'shared' : thrown));
  const seen = await askingOnce(() => Promise.all([outcome({ timeoutMs }), outcome(), outcome()]));
  expect(seen).toEqual(['shared', expected, expected]);
});

test('a check that waits for an answer keeps its own deadline and signal', async () => {
  const disk = new EventEmitter();
  const { ask } = host(() => once(disk, 'awake'));
  await askingOnce(async () => {
    const first = ask();
    await expect(ask({ timeoutMs: 1 })).rejects.toMatchObject({ code: 'SSH-TIMEOUT' });
    await expect(ask({ signal: AbortSignal.abort() })).rejects.toMatchObject({ code: 'SSH-CANCELLED' });
    disk.emit('awake');
    expect([await first, await ask()]).toEqual(['1', '1']);
  });
});

test('it waits for as long as the command makes progress, and an answer tells its age', async () => {
  fakeTime();
  const { connect, ask } = host(async () => {
    for (let round = 0; round < 3; round++) {
      await vi.advanceTimersByTimeAsync(40_000);
      progressReporter()();
    }
  });
  await askingOnce(async () => {
    const how = { untilStalled: true };
    expect(await Promise.all([ask(how), ask(how)])).toEqual(['1', '1']);
    await vi.advanceTimersByTimeAsync(7000);
    expect(await connect().exec('list', QUERY)).toMatchObject({ stdout: '1', ageMs: 7000 });
  });
});
