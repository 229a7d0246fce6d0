import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { afterTest } from '@/lib/testing/faults';
import { connectAs, onHost, sandboxTarget, short } from '@/lib/testing/ssh/sandbox';
import { connectHost } from './connect';
import type { HostConnection, SshTarget } from './types';

let target: SshTarget;
let ddb: HostConnection;

beforeAll(async () => {
  target = await sandboxTarget(0, 'ddb');
  ddb = await connectHost(target, { timeoutMs: 60_000 });
});
afterAll(() => ddb?.close());

describe('output', () => {
  test('the result contains the exit code, stdout and stderr', async () => {
    const result = await ddb.exec('echo out; echo err >&2; exit 3', { ...short, check: false });
    expect(result).toMatchObject({
      exitCode: 3,
      signal: null,
      stdout: 'out\n',
      stderr: 'err\n',
      timedOut: false,
      cancelled: false,
    });
  });

  test('a failing command throws an error with the host, label, exit code and the tail of stderr', async () => {
    const error = await ddb.exec('echo broken >&2; exit 7', { ...short, label: 'try it' }).catch((e) => e);
    expect(error).toMatchObject({
      code: 'SSH-COMMAND',
      host: target.address,
      command: 'try it',
      exitCode: 7,
      stderrTail: 'broken',
    });
  });

  test('more than 5 MB on each stream is truncated in the result, but every line reaches the callback', async () => {
    let lines = 0;
    const result = await ddb.exec('seq 1 900000; seq 1 900000 >&2', {
      timeoutMs: 60_000,
      onLine: () => lines++,
    });
    expect(lines).toBe(1_800_000);
    expect(result.stdout.length).toBeLessThan(1_100_000);
    expect(result.stdout.startsWith('1\n2\n')).toBe(true);
    expect(result.stdout.endsWith('900000\n')).toBe(true);
    expect(result.stdout).toContain('bytes left out');
  });

  test('multi-byte characters split across packets are decoded correctly', async () => {
    const lines: string[] = [];
    const command = `for b in '\\346' '\\216' '\\247\\345' '\\210\\266\\n'; do printf "$b"; sleep 0.05; done`;
    const result = await ddb.exec(command, { ...short, onLine: (_s, line) => lines.push(line) });
    expect(lines).toEqual(['控制']);
    expect(result.stdout).toBe('控制\n');
  });

  test('text printed by the login shell’s startup files is excluded from the output', async () => {
    await onHost(
      0,
      "echo 'echo noise; printf more' > /home/ddb/.bashrc.deck; cat /home/ddb/.bashrc >> /home/ddb/.bashrc.deck; cp /home/ddb/.bashrc /home/ddb/.bashrc.old; mv /home/ddb/.bashrc.deck /home/ddb/.bashrc",
    );
    afterTest(0, 'mv /home/ddb/.bashrc.old /home/ddb/.bashrc');
    expect((await ddb.exec('echo mine', short)).stdout).toBe('mine\n');
  });

  test('commands work when the login shell is csh, both as the user and as root', async () => {
    await onHost(0, 'usermod -s /bin/tcsh dba');
    afterTest(0, 'usermod -s /bin/bash dba');
    const dba = await connectAs(0, 'dba');
    const command = `echo "it's a!b"\ncat`;
    for (const root of [false, true])
      for (const timeoutMs of [10_000, 60_000])
        expect((await dba.exec(command, { timeoutMs, root, stdin: 'x\n' })).stdout).toBe("it's a!b\nx\n");
    dba.close();
  });

  test('a nologin shell fails with SSH-COMMAND, the shell’s message and a remedy', async () => {
    await onHost(0, 'usermod -s /usr/sbin/nologin ops');
    afterTest(0, 'usermod -s /bin/bash ops');
    const ops = await connectAs(0, 'ops');
    await expect(ops.exec('true', short)).rejects.toMatchObject({
      code: 'SSH-COMMAND',
      detail: { seen: 'This account is currently not available.', remedy: expect.anything() },
    });
    ops.close();
  });

  test('large standard input is delivered in full', async () => {
    const stdin = Buffer.alloc(3_000_000, 'x');
    expect((await ddb.exec('wc -c', { ...short, stdin })).stdout.trim()).toBe('3000000');
  });

  test('a background child that keeps stdout open does not block the command from returning', async () => {
    const result = await ddb.exec('sleep 9031.5 & echo started', { timeoutMs: 60_000 });
    expect(result).toMatchObject({ exitCode: 0, stdout: 'started\n' });
    await onHost(0, "pkill -f '^sleep 9031.5$'");
  });

  test('the exit code and output of a very short command are never lost', async () => {
    const connections = await Promise.all([0, 1, 2].map((index) => connectAs(index)));
    for (let round = 0; round < 100; round++) {
      const results = await Promise.all(
        connections.map((connection) => connection.exec('echo x', { ...short, check: false })),
      );
      expect(results.map((result) => [result.exitCode, result.stdout])).toEqual(
        results.map(() => [0, 'x\n']),
      );
    }
    for (const connection of connections) connection.close();
  });

  test('15 commands at once all run on one connection (MaxSessions 10)', async () => {
    const results = await Promise.all(
      Array.from({ length: 15 }, (_, i) => ddb.exec(`sleep 0.3; echo ${i}`, { timeoutMs: 60_000 })),
    );
    expect(results.map((result) => Number(result.stdout))).toEqual(Array.from({ length: 15 }, (_, i) => i));
  });
});

describe('a host with a Chinese locale and umask 077', () => {
  const locale = 'LANG=zh_CN.UTF-8\\nLANGUAGE=zh_CN\\n';
  beforeAll(() => onHost(0, 'localedef -i zh_CN -f UTF-8 zh_CN.UTF-8'));

  test.each([
    ['root', undefined, ''],
    ['ddb', undefined, 'zh_CN.UTF-8'],
    ['ddb', 'ops', ''],
  ] as const)(
    '%s (as %s, LC_ALL=%s) gets output that Deck can parse, and nodes keep the login’s',
    async (login, workAs, all) => {
      await onHost(
        0,
        `cp -p /etc/environment /etc/pam.d/sshd /root/; printf '${locale}${all && `LC_ALL=${all}\\n`}' >>/etc/environment
      sed -i '/envfile=/d; $a session optional pam_umask.so umask=077 nousergroups' /etc/pam.d/sshd`,
      );
      afterTest(0, 'mv /root/environment /etc/; mv /root/sshd /etc/pam.d/');
      const conn = await connectAs(0, login, workAs && { workAs });
      const command = 'cat /目录 2>&1; date -ud @0 +%b; df / | head -c 10; echo; umask';
      const lines = async (options: Partial<ExecOptions>) =>
        (await conn.exec(command, { ...short, ...options })).stdout.trim().split('\n');
      const english = [expect.stringMatching(/No such file/), 'Jan', 'Filesystem'];
      expect(await lines({})).toEqual([...english, login === 'root' ? '0022' : '0077']);
      expect(await lines({ root: true })).toEqual([...english, '0022']);
      if (!workAs) expect((await lines({}))[0]).toContain('/目录');
      const kept = await conn.exec('echo "$LANG,$LC_ALL,$LC_MESSAGES"; umask', {
        ...short,
        keepEnvironment: true,
      });
      expect(kept.stdout).toBe(`zh_CN.UTF-8,${all},\n0077\n`);
      conn.close();
    },
  );
});
