import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { builtCommand } from '@/lib/testing/built-command';
import { recordingApi } from '@/lib/testing/recording-api';
import { dirForTest } from '@/lib/testing/temp-dir';
import { readArguments } from './commands/arguments';
import { resolve } from './commands/resolve';
import { UsageError } from './usage-error';

const main = await builtCommand();
const title = { en: 'Upgrade', zh: '升级' };
const properties = {
  value: { type: 'string' },
  count: { type: 'number' },
  aliases: { type: 'array', items: { type: 'string' } },
};
const api = await recordingApi([
  [/\/clusters$/, { items: ['7', '007'].map((name, at) => ({ id: `c${at}`, name })) }],
  [/\/operations$/, { items: [{ name: 'upgrade', input: { type: 'object', properties } }] }],
  [/\/review$/, { title, findings: [] }],
]);
const silent = await recordingApi([[/./, null]]);

async function deck(...args: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  const cwd = dirForTest('deck-arguments-');
  const child = spawn(process.execPath, [main, ...args], {
    cwd,
    env: { NODE_ENV: 'production', HOME: cwd, ...api.env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'exit'),
  ]);
  return { code, stdout, stderr };
}

test.each([
  ['status 007 --json', ['status', '007'], { json: true }],
  ['status --json true', ['status', 'true'], { json: true }],
  ['status --cluster=3.00', ['status'], { cluster: '3.00' }],
  ['runs --json pause 1e3', ['runs', 'pause', '1e3'], { json: true }],
  ['runs cancel -- --help', ['runs', 'cancel', '--help'], {}],
  ['explain -', ['explain', '-'], {}],
  ['backup --no-key list', ['backup', 'list'], { 'no-key': true }],
  ['--confirm 007 run --idempotency-key 0x10', ['run'], { confirm: '007', 'idempotency-key': '0x10' }],
  ['run --note=--yes --confirm false', ['run'], { note: '--yes', confirm: 'false' }],
  ['run --note="quoted" --set a=b.c=d', ['run'], { note: '"quoted"', set: ['a=b.c=d'] }],
  ['run --cluster a --cluster b --accept 1.10 --accept=B', ['run'], { cluster: 'b', accept: ['1.10', 'B'] }],
])('deck %s keeps its values as typed', (line, words, flags) => {
  expect(readArguments(line.split(' '))).toEqual({ words, flags });
});

test.each([
  'run upgrade --yes=false',
  'run upgrade --yes=',
  'run upgrade --yes false',
  'run upgrade --dryRun',
  'run upgrade --dry',
  'run upgrade --note -1',
  'status --no-json',
  'status --cluster --json',
  'status --cluster.name prod',
  'backup --dir d',
  'backup --data=',
  'lint files --out other',
  'render spec.json --out=',
  'schema --json',
])('deck %s is rejected', (line) => {
  expect(() => {
    const { words, flags } = readArguments(line.split(' '));
    resolve(words, flags);
  }).toThrow(UsageError);
});

test('only the type of a field turns its value into a number', async () => {
  const settings = ['value=3.00', 'count=7', 'aliases=007,1e3'].flatMap((each) => ['--set', each]);
  await deck('run', 'upgrade', '--cluster', '007', ...settings);
  expect(api.requests).toContain(
    'POST /api/v1/clusters/c1/operations/upgrade/review {"input":{"value":"3.00","count":7,"aliases":["007","1e3"]}}',
  );
});

test.each([
  'create-admin alice Hunter2',
  'create-admin alice --password=Hunter2',
  'reset-password alice -Hunter2',
  'reset-password alice --Hunter2',
])('deck %s is rejected without repeating the password', async (line) => {
  const { code, stdout, stderr } = await deck(...line.split(' '));
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).not.toMatch(/Hunter2| {4}at /);
});

test.each(['nonsense --help', '-h --lang fr'])('deck %s prints help', async (line) => {
  expect(await deck(...line.split(' '))).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('deploy'),
  });
});

test('the bundle has help in Chinese without locale files', async () => {
  const { stdout } = await deck('help', 'deploy', '--lang', 'zh');
  expect(stdout).toMatch(/用法：deck deploy FILE.*示例：.*参数：.*选项：.*--fix/s);
});

test('completion gives up on a Deck that does not answer, and prints nothing', async () => {
  const completed = await deck('__complete', 'status', '--url', silent.env.DECK_URL, '');
  expect(completed).toEqual({ code: 0, stdout: '', stderr: '' });
  // Without the deadline, the client would time out and try again.
  expect(silent.requests.length).toBeLessThan(2);
});
