import { afterEach, describe, expect, test } from 'vitest';
import { allowRetry } from '@/lib/core/access/login-guard';
import { messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { afterTest } from '@/lib/testing/faults';
import { onHost, sandboxTarget, short, until } from '@/lib/testing/ssh/sandbox';
import { connectHost } from './connect';
import { copyTree } from './copy-tree';
import { openThrough } from './dial';
import { hostScope } from './logins';
import type { HostConnection, SshTarget } from './types';

const PORT = 2222;
const long = { timeoutMs: 60_000 };
const open: HostConnection[] = [];

afterEach(() => {
  for (const connection of open.splice(0)) connection.close();
});

/** Runs a server on a second port until the test ends, and returns a target for it. */
async function serve(command: string, user: 'ddb' | 'ops' | 'dba' = 'ddb'): Promise<SshTarget> {
  const listening = `ss -Hltn 'sport = :${PORT}' | grep -q .`;
  await onHost(
    0,
    `systemd-run -q --collect -p KillMode=process --unit second ${command}; until ${listening}; do sleep 0.02; done`,
  );
  afterTest(0, 'systemctl stop second || true');
  const target = { ...(await sandboxTarget(0, user)), port: PORT };
  await allowRetry(hostScope(target));
  return target;
}

const sshd = (...settings: string[]) =>
  `/usr/sbin/sshd -D -p ${PORT} -o PidFile=none ${settings.map((setting) => `-o '${setting}'`).join(' ')}`;

async function connect(target: SshTarget, timeoutMs = long.timeoutMs): Promise<HostConnection> {
  const connection = await connectHost(target, { timeoutMs });
  open.push(connection);
  return connection;
}

const connections = () => onHost(0, `ss -Htn state established 'sport = :${PORT}' | wc -l`).then(Number);
const sleepers = (seconds: number) => onHost(0, `pgrep -fc '^sleep ${seconds}$' || true`).then(Number);

describe('MaxSessions 1', () => {
  test('commands that follow each other share one connection', async () => {
    const conn = await connect(await serve(sshd('MaxSessions 1')));
    await Promise.all([conn.exec('true', short), conn.exec('true', short)]);
    const before = await connections();
    for (let at = 0; at < 30; at++) expect((await conn.exec(`echo ${at}`, short)).stdout).toBe(`${at}\n`);
    expect(await connections()).toBe(before);
  });

  test('no shell for queries keeps a session that other commands need', async () => {
    const conn = await connect(await serve(sshd('MaxSessions 1')));
    const pid = async () => (await conn.exec('echo $$', { ...short, readOnly: true })).stdout;
    await pid();
    await pid();
    await Promise.all([conn.exec('true', short), conn.exec('true', short)]);
    expect(await pid()).not.toBe(await pid());
  });

  test.each([
    ['with SFTP', []],
    ['without SFTP', ['Subsystem sftp /bin/false']],
  ])('commands that wait for each other and files work at once, %s', async (_name, more) => {
    const command = sshd('MaxSessions 1', ...more).replace('-D', '-D -f /tmp/second.conf');
    await onHost(
      0,
      `grep -v '${more.length > 0 ? '^Subsystem' : '^#'}' /etc/ssh/sshd_config >/tmp/second.conf`,
    );
    afterTest(0, 'rm -rf /tmp/second.conf /tmp/one-*');
    const conn = await connect(await serve(command, 'dba'));
    const meet = (at: number) =>
      `touch /tmp/one-met${at}; until [ "$(ls /tmp/one-met* | wc -l)" = 3 ]; do sleep 0.05; done`;
    await Promise.all([
      ...[0, 1, 2].map((at) => conn.exec(meet(at), { ...long, root: at === 0 })),
      ...Array.from({ length: 12 }, (_, at) => conn.writeFile(`/tmp/one-${at}`, `${at}`, long)),
    ]);
    await conn.exec('mkdir /tmp/one-copy', long);
    await copyTree({ conn, dir: '/tmp', list: 'one-11\0' }, { conn, dir: '/tmp/one-copy' }, long);
    expect(`${await conn.readFile('/tmp/one-copy/one-11', long)}`).toBe('11');
  });

  test('cancelling kills a command, a tunnel works beside it, and closing ends every connection', async () => {
    const target = await serve(sshd('MaxSessions 1'));
    const conn = await connect(target);
    const stop = new AbortController();
    const cancelled = conn.exec('sleep 9051.5', { ...long, signal: stop.signal, partial: true });
    await until(async () => (await sleepers(9051.5)) === 1, 'running');
    stop.abort();
    expect((await cancelled).cancelled).toBe(true);
    expect(await sleepers(9051.5)).toBe(0);
    // Its child keeps the channel open.
    await conn.exec('sleep 9052.5 &', short);
    afterTest(0, 'pkill -f "^sleep 9052.5"');
    const left = conn.exec('sleep 9053.5', long).catch(() => {});
    await until(async () => (await sleepers(9053.5)) === 1, 'running');
    conn.close();
    await left;
    await until(async () => (await connections()) + (await sleepers(9053.5)) === 0, 'all closed');
    const tunnels = await Promise.all([1, 2].map(() => openThrough(target, { ...target, port: 22 }, long)));
    for (const tunnel of tunnels) tunnel.destroy();
  });

  test('patient commands share two connections', async () => {
    const conn = await connectHost(await serve(sshd('MaxSessions 1')), { ...long, patienceMs: 60_000 });
    open.push(conn);
    const before = await connections();
    await Promise.all(Array.from({ length: 8 }, () => conn.exec('sleep 0.3', long)));
    expect(await connections()).toBeLessThanOrEqual(before + 1);
  });

  test('a command that leaves its input unread frees its session', async () => {
    const conn = await connect(await serve(sshd('MaxSessions 1')));
    await onHost(0, 'kill $(systemctl show -p MainPID --value second)');
    await conn.exec('sleep 0.3', { ...short, stdin: Buffer.alloc(8 * 2 ** 20) });
    expect((await conn.exec('echo free', short)).stdout).toBe('free\n');
  });

  test('commands take turns if the host accepts no second connection', async () => {
    const conn = await connect(await serve(sshd('MaxSessions 1')));
    await onHost(0, 'kill $(systemctl show -p MainPID --value second)');
    const all = await Promise.all([0, 1, 2].map((at) => conn.exec(`echo ${at}`, long)));
    expect(all.map(({ stdout }) => Number(stdout))).toEqual([0, 1, 2]);
  });
});

describe('a failure names its cause', () => {
  /** Returns all that a user is shown when commands fail, which must be the same with and without sudo. */
  async function shown(target: SshTarget): Promise<string[]> {
    // Deck retries a dropped connection until its deadline.
    const conn = connect(target, 5000);
    const ways = target.sudo === 'none' ? [false] : [false, true];
    const errors = ways.map((root) =>
      conn.then((ready) => ready.exec('true', { ...short, root })).catch(toAppError),
    );
    return (await Promise.all(errors)).map((error) =>
      error instanceof Error ? `${error.code} ${messageAndRemedy(error).en} ${error.detail.seen}` : 'worked',
    );
  }
  const replying = (text: string) =>
    `python3 -c 'import socket\ns = socket.create_server(("", ${PORT}))\nwhile 1: c = s.accept()[0]; c.recv(99); c.send(b"${text}"); c.close()'`;

  test.each<[string, string, RegExp, ('ops' | undefined)?]>([
    ['no sessions', sshd('MaxSessions 0'), /^SSH-NO-SESSION .*MaxSessions/],
    ['key exchange', sshd('KexAlgorithms sntrup761x25519-sha512@openssh.com'), /in common.*KexAlgorithms/],
    ['cipher', sshd('Ciphers 3des-cbc'), /in common.*Ciphers/],
    ['MAC', sshd('Ciphers aes128-ctr', 'MACs umac-64@openssh.com'), /in common.*MACs/],
    ['host key', sshd('HostKeyAlgorithms ssh-ed25519-cert-v01@openssh.com'), /in common.*HostKeyAlgorithms/],
    ['forced command', sshd('ForceCommand echo menu'), /^SSH-COMMAND .*ForceCommand.* menu$/],
    ['SFTP only', sshd('ForceCommand internal-sftp'), /^SSH-COMMAND .*ForceCommand.*sftp connections only/],
    ['user not allowed', sshd('AllowUsers root'), /^SSH-AUTH .*AllowUsers/],
    ['no keys', sshd('PubkeyAuthentication no'), /^SSH-AUTH .*PubkeyAuthentication.*offered: password/],
    ['no passwords', sshd('PasswordAuthentication no'), /^SSH-AUTH .*PasswordAuthentication/, 'ops'],
    ['two factors', sshd('AuthenticationMethods publickey,password'), /^SSH-AUTH .*AuthenticationMethods/],
    ['a web server', replying('HTTP/1.1 400 Bad Request'), /^SSH-UNREACHABLE .*not an SSH.*HTTP\/1.1 400/],
    ['too many logins', replying('Exceeded MaxStartups'), /^SSH-UNREACHABLE .*MaxStartups.*Exceeded/],
  ])('%s', async (_name, command, cause, user) => {
    for (const text of await shown(await serve(command, user))) expect(text).toMatch(cause);
  });

  test.each<[string, string, RegExp]>([
    ['no login shell', 'usermod -s /usr/sbin/nologin ddb', /^SSH-COMMAND .*usermod -s.*not available/],
    ['expired password', 'chage -d 0 ddb', /password of ddb .*expired.*passwd ddb/],
    ['expired account', 'chage -E 1 ddb', /^SSH-AUTH .*account .*expired.*chage -E -1 ddb/],
  ])('%s', async (_name, change, cause) => {
    await onHost(0, `cp -p /etc/passwd /etc/shadow /root/; ${change}`);
    afterTest(0, 'mv /root/passwd /root/shadow /etc/');
    for (const text of await shown(await serve(sshd()))) expect(text).toMatch(cause);
  });

  test('the name lookup and the TCP connection, also from a jump host', async () => {
    const via = await sandboxTarget(0, 'ops');
    for (const from of [via, { ...via, via }]) {
      // The empty label fails without a query.
      expect(`${await shown({ ...from, address: 'no..name' })}`).toContain('The name lookup failed');
      expect(`${await shown({ ...from, port: 2 })}`).toContain('The TCP connection was refused');
    }
  });

  test('another service that keeps the connection open', async () => {
    const target = await serve(
      replying('').replace('c.recv(99); c.send(b""); c.close()', 'c.send(b"220 FTP")'),
    );
    await expect(connectHost(target, { timeoutMs: 1000 })).rejects.toMatchObject({
      detail: { seen: '220 FTP' },
    });
  });

  test('no terminal', async () => {
    const conn = await connect(await serve(sshd('PermitTTY no', 'MaxSessions 1')));
    const error = await conn.exec('true', { ...short, terminal: () => {} }).catch((thrown) => thrown);
    expect(error).toMatchObject({
      code: 'SSH-NO-SESSION',
      detail: { remedy: { en: expect.stringContaining('PermitTTY') } },
    });
    expect((await conn.exec('echo next', long)).stdout).toBe('next\n');
  });
});
