import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { watchProgress } from '@/lib/core/async/progress';
import { faultInTest } from '@/lib/testing/faults';
import { outcome } from '@/lib/testing/outcome';
import { connectAs, fault, onHost, sandboxTarget, short, until } from '@/lib/testing/ssh/sandbox';
import { connectHost } from './connect';
import type { HostConnection, SshTarget } from './types';

let target: SshTarget;
let ddb: HostConnection;

beforeAll(async () => {
  target = await sandboxTarget(0, 'ddb');
  ddb = await connectHost(target, { timeoutMs: 60_000 });
});
afterAll(() => ddb?.close());

/** Each test identifies its processes by a unique sleep time, long enough that only Deck can have stopped them. */
const sleepers = (index: number, seconds: number) =>
  onHost(index, `pgrep -fc '^sleep ${seconds}$' || true`).then(Number);
const gone = (index: number, seconds: number) =>
  until(async () => (await sleepers(index, seconds)) === 0, `sleep ${seconds} gone`);

describe('a terminal', () => {
  test('shows an interactive prompt and accepts the typed reply', async () => {
    let seen = '';
    const { exitCode, stdout } = await ddb.exec('bash -c \'clear; read -p "go on? " a; echo "got $a"\'', {
      timeoutMs: 60_000,
      terminal(text, type) {
        const asked = /go on\? $/.test(seen);
        seen += text;
        if (!asked && /go on\? $/.test(seen)) type('yes\n');
      },
    });
    expect(exitCode).toBe(0);
    expect(seen).toContain('got yes\r\n');
    expect(stdout).toBe(seen);
  });

  test('is closed and its processes are killed when the caller cancels', async () => {
    const stop = new AbortController();
    const running = ddb.exec('sleep 9048.5 & read x', {
      timeoutMs: 60_000,
      signal: stop.signal,
      partial: true,
      terminal: () => {},
    });
    await until(async () => (await sleepers(0, 9048.5)) > 0, 'sleep 9048.5');
    stop.abort();
    expect((await running).cancelled).toBe(true);
    await gone(0, 9048.5);
  });
});

test.each(['ddb', 'dba'])(
  'a long script of %s gets its input through sudo, and is not logged',
  async (user) => {
    const conn = await connectAs(0, user);
    const command = `id -un; cat; echo "\${SSH_CONNECTION##* }" # ${'unlogged '.repeat(3000)}`;
    const options = { ...short, root: true, stdin: '输入\n', label: `long script of ${user}` };
    const result = await conn.exec(command, options).finally(() => conn.close());
    expect(result).toMatchObject({ stdout: 'root\n输入\n22\n', stderr: '' });
    const log = () => onHost(0, 'journalctl -t sudo --no-pager');
    await expect.poll(log).toContain(options.label);
    expect(await log()).not.toContain('unlogged');
  },
);

describe('work that grows with the data', () => {
  const options = { timeoutMs: 5000, untilStalled: true };

  test.each([false, true])('outlasts its time limit while it works silently (root: %s)', async (root) => {
    let read = 0;
    const command = 'for i in 1 2 3 4 5 6 7; do head -c 1000000 /dev/zero >/dev/null; sleep 1; done';
    const note = (bytes = 0) => {
      read = Math.max(read, bytes);
    };
    const result = await watchProgress(note, () => ddb.exec(command, { ...options, root }));
    expect(result).toMatchObject({ exitCode: 0, stderr: '' });
    expect(read).toBeGreaterThan(2_000_000);
  });

  test('is stopped when it hangs', async () => {
    await expect(ddb.exec('sleep 9039.5', options)).rejects.toThrow(/SSH-TIMEOUT.*made no progress/);
    await gone(0, 9039.5);
  });
});

describe('terminating commands', () => {
  test('a command that did not finish is an error, even where any exit code is an answer', async () => {
    await expect(ddb.exec('sleep 9040.5', { timeoutMs: 1000, check: false })).rejects.toThrow('SSH-TIMEOUT');
    await expect(ddb.exec('kill -9 $$', { ...short, check: false })).rejects.toThrow('SSH-COMMAND');
  });

  test('a timeout kills the command and its children', async () => {
    const error = await ddb
      .exec('sleep 9041.5 & sh -c "sleep 9041.5; true"', { timeoutMs: 1000 })
      .catch((e) => e);
    expect(error).toMatchObject({ code: 'SSH-TIMEOUT' });
    await gone(0, 9041.5);
  });

  test('cancelling kills the command and its children, even those that ignore SIGTERM', async () => {
    const stop = new AbortController();
    const running = ddb.exec('trap "" TERM; sleep 9042.5 & sleep 9042.5; sleep 9042.5', {
      timeoutMs: 60_000,
      signal: stop.signal,
      partial: true,
    });
    await until(async () => (await sleepers(0, 9042.5)) === 2, 'both running');
    stop.abort();
    expect(await running).toMatchObject({ cancelled: true, timedOut: false });
    await gone(0, 9042.5);
  });

  test('cancelling kills a command that runs as root', async () => {
    const stop = new AbortController();
    const running = ddb.exec('sleep 9043.5', { timeoutMs: 60_000, root: true, signal: stop.signal });
    await until(async () => (await sleepers(0, 9043.5)) === 1, 'running');
    stop.abort();
    await expect(running).rejects.toMatchObject({ code: 'SSH-CANCELLED' });
    await gone(0, 9043.5);
  });

  test('a command that is cancelled before it starts never runs', async () => {
    await expect(
      ddb.exec('touch /tmp/never', { ...short, signal: AbortSignal.abort() }),
    ).rejects.toMatchObject({ code: 'SSH-CANCELLED' });
    expect(await onHost(0, 'ls /tmp/never 2>&1 || true')).toContain('No such file');
  });

  test('a command killed by a signal is not a success', async () => {
    const result = await ddb.exec('kill -9 $$', { ...short, partial: true });
    expect(result.exitCode).not.toBe(0);
  });

  test('closing the connection kills its running commands', async () => {
    const connection = await connectHost(target, { timeoutMs: 60_000 });
    const running = connection.exec('sleep 9044.5', { timeoutMs: 60_000 }).catch((e) => e);
    await until(async () => (await sleepers(0, 9044.5)) === 1, 'running');
    connection.close();
    await gone(0, 9044.5);
    await running;
  });

  test('a long-running command exits when its SSH session dies', async () => {
    const connection = await connectHost(target, { timeoutMs: 60_000 });
    const running = connection.exec('sleep 9045.5', { timeoutMs: 60_000 }).catch((e) => e);
    await until(async () => (await sleepers(0, 9045.5)) === 1, 'running');
    await onHost(0, 'pkill -9 -f "^sshd: ddb@notty"');
    expect(await running).toMatchObject({ code: 'SSH-LOST' });
    await gone(0, 9045.5);
    ddb = await connectHost(target, { timeoutMs: 60_000 });
  });
});

describe('losing the connection', () => {
  test.each([
    ['partition', 'heal'],
    ['freeze', 'thaw'],
  ])(
    'an unresponsive host (%s) is detected in about 7 s, and leftover commands are killed when it recovers',
    async (silence, end) => {
      const connection = await connectAs(1, 'ddb');
      const running = connection.exec('sleep 9046.5', { timeoutMs: 5 * 60_000 }).catch((e) => e);
      await until(async () => (await sleepers(1, 9046.5)) === 1, 'running');
      await fault(1, silence);
      try {
        expect(await running).toMatchObject({
          code: 'SSH-LOST',
          detail: { seen: 'no answer for about 7 s' },
        });
        expect(await sleepers(1, 9046.5)).toBe(1);
      } finally {
        await fault(1, end);
      }
      await gone(1, 9046.5);
      await expect(connection.exec('true', { timeoutMs: 1000 })).rejects.toMatchObject({ code: 'SSH-LOST' });
    },
  );

  test('a command fails with SSH-LOST, not exit code 0, when its host dies', async () => {
    const connection = await connectAs(1);
    const running = connection.exec('sleep 9047.5', { timeoutMs: 60_000, check: false }).catch((e) => e);
    await until(async () => (await sleepers(1, 9047.5)) === 1, 'running');
    await faultInTest(1, 'kill');
    expect(await running).toMatchObject({ code: 'SSH-LOST' });
  });
});

describe('root', () => {
  test('sudo with a password keeps the password out of input, output and the process list', async () => {
    const dba = await connectAs(0, 'dba');
    const result = await dba.exec('id -u; cat; ps -eo args', { ...short, root: true, stdin: 'input\n' });
    expect(result.stdout.startsWith('0\ninput\n')).toBe(true);
    expect(result.stderr).toBe('');
    expect(result.stdout).not.toContain(process.env.SANDBOX_DBA_PASSWORD);
    dba.close();
  });

  test('the password is not given to a command when sudo does not ask for it', async () => {
    const open = await connectAs(0, 'ddb', { sudo: 'password', sudoPassword: 'planted-Sudo-9' });
    const result = await open.exec('id -u; cat', { ...short, root: true });
    expect(result.stdout).toBe('0\n');
    open.close();
  });

  test('a wrong sudo password fails with SSH-SUDO-PASSWORD, even for a command with standard input', async () => {
    const dba = await connectAs(0, 'dba', { sudoPassword: 'wrong' });
    const run = dba.exec('cat', { timeoutMs: 60_000, root: true, stdin: 'a\nb\nc\n' });
    await expect(run).rejects.toMatchObject({ code: 'SSH-SUDO-PASSWORD' });
    dba.close();
  });

  test('concurrent commands send a wrong sudo password only once, even if they time out before sudo responds', async () => {
    const failures = () =>
      onHost(0, 'journalctl -q --no-pager | grep -c "sudo:auth): authentication failure" || true');
    const before = Number(await failures());
    const dba = await connectAs(0, 'dba', { sudoPassword: 'stale' });
    const run = (timeoutMs: number) => outcome(dba.exec('true', { timeoutMs, root: true }));
    await Promise.all([run(900), run(900)]);
    expect(await Promise.all([run(60_000), run(60_000), run(60_000)])).toEqual(
      Array(3).fill('SSH-SUDO-PASSWORD'),
    );
    expect(Number(await failures()) - before).toBe(1);
    dba.close();
  });

  test('a user without sudo permission gets SSH-NO-SUDO, whichever sudo mode the credential specifies', async () => {
    const ops = await sandboxTarget(0, 'ops');
    for (const sudo of ['none', 'nopasswd', 'password'] as const) {
      const connection = await connectAs(0, 'ops', { sudo, sudoPassword: ops.password });
      expect(await outcome(connection.exec('true', { ...short, root: true }))).toBe('SSH-NO-SUDO');
      connection.close();
    }
  });

  test.each(['root', 'ddb', 'dba'] as const)(
    '%s runs commands as the credential’s workAs user, and as root only on request',
    async (login) => {
      const other = await connectAs(0, login, { workAs: 'ops' });
      const file = `/tmp/of-ops-${login}`;
      const options = { timeoutMs: 60_000 };
      await other.writeFile(file, 'x', options);
      const command = `id -un; stat -c %U ${file}; pwd; cat`;
      expect((await other.exec(command, { ...options, stdin: 'in' })).stdout).toBe('ops\nops\n/home/ops\nin');
      expect(await other.readFile(file, options)).toEqual(Buffer.from('x'));
      expect((await other.exec('id -un', { ...options, root: true })).stdout).toBe('root\n');
      const late = other.exec('sleep 9049.5', { timeoutMs: 1000 });
      await expect(late).rejects.toMatchObject({ code: 'SSH-TIMEOUT' });
      await gone(0, 9049.5);
      other.close();
    },
  );

  test('administration tools are on the PATH of commands that run as root', async () => {
    expect((await ddb.exec('command -v ip; command -v ldconfig', { ...short, root: true })).exitCode).toBe(0);
  });
});
