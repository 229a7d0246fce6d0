import { expect, onTestFinished, test } from 'vitest';
import { afterTest } from '@/lib/testing/faults';
import { outcome } from '@/lib/testing/outcome';
import { connectAs, crash, onHost, short, until } from '@/lib/testing/ssh/sandbox';
import type { ExecOptions } from './types';

/** Connects, and asks until a shell answers. */
async function withShell(login: Parameters<typeof connectAs> = [0, 'ddb'], root = false) {
  const conn = await connectAs(...login);
  onTestFinished(() => conn.close());
  const ask = (command: string, more: Partial<ExecOptions> = {}) =>
    conn.exec(command, { ...short, readOnly: true, root, ...more });
  const text = async (command: string) => (await ask(command)).stdout.trim();
  const pid = await until(async () => {
    const first = await text('echo $$');
    return first === (await text('echo $$')) && first;
  }, 'a shared shell');
  return { conn, ask, text, pid };
}

const sleepers = (seconds: number) => onHost(0, `pgrep -fc '^sleep ${seconds}$' || true`).then(Number);

test.each([
  ['the login', 'ddb', {}, false],
  ['root, with a sudo password', 'dba', {}, true],
  ['the DolphinDB user, through sudo', 'ddb', { workAs: 'ops' }, false],
  ['the DolphinDB user, from root', 'root', { workAs: 'ops' }, false],
] as const)('a query as %s has the result of a command of its own', async (_name, user, change, root) => {
  const { ask } = await withShell([0, user, change], root);
  for (const command of [
    'x=1; cd /tmp; umask 077; set -e; exec >/dev/null; exit 3',
    'id; pwd; umask; echo "$# $x $LC_MESSAGES"; cat',
    `printf "it's\\0控制"; printf why >&2 # no newline`,
  ])
    expect(await ask(command, { check: false })).toEqual(
      await ask(command, { check: false, readOnly: false }),
    );
});

test('each query has its own error, redaction and output limit', async () => {
  const { ask, text } = await withShell([0, 'ddb', { sudoPassword: 'planted-secret' }]);
  await expect(ask('echo planted-secret >&2; exit 4')).rejects.toMatchObject({
    code: 'SSH-COMMAND',
    detail: { seen: expect.not.stringContaining('planted-secret') },
  });
  expect(await outcome(ask('echo "'))).toBe('SSH-COMMAND');
  expect(await outcome(ask(`exec sh -c 'kill -9 $$'`, { check: false }))).toBe('SSH-COMMAND');
  expect(await text('seq 300000')).toContain('bytes left out');
  let lines = 0;
  await ask('seq 300000', { onLine: () => lines++ });
  expect(lines).toBe(300_000);
});

test('a hung query holds up no other, and ends with its cancel or deadline', async () => {
  const { ask, text } = await withShell();
  const cancel = new AbortController();
  const hung = outcome(ask('echo half; sleep 7301', { timeoutMs: 100_000, signal: cancel.signal }));
  await until(() => sleepers(7301), 'the hung query');
  expect(await text('echo other')).toBe('other');
  cancel.abort();
  expect(await hung).toBe('SSH-CANCELLED');
  expect(await text('echo next')).toBe('next');
  expect(await outcome(ask('sleep 7301', { timeoutMs: 500 }))).toBe('SSH-TIMEOUT');
  await until(async () => (await sleepers(7301)) === 0, 'their end');
});

test('a query never gets an answer that was read before it was asked', async () => {
  const { text } = await withShell();
  afterTest(0, 'rm -f /tmp/query-fact');
  await onHost(0, 'echo old >/tmp/query-fact');
  const command = 'cat /tmp/query-fact; grep -q new /tmp/query-fact || sleep 7302; true';
  const early = text(command);
  await until(() => sleepers(7302), 'the first query');
  await onHost(0, 'echo new >/tmp/query-fact');
  const late = text(command);
  await onHost(0, crash("pgrep -f '^sleep 7302$'"));
  expect([await early, await late]).toEqual(['old', 'new']);
});

test('long work and background processes get their own channel', async () => {
  const { ask, text, pid } = await withShell();
  expect(await text('true & echo $$')).not.toBe(pid);
  const slow = `[ $$ != ${pid} ] || sleep 7303; echo done`;
  expect((await ask(slow, { untilStalled: true })).stdout).toBe('done\n');
  expect(await sleepers(7303)).toBe(0);
});

test('a shell that dies is replaced, and an idle one exits', async () => {
  const { text, pid } = await withShell();
  expect(await text(`[ $$ != ${pid} ] || { echo half; kill -9 $$; exit; }; echo whole`)).toBe('whole');
  const next = await text('echo $$');
  await until(() => onHost(0, `[ -d /proc/${next} ] || echo gone`), 'its exit');
});
