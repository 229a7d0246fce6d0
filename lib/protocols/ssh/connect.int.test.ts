import ssh2 from 'ssh2';
import { afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { isAppError } from '@/lib/core/errors/errors';
import { faultInTest } from '@/lib/testing/faults';
import { fault, onHost, sandboxHost, sandboxTarget, short, until } from '@/lib/testing/ssh/sandbox';
import { connectHost } from './connect';
import { probeHostKey } from './host-key';
import { SshPool } from './pool';
import { unlockedKey } from './private-key';
import type { HostConnection, SshTarget } from './types';

const open: HostConnection[] = [];
const connect = async (target: SshTarget, timeoutMs = 60_000) => {
  const connection = await connectHost(target, { timeoutMs });
  open.push(connection);
  return connection;
};

afterEach(() => {
  for (const connection of open.splice(0)) connection.close();
});

describe('signing in', () => {
  test.each(['root', 'ddb', 'ops', 'dba'] as const)(
    'account %s signs in and runs commands as that user',
    async (user) => {
      const connection = await connect(await sandboxTarget(0, user));
      expect((await connection.exec('id -un', short)).stdout).toBe(`${user}\n`);
    },
  );

  test.each(['ed25519', 'ecdsa', 'rsa -b 2048'])(
    'a %s key with a passphrase is decrypted once, off the main thread',
    async (type) => {
      const passphrase = 'open-Sesame';
      const allowed = '~ddb/.ssh/authorized_keys';
      const privateKey = await onHost(
        0,
        `ssh-keygen -q -t ${type} -a 1 -N ${passphrase} -C locked -f /tmp/k && cat /tmp/k.pub >> ${allowed} && cat /tmp/k && rm /tmp/k /tmp/k.pub`,
      );
      const connects = vi.spyOn(ssh2.Client.prototype, 'connect');
      const parses = vi.spyOn(ssh2.utils, 'parseKey');
      onTestFinished(async () => {
        vi.restoreAllMocks();
        await onHost(0, `sed -i '/ locked$/d' ${allowed}`);
      });
      const target = { ...(await sandboxTarget(0, 'ddb')), password: undefined, privateKey, passphrase };
      expect((await (await connect(target)).exec('id -un', short)).stdout).toBe('ddb\n');
      expect(connects.mock.calls.map(([config]) => config.passphrase)).not.toContain(passphrase);
      expect(parses.mock.calls.flat()).not.toContain(passphrase);
      expect(unlockedKey(privateKey, passphrase)).toBe(unlockedKey(privateKey, passphrase));
      await expect(connect({ ...target, passphrase: 'wrong' })).rejects.toMatchObject({ code: 'SSH-AUTH' });
    },
  );

  test('the fingerprint is the one that ssh-keygen prints', async () => {
    const key = await probeHostKey(sandboxHost(0), 22, { timeoutMs: 60_000 });
    expect(key.algorithm).toBe('ssh-ed25519');
    expect(await onHost(0, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub')).toContain(
      ` ${key.fingerprint} `,
    );
  });

  test('a wrong password is sent only once, fails with SSH-AUTH and does not appear in the error', async () => {
    const target: SshTarget = { ...(await sandboxTarget(0, 'ops')), password: 'planted-Wrong-7' };
    const failures = () =>
      onHost(0, 'journalctl -q --no-pager | grep -c "Failed password for ops" || true').then(Number);
    const before = await failures();
    const error = await connectHost(target, { timeoutMs: 60_000 }).catch((e) => e);
    expect(error).toMatchObject({ code: 'SSH-AUTH' });
    expect(JSON.stringify(error) + error.stack).not.toContain('planted-Wrong-7');
    expect((await failures()) - before).toBe(1);
  });

  test('password sign-in works on a host that allows only keyboard-interactive authentication', async () => {
    const config = '/etc/ssh/sshd_config.d/00-kbd.conf';
    await onHost(
      0,
      `printf 'Match User ops\\n PasswordAuthentication no\\n KbdInteractiveAuthentication yes\\nMatch all\\n' > ${config}; systemctl reload ssh`,
    );
    try {
      // sshd refuses connections while it reloads its configuration. Any other error is a failure.
      const connection = await until(async () => {
        try {
          return await connect(await sandboxTarget(0, 'ops'));
        } catch (error) {
          if (isAppError(error) && /^SSH-(UNREACHABLE|LOST)$/.test(error.code)) return undefined;
          throw error;
        }
      }, 'sshd back');
      expect((await connection?.exec('id -un', short))?.stdout).toBe('ops\n');
    } finally {
      await onHost(0, `rm ${config}; systemctl reload ssh`);
      await until(() => sandboxTarget(0).catch(() => undefined), 'sshd back');
    }
  });

  test('an unreadable private key fails with SSH-AUTH', async () => {
    const target = {
      ...(await sandboxTarget(0)),
      privateKey: '-----BEGIN OPENSSH PRIVATE KEY-----\nnonsense\n-----END OPENSSH PRIVATE KEY-----\n',
    };
    await expect(connectHost(target, { timeoutMs: 60_000 })).rejects.toMatchObject({ code: 'SSH-AUTH' });
  });
});

describe('host keys', () => {
  test('connecting without a pinned host key fails and reports the host’s fingerprint', async () => {
    const target = await sandboxTarget(0);
    const error = await connectHost({ ...target, hostKey: undefined }, { timeoutMs: 60_000 }).catch((e) => e);
    expect(error).toMatchObject({ code: 'SSH-HOST-KEY-UNKNOWN', detail: { seen: target.hostKey } });
  });

  test('a changed host key aborts the connection before the password is sent, and reports both fingerprints', async () => {
    const target = await sandboxTarget(1, 'ops');
    const key = '/etc/ssh/ssh_host_ed25519_key';
    await onHost(1, `cp -p ${key} ${key}.pub /root/`);
    await fault(1, 'rekey');
    try {
      const seen = await until(
        () => probeHostKey(target.address, 22, { timeoutMs: 2000 }).catch(() => undefined),
        'sshd back',
      );
      const before = await onHost(1, 'journalctl -q --no-pager | grep -c "for ops from" || true');
      const error = await connectHost(target, { timeoutMs: 60_000 }).catch((e) => e);
      expect(error).toMatchObject({ code: 'SSH-HOST-KEY-CHANGED', detail: { seen: seen?.fingerprint } });
      expect(error.text.en).toContain(target.hostKey);
      expect(error.text.zh).toContain(seen?.fingerprint);
      expect(await onHost(1, 'journalctl -q --no-pager | grep -c "for ops from" || true')).toBe(before);
    } finally {
      await onHost(
        1,
        `mv /root/ssh_host_ed25519_key /root/ssh_host_ed25519_key.pub /etc/ssh/; systemctl reload ssh`,
      );
      await until(
        async () => (await sandboxTarget(1).catch(() => undefined))?.hostKey === target.hostKey,
        'old key back',
      );
    }
  });
});

describe('hosts that do not respond', () => {
  test('a closed port, an unused address and a partitioned host each fail with SSH-UNREACHABLE and a cause', async () => {
    const target = await sandboxTarget(0);
    const seen = (change: Partial<SshTarget>) =>
      connectHost({ ...target, ...change }, { timeoutMs: 20_000 }).then(
        () => 'connected',
        (error) => [error.code, error.detail.seen],
      );
    expect(await seen({ port: 2 })).toEqual(['SSH-UNREACHABLE', 'connection refused']);
    expect(await seen({ address: target.address.replace(/\d+$/, '250') })).toEqual([
      'SSH-UNREACHABLE',
      'no route to host',
    ]);
    await faultInTest(1, 'partition');
    // Packets are silently lost until the neighbour entry expires. After that, the kernel reports no route.
    expect(await seen({ address: sandboxHost(1) })).toEqual([
      'SSH-UNREACHABLE',
      expect.stringMatching(/^(timed out|no route to host)$/),
    ]);
  });

  test('a host that accepts the connection and then hangs fails with SSH-TIMEOUT', async () => {
    const target = await sandboxTarget(1);
    await faultInTest(1, 'freeze');
    await expect(connectHost(target, { timeoutMs: 2000 })).rejects.toMatchObject({ code: 'SSH-TIMEOUT' });
  });

  test('cancelling aborts the connection attempt with SSH-CANCELLED', async () => {
    const target = { ...(await sandboxTarget(0)), address: sandboxHost(1) };
    await faultInTest(1, 'partition');
    const stop = new AbortController();
    const attempt = connectHost(target, { timeoutMs: 60_000, signal: stop.signal });
    stop.abort();
    await expect(attempt).rejects.toMatchObject({ code: 'SSH-CANCELLED' });
  });
});

describe('many connections', () => {
  test('40 sign-ins at once all succeed although sshd drops some (MaxStartups)', async () => {
    const target = await sandboxTarget(0);
    const connections = await Promise.all(Array.from({ length: 40 }, () => connect(target)));
    expect(connections.every((connection) => connection.alive)).toBe(true);
  });
});

describe('the pool', () => {
  let target: SshTarget;
  beforeAll(async () => {
    target = await sandboxTarget(1);
  });
  const sessions = () => onHost(1, "ss -Htn state established 'sport = :22' | wc -l").then(Number);

  test('concurrent callers share one connection, which closes after the last one releases it', async () => {
    await until(async () => (await sessions()) === 0, 'no older sessions');
    const pool = new SshPool({ idleMs: 200 });
    const [a, b] = await Promise.all([
      pool.get(target, { timeoutMs: 60_000 }),
      pool.get(target, { timeoutMs: 60_000 }),
    ]);
    expect(await sessions()).toBe(1);
    a.close();
    expect((await b.exec('echo still', short)).stdout).toBe('still\n');
    b.close();
    await until(async () => (await sessions()) === 0, 'connection closed after idling');
  });

  test('a caller that cancels while connecting does not abort the connection for another caller', async () => {
    const pool = new SshPool();
    const leaving = new AbortController();
    const first = pool.get(target, { timeoutMs: 60_000, signal: leaving.signal });
    const second = pool.get(target, { timeoutMs: 60_000 });
    leaving.abort();
    await expect(first).rejects.toMatchObject({ code: 'SSH-CANCELLED' });
    expect((await second).alive).toBe(true);
    pool.closeAll();
  });

  test('a lost connection is replaced at the next use', async () => {
    const pool = new SshPool();
    const first = await pool.get(target, { timeoutMs: 60_000 });
    const cut = first.exec('sleep 9049.5', { timeoutMs: 60_000 }).catch((error) => error);
    await until(async () => (await onHost(1, 'pgrep -f "^sleep 9049.5$" || true')) !== '', 'running');
    await onHost(1, 'pkill -9 -f "^sshd: root@notty"');
    expect(await cut).toMatchObject({ code: 'SSH-LOST' });
    first.close();
    const second = await pool.get(target, { timeoutMs: 60_000 });
    expect((await second.exec('echo back', short)).stdout).toBe('back\n');
    pool.closeAll();
  });
});
