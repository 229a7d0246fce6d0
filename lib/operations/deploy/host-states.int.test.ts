// The usual states of a server before its first deployment. Each must work, or be named for what it is.
import { afterEach, describe, expect, onTestFinished, test } from 'vitest';
import { claim } from '@/lib/cluster/installations/claim';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { allowRetry } from '@/lib/core/access/login-guard';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { applyFix } from '@/lib/inventory/hosts/probe/fix';
import { gatherFacts } from '@/lib/inventory/hosts/probe/gather';
import { preChecks } from '@/lib/inventory/hosts/probe/pre-checks';
import type { HostConnection, SshTarget } from '@/lib/protocols/ssh/types';
import { afterTest } from '@/lib/testing/faults';
import { connectAs, onHost, sandboxEnv, sandboxHost, short } from '@/lib/testing/ssh/sandbox';

const told = ({ rule, message, remedy, seen, fix }: Finding): string =>
  [rule, message.en, remedy?.en, seen, fix].filter(Boolean).join(' | ').replaceAll('\n', ' ');
const failure = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => 'worked',
    (error) => told(findingOf(error)),
  );

async function connect(
  user: 'root' | 'ddb' | 'ops' | 'dba',
  change?: Partial<SshTarget>,
): Promise<HostConnection> {
  const conn = await connectAs(0, user, change);
  onTestFinished(() => conn.close());
  return conn;
}
async function change(command: string, undo: string): Promise<void> {
  afterTest(0, undo);
  await onHost(0, command);
}
const sudoers = (rule: string): Promise<void> =>
  change(`echo '${rule}' >/etc/sudoers.d/state; chmod 440 /etc/sudoers.d/state`, 'rm /etc/sudoers.d/state');
const profile = (line: string): Promise<void> =>
  change(`sed -i '1i ${line}' /home/ddb/.bashrc`, 'sed -i 1d /home/ddb/.bashrc');
const opsAsDdb = (sudo: SshTarget['sudo']): Promise<HostConnection> =>
  connect('ops', { sudo, sudoPassword: sandboxEnv('SANDBOX_OPS_PASSWORD'), workAs: 'ddb' });

afterEach(() => allowRetry(`${sandboxHost(0)}:22`));

describe('sudo', () => {
  test.each(['nopasswd', 'password'] as const)(
    'a rule for su alone is no wrong password (%s)',
    async (mode) => {
      await sudoers('ops ALL=(root) NOPASSWD: /usr/bin/su - ddb');
      const text = await failure(gatherFacts(await opsAsDdb(mode)));
      expect(text).toMatch(/^SSH-NO-SUDO .*as ddb.*“ops ALL=\(ddb\) NOPASSWD: \/bin\/sh”/);
      expect(text).not.toContain('_c=');
    },
  );

  test('the advised rule is enough, and the lack of root is the login’s', async () => {
    await sudoers('ops ALL=(ddb) NOPASSWD: /bin/sh');
    const facts = await gatherFacts(await opsAsDdb('nopasswd'), { login: 'ops' });
    expect(facts.user.name).toBe('ddb');
    expect(preChecks(facts).map(told).join('\n')).toMatch(/^H-SUD-01 .*ops ALL=\(root\)/m);
  });

  test('a password is asked for, checked and kept out of the output', async () => {
    const asRoot = async (how: Partial<SshTarget>) =>
      (await connect('dba', how)).exec('id -u', { ...short, root: true });
    expect(await failure(asRoot({ sudo: 'nopasswd' }))).toContain('“sudo with password”');
    expect(await asRoot({})).toMatchObject({ stdout: '0\n', stderr: '' });
    expect(await failure(asRoot({ sudoPassword: 'mistyped' }))).toMatch(/^SSH-SUDO-PASSWORD/);
  });

  test('a command in a terminal gets past the password', async () => {
    const conn = await connect('dba', { workAs: 'ops' });
    const result = await conn.exec('id -un', { timeoutMs: 10_000, terminal: () => {} });
    expect([result.stdout.trim(), result.stderr]).toEqual(['ops', '']);
  });

  test('NOEXEC', async () => {
    await sudoers('ops ALL=(ALL) NOPASSWD: NOEXEC: ALL');
    expect(await failure(gatherFacts(await opsAsDdb('nopasswd')))).toMatch(/^SSH-NO-SUDO .*NOEXEC/);
  });

  test('not installed', async () => {
    await change('mv /usr/bin/sudo /root/', 'mv /root/sudo /usr/bin/');
    expect(await failure(gatherFacts(await opsAsDdb('nopasswd')))).toContain('sudo is not installed');
  });

  test.each(['root', 'ddb'] as const)('%s cannot work as a user that does not exist', async (login) => {
    const conn = await connect(login, { workAs: 'nemo' });
    expect(await failure(gatherFacts(conn))).toMatch(/nemo does not exist.*useradd -m nemo/);
  });
});

describe('login and shell', () => {
  test('a rejected key names certificates, also while Deck no longer sends it', async () => {
    await change('mv /home/ddb/.ssh /root/ddb-ssh', 'mv /root/ddb-ssh /home/ddb/.ssh');
    for (const _attempt of [1, 2])
      expect(await failure(connect('ddb'))).toMatch(/authorized_keys.*SSH certificates/);
  });

  test('a profile that waits for input', async () => {
    await profile('echo Choose a menu item; read item');
    const text = await failure((await connect('ddb')).exec('true', { timeoutMs: 2000 }));
    expect(text).toMatch(/^SSH-TIMEOUT .*login shell.*Choose a menu item/);
  });

  const SFTP = '/usr/lib/openssh/sftp-server';
  const sftp = (line: string): Promise<void> =>
    change(
      `mv ${SFTP} ${SFTP}.real; printf '#!/bin/sh\\n${line}' >${SFTP}; chmod 755 ${SFTP}`,
      `mv ${SFTP}.real ${SFTP}`,
    );

  test.each<[string, 'ddb' | 'dba', () => Promise<void>]>([
    ['a chatty profile', 'ddb', () => profile('seq 50000; echo Welcome >&2; echo again')],
    ['a profile that breaks PATH', 'ddb', () => profile('export PATH=/opt/java/bin')],
    ['no home directory', 'dba', () => change('mv /home/dba /home/away', 'mv /home/away /home/dba')],
    ['read-only SFTP', 'ddb', () => sftp('exec $0.real -R')],
    ['SFTP that never answers', 'ddb', () => sftp('cat >/dev/null')],
  ])('facts and files arrive with %s', async (_name, user, arrange) => {
    await arrange();
    afterTest(0, 'rm -f /tmp/state');
    const conn = await connect(user);
    await conn.writeFile('/tmp/state', 'text', short);
    expect(`${await conn.readFile('/tmp/state', short)}`).toBe('text');
    expect(await gatherFacts(conn)).toMatchObject({ root: 'yes', user: { name: user } });
  });
});

describe('the installation directory', () => {
  const installDir = '/srv/state/ddb';
  const arrange = (command: string): Promise<void> =>
    change(`mkdir /srv/state; cd /srv/state; ${command}`, 'umount /srv/state; rm -rf /srv/state');
  const errors = async (conn: HostConnection): Promise<string[]> =>
    preChecks(await gatherFacts(conn, { directories: [installDir] }), { installDir })
      .filter(({ severity }) => severity === 'error')
      .map(told);
  const claimed = (conn: HostConnection): Promise<string> =>
    failure(claim(inspectionContext('c', conn), installDir, { clusterId: 'c', clusterName: 'c' }));

  test('a new disk is empty for the check, its fix and the deployment', async () => {
    await arrange('mkdir -p ddb/lost+found ddb/.snapshot; touch ddb/..deck.json.deck-0a1b');
    const conn = await connect('ddb');
    expect(await errors(conn)).toEqual([expect.stringMatching(/^V-PTH-15 .*create-install-dir$/)]);
    await applyFix(conn, 'create-install-dir', { installDir });
    expect(await errors(conn)).toEqual([]);
    expect(await claimed(conn)).toBe('worked');
  });

  test('one that the user cannot list is not taken for empty', async () => {
    await arrange('mkdir -m 700 ddb; touch ddb/theirs');
    expect(await claimed(await connect('ddb'))).toMatch(/^DEPLOY-OCCUPIED .*theirs/);
    expect(await onHost(0, `stat -c %U ${installDir}`)).toBe('root');
  });

  test.each([
    ['mount -t tmpfs -o ro tmpfs /srv/state', /mounted read-only/],
    ['mount -t tmpfs -o noexec tmpfs /srv/state', /^H-EXE-01/],
    ['install -d -o ddb ddb; chmod 700 .', /cannot enter \/srv\/state,.*chmod o\+x \/srv\/state/],
    ['chown ddb .; ln -s /mnt/gone ddb', /ddb is a file or a broken link/],
    ['cd /; rmdir /srv/state; touch /srv/state', /state is a file or a broken link/],
  ])('after “%s”', async (command, cause) => {
    await arrange(command);
    expect(await errors(await connect('ddb'))).toEqual([expect.stringMatching(cause)]);
  });
});
