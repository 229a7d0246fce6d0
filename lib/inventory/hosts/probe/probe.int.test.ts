import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { closeAfter } from '@/lib/core/async/closing';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { afterTest, faultInTest } from '@/lib/testing/faults';
import { connectAs, onHost, sandboxHost, until } from '@/lib/testing/ssh/sandbox';
import { type BetweenHost, checkConnectivity } from './connectivity';
import { HostFacts } from './facts-schema';
import { applyFix } from './fix';
import { gatherFacts } from './gather';
import { preChecks } from './pre-checks';

let ddb: HostConnection;
beforeAll(async () => {
  ddb = await connectAs(0, 'ddb');
});
afterAll(() => ddb?.close());

const rules = (findings: { rule: string }[]) => findings.map(({ rule }) => rule);

describe('facts', () => {
  test('gathered facts match the host and survive a JSON round trip', async () => {
    const facts = await gatherFacts(ddb, { directories: ['/opt/dolphindb'] });
    expect(HostFacts.parse(JSON.parse(JSON.stringify(facts)))).toEqual(JSON.parse(JSON.stringify(facts)));
    expect(facts).toMatchObject({
      hostname: await onHost(0, 'hostname'),
      arch: await onHost(0, 'uname -m'),
      root: 'yes',
      user: { name: 'ddb', home: '/home/ddb' },
    });
    expect(facts.cores).toBe(Number(await onHost(0, 'nproc')));
    expect(facts.addresses).toContain(sandboxHost(0));
    expect(facts.openFiles.soft).toBe(Number(await onHost(0, "runuser -u ddb -- sh -c 'ulimit -Sn'")));
    expect(facts.listening).toContainEqual(expect.objectContaining({ port: 22, process: 'sshd' }));
    expect(facts.tools).toEqual(expect.arrayContaining(['unzip', 'setsid', 'sudo', 'ss', 'sha256sum']));
    expect(Math.abs(facts.clock.offsetMs)).toBeLessThanOrEqual(facts.clock.uncertaintyMs + 2);
  });

  test('facts are gathered for a user without sudo, and root access is reported as unavailable', async () => {
    const ops = await connectAs(0, 'ops');
    const facts = await gatherFacts(ops);
    expect(facts.root).toBe('no');
    expect(facts.listening).toContainEqual({ address: '0.0.0.0', port: 22 });
    ops.close();
  });

  test('when sudo requires a terminal, the finding quotes its error and suggests the sudoers line that fixes it', async () => {
    await onHost(0, "echo 'Defaults:ddb requiretty' >/etc/sudoers.d/tty; chmod 440 /etc/sudoers.d/tty");
    afterTest(0, 'rm /etc/sudoers.d/tty');
    expect(preChecks(await gatherFacts(ddb)).find(({ rule }) => rule === 'H-SUD-01')).toMatchObject({
      seen: 'sudo: sorry, you must have a tty to run sudo',
      remedy: { en: expect.stringContaining('Defaults:ddb !requiretty') },
    });
  });

  test('detects running servers with their installation and mode, and used ports with their owning process', async () => {
    await onHost(
      0,
      'mkdir -p /srv/inst/server/clusterDemo && cp "$(readlink -f "$(command -v python3)")" /srv/inst/server/dolphindb',
    );
    await onHost(
      0,
      'cd /srv/inst/server/clusterDemo && (setsid ./../dolphindb -m http.server 18800 -mode controller </dev/null >/dev/null 2>&1 &) ; setsid ./../dolphindb -c \'import http.server,socketserver; socketserver.TCPServer(("",18801),http.server.SimpleHTTPRequestHandler).serve_forever()\' -mode agent </dev/null >/dev/null 2>&1 &',
    );
    afterTest(0, 'pkill -f "^./../dolphindb" ; rm -rf /srv/inst');
    const planned = { installDir: '/srv/inst', ports: [18801, 18802] };
    const facts = await until(async () => {
      const seen = await gatherFacts(ddb, { directories: ['/srv/inst'] });
      // `ss` lists owners before sockets, so a socket opened in between has no owner.
      return seen.listening.some((at) => at.port === 18801 && at.process) ? seen : undefined;
    }, 'the server listens and has an owner');
    const findings = preChecks(facts, planned);
    expect(rules(findings)).toEqual(expect.arrayContaining(['H-DIR-01', 'H-PRC-01', 'H-PRT-01']));
    expect(findings.find(({ rule }) => rule === 'H-PRC-01')?.seen).toMatch(
      /pid \d+ root agent \/srv\/inst\/server\/dolphindb/,
    );
    expect(findings.find(({ rule }) => rule === 'H-PRT-01')).toMatchObject({
      severity: 'error',
      seen: expect.stringContaining('0.0.0.0:18801 dolphindb (pid '),
    });
  });
});

describe('remedies', () => {
  test('creates a writable installation directory for the user, and the fix is safe to repeat', async () => {
    const installDir = '/opt/deck-fix/dolphindb';
    const check = async () =>
      preChecks(await gatherFacts(ddb, { directories: [installDir] }), { installDir });
    expect((await check()).find(({ rule }) => rule === 'V-PTH-15')).toMatchObject({
      fix: 'create-install-dir',
    });
    await applyFix(ddb, 'create-install-dir', { installDir });
    await applyFix(ddb, 'create-install-dir', { installDir });
    expect(rules(await check())).not.toContain('V-PTH-15');
    expect(await onHost(0, `stat -c '%U %a' ${installDir}`)).toBe('ddb 755');
    await onHost(0, `touch ${installDir}/theirs; chown root: ${installDir}`);
    await expect(applyFix(ddb, 'create-install-dir', { installDir })).rejects.toMatchObject({
      code: 'HOST-FIX-FAILED',
    });
    expect(await onHost(0, `stat -c %U ${installDir}; rm -r /opt/deck-fix`)).toBe('root');
  });

  test('a directory that the user cannot reach is not reported as created', async () => {
    await onHost(0, 'mkdir -m 700 /opt/deck-closed');
    afterTest(0, 'rm -r /opt/deck-closed');
    await expect(applyFix(ddb, 'create-install-dir', { installDir: '/opt/deck-closed/ddb' })).rejects.toThrow(
      'user ddb cannot write to it because of the permissions on /opt/deck-closed.',
    );
  });

  test('rejects unsafe arguments and unknown fixes', async () => {
    for (const installDir of ['/', '/opt/../etc', '/opt/a b', 'opt/x', "/opt/';id", undefined]) {
      await expect(applyFix(ddb, 'create-install-dir', { installDir })).rejects.toMatchObject({
        code: 'HOST-FIX-ARGS',
      });
    }
    await expect(applyFix(ddb, 'open-port', { ports: [70_000] })).rejects.toMatchObject({
      code: 'HOST-FIX-ARGS',
    });
    await expect(applyFix(ddb, 'rm', {})).rejects.toMatchObject({ code: 'HOST-FIX-UNKNOWN' });
  });

  test('raises the open-files limit for new connections if the host allows it, and otherwise writes no limits file', async () => {
    const file = '/etc/security/limits.d/90-dolphindb-deck.conf';
    const possible =
      (await onHost(0, "sh -c 'ulimit -Hn 102400' 2>/dev/null && echo yes || echo no")) === 'yes';
    const outcome = applyFix(ddb, 'raise-nofile');
    if (possible) await outcome;
    else await expect(outcome).rejects.toMatchObject({ code: 'HOST-FIX-FAILED' });
    expect(await onHost(0, `[ -e ${file} ] && echo there || echo none`)).toBe(possible ? 'there' : 'none');
    const again = await connectAs(0, 'ddb');
    const soft = (await gatherFacts(again)).openFiles.soft ?? Number.POSITIVE_INFINITY;
    if (possible) expect(soft).toBeGreaterThanOrEqual(102_400);
    again.close();
    await onHost(0, `rm -f ${file}`);
  });

  test('raises a low process limit for new connections, and keeps the open-files limit in the same file', async () => {
    const [low, own] = ['20-nproc.conf', '90-dolphindb-deck.conf'].map(
      (name) => `/etc/security/limits.d/${name}`,
    );
    await onHost(0, `echo '* soft nproc 4096' >${low}; echo 'ddb soft nofile 2000' >${own}`);
    afterTest(0, `rm ${low} ${own}`);
    const facts = async () => closeAfter(await connectAs(0, 'ddb'), (conn) => gatherFacts(conn));
    expect(preChecks(await facts()).find(({ rule }) => rule === 'H-LIM-01')).toMatchObject({
      fix: 'raise-nproc',
    });
    await applyFix(ddb, 'raise-nproc');
    const after = await facts();
    expect(rules(preChecks(after))).not.toContain('H-LIM-01');
    expect(after.openFiles.soft).toBe(2000);
  });

  test('warns that logind stops a user’s processes at logout, until the remedy is followed', async () => {
    const dir = '/etc/systemd/logind.conf.d';
    const restart = 'systemctl restart systemd-logind';
    await onHost(
      0,
      `mkdir -p ${dir}; printf '[Login]\\nKillOnlyUsers=ops\\nRemoveIPC=yes\\n' >${dir}/kill.conf; ${restart}`,
    );
    afterTest(
      0,
      `loginctl disable-linger ops; systemctl stop user@$(id -u ops); systemctl mask -q user@.service; rm ${dir}/kill.conf; ${restart}`,
    );
    const found = async (user: 'ops' | 'dba', code = 'H-SES-01') =>
      preChecks(await closeAfter(await connectAs(0, user), (conn) => gatherFacts(conn))).find(
        ({ rule }) => rule === code,
      );
    expect(await found('dba')).toBeUndefined();
    expect(await found('ops', 'H-SES-02')).toMatchObject({ seen: 'RemoveIPC=yes' });
    const warning = await found('ops');
    expect(warning).toMatchObject({ severity: 'warning', seen: 'KillOnlyUsers=ops' });
    await onHost(0, /“(.*)”/.exec(warning?.remedy?.en ?? '')?.[1] ?? 'false');
    expect(await found('ops', 'H-SES-02')).toBeUndefined();
    // The sandbox has no user services until they are unmasked.
    expect(await found('ops')).toMatchObject({ severity: 'warning' });
    await onHost(0, 'systemctl unmask -q user@.service; systemctl start user@$(id -u ops)');
    expect(await found('ops')).toMatchObject({ severity: 'info' });
  });

  test('installing unzip succeeds when it is already present, and a missing unzip is a warning with a fix', async () => {
    await applyFix(ddb, 'install-unzip');
    await onHost(0, 'mv /usr/bin/unzip /usr/bin/unzip.away');
    afterTest(0, 'mv /usr/bin/unzip.away /usr/bin/unzip');
    const findings = preChecks(await gatherFacts(ddb));
    expect(findings.find(({ rule }) => rule === 'H-TLS-02')).toMatchObject({
      severity: 'warning',
      fix: 'install-unzip',
    });
  });

  test('opening a port fails when neither firewalld nor ufw is active', async () => {
    await expect(applyFix(ddb, 'open-port', { ports: [8800] })).rejects.toMatchObject({
      code: 'HOST-FIX-FAILED',
    });
  });
});

describe('connectivity between hosts', () => {
  let hosts: BetweenHost[];
  beforeAll(async () => {
    hosts = await Promise.all(
      [0, 1, 2].map(async (index) => ({
        hostId: `h${index}`,
        address: sandboxHost(index),
        conn: await connectAs(index, 'ddb'),
      })),
    );
  });
  afterAll(() => {
    for (const { conn } of hosts ?? []) conn.close();
  });
  const planned = (ports: number[]) =>
    hosts.flatMap(({ address }) => ports.map((port) => ({ address, port })));

  test('verifies open ports from every other host, finds no clock skew and leaves no listeners running', async () => {
    const result = await checkConnectivity(hosts, planned([18800, 18801, 22]), { timeoutMs: 60_000 });
    expect(result.reaches).toHaveLength(18);
    expect(result.reaches.every((reach) => reach.result === 'ok')).toBe(true);
    expect(result.reaches.find(({ port }) => port === 22)?.behind).toBe('denied');
    expect(result.reaches.find(({ port }) => port === 18800)?.behind).toBe('listening');
    expect(result.findings).toEqual([]);
    for (const index of [0, 1, 2])
      expect(
        await onHost(
          index,
          "ss -Hltn 'sport >= 18800 and sport <= 18801'; pgrep -f '[s]ocket.socket' || true",
        ),
      ).toBe('');
  });

  test('a port that is already in use is tested against its existing listener', async () => {
    await onHost(0, 'setsid python3 -m http.server 18803 --bind 0.0.0.0 </dev/null >/dev/null 2>&1 &');
    await onHost(1, 'setsid python3 -m http.server 18803 --bind 127.0.0.1 </dev/null >/dev/null 2>&1 &');
    try {
      for (const index of [0, 1])
        await until(() => onHost(index, "ss -Hltn 'sport = :18803'"), 'server listens');
      const result = await checkConnectivity(hosts, planned([18803]));
      expect(result.reaches.filter(({ to }) => to === sandboxHost(0))).toMatchObject([
        { behind: 'taken', result: 'ok' },
        { behind: 'taken', result: 'ok' },
      ]);
      expect(result.findings).toMatchObject([
        {
          rule: 'V-NET-09',
          host: sandboxHost(1),
          message: { en: expect.stringContaining('listens on another IP address') },
        },
      ]);
    } finally {
      for (const index of [0, 1]) await onHost(index, "pkill -f '[h]ttp.server 18803'");
    }
  });

  test('a port that a firewall drops or rejects is reported on the right host, and the firewall is named for a drop', async () => {
    await faultInTest(1, 'firewall', '18800', 'drop');
    await faultInTest(2, 'firewall', '18801', 'reject');
    const result = await checkConnectivity(hosts, planned([18800, 18801]));
    const bad = result.reaches
      .filter((reach) => reach.result !== 'ok')
      .map(({ to, port, result: how }) => `${to} ${port} ${how}`);
    expect(new Set(bad)).toEqual(
      new Set([`${sandboxHost(1)} 18800 filtered`, `${sandboxHost(2)} 18801 refused`]),
    );
    const [dropped, rejected] = result.findings;
    expect(dropped).toMatchObject({ rule: 'V-NET-09', severity: 'error', host: sandboxHost(1) });
    expect(dropped?.message.en).toMatch(/firewall \(.*(iptables|nftables).*\) on 10\.0\.0\.81/);
    expect(rejected).toMatchObject({ host: sandboxHost(2) });
  });

  test('a port that the user may not listen on is reported as not tested', async () => {
    const result = await checkConnectivity(hosts.slice(0, 2), [{ address: sandboxHost(0), port: 999 }]);
    expect(result.reaches).toMatchObject([{ from: sandboxHost(1), behind: 'denied', result: 'unknown' }]);
    expect(rules(result.findings)).toEqual(['H-NET-01']);
  });

  test('a cancelled check stops the listeners that it started', async () => {
    await faultInTest(1, 'firewall', '18800', 'drop');
    const stop = new AbortController();
    const listening = () => onHost(1, "ss -Hltn 'sport = :18800'");
    let before = '';
    // Cancels when the first host is about to connect, which is after all listeners have started.
    const first = hosts[0] as BetweenHost;
    const exec: HostConnection['exec'] = async (command, options) => {
      if (options.label === 'reach other hosts') {
        before = await listening();
        stop.abort();
      }
      return first.conn.exec(command, options);
    };
    const watched = [{ ...first, conn: { exec } as HostConnection }, ...hosts.slice(1)];
    // The listeners would outlive this test if only their own time limit stopped them.
    const checking = checkConnectivity(watched, planned([18800]), {
      signal: stop.signal,
      timeoutMs: 3_600_000,
    });
    await expect(checking).rejects.toMatchObject({ code: 'SSH-CANCELLED' });
    expect(before).toContain(':18800');
    await until(async () => (await listening()) === '', 'listener gone');
  });
});
