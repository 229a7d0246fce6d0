import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { clockOffset, readDate } from './clock';
import { parseLogout } from './logout';
import { parseFacts } from './parse-facts';
import { parseReached } from './reach-commands';

const out = (parts: Record<string, string>) =>
  Object.entries(parts)
    .map(([name, text]) => `@@deck ${name}\n${text}\n`)
    .join('');

const centos7 = out({
  clock: '1700000000123456789',
  host: 'node1\n3.10.0-1160.el7.x86_64\nx86_64\n48',
  addresses:
    'a 1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever\na 2: em1    inet 10.1.1.2/24 brd 10.1.1.255 scope global em1\\\na 2: em1    inet6 fe80::1/64 scope link \\',
  os: 'NAME="CentOS Linux"\nVERSION="7 (Core)"\nID="centos"\nID_LIKE="rhel fedora"\nVERSION_ID="7"\nPRETTY_NAME="CentOS Linux 7 (Core)"\n\nCENTOS_MANTISBT_PROJECT="CentOS-7"',
  memory:
    'MemTotal:       263782476 kB\nMemFree:        12345678 kB\nMemAvailable:   200000000 kB\nBuffers: 1 kB\nSwapTotal:       4194300 kB\nSwapFree: 4194300 kB',
  mounts: `Filesystem                Type     1024-blocks      Used  Available Capacity Mounted on
devtmpfs                  devtmpfs   131880212         0  131880212       0% /dev
tmpfs                     tmpfs      131891236     12312  131878924       1% /run
/dev/mapper/centos-root   xfs         52403200  20000000   32403200      39% /
nas:/export/data          nfs4     10737418240 100000000 10637418240       1% /mnt/nas share
/dev/sdb1                 xfs       3905109820 900000000 3005109820      24% /hdd/hdd0`,
  inodes: `Filesystem                 Inodes  IUsed     IFree IUse% Mounted on
/dev/mapper/centos-root  26214400 123456  26090944    1% /
nas:/export/data                0      0         0     - /mnt/nas share
/dev/sdb1               390700000   1000 390699000    1% /hdd/hdd0`,
  limits: '1024\n4096',
  user: 'dolphin\n1001\n/home/dolphin',
  tools: 'unzip\ntar\nwget\nss',
  python: '',
  timezone: 'CST\nNTP synchronized: yes',
  selinux: 'Enforcing',
  firewalls: 'firewalld\nfirewalld',
  listening: 'State      Recv-Q Send-Q Local Address:Port  Peer Address:Port\nLISTEN 0 128 *:22 *:*',
  processes: '',
  directories: 'dir\t/opt/ddb\tdir\tyes\t/data/ddb\t/opt/ddb\tyes\t1000\t\txfs\texec\tserver/x y/',
});

test('parses the facts of a CentOS 7 host', () => {
  expect(parseFacts(centos7)).toMatchObject({
    hostname: 'node1',
    kernel: '3.10.0-1160.el7.x86_64',
    cores: 48,
    addresses: ['10.1.1.2'],
    os: { id: 'centos', version: '7', name: 'CentOS Linux 7 (Core)' },
    memory: { totalBytes: 263782476 * 1024, availableBytes: 200000000 * 1024, swapBytes: 4194300 * 1024 },
    openFiles: { soft: 1024, hard: 4096 },
    clock: { timezone: 'CST', synchronised: true },
    user: { name: 'dolphin', uid: 1001 },
    firewalls: ['firewalld'],
    selinux: 'enforcing',
    python: undefined,
    listening: [{ address: '0.0.0.0', port: 22 }],
    directories: [
      {
        path: '/opt/ddb',
        realPath: '/data/ddb',
        entries: ['server', 'x y'],
        freeBytes: 1_024_000,
        freeInodes: null,
      },
    ],
  });
});

test('reports the memory limit of a container or slice instead of the machine’s total memory', () => {
  const machine = 'MemTotal: 67108864 kB\nMemAvailable: 60000000 kB\n';
  const seen = (limit: string) => parseFacts(out({ memory: `${machine}Limit: ${limit}` })).memory;
  expect(seen('8589934592')).toMatchObject({ totalBytes: 8589934592, availableBytes: 8589934592 });
  expect(seen('')).toMatchObject({ totalBytes: 67108864 * 1024 });
});

test('skips non-data mounts, keeps spaces in mount paths and adds inode counts', () => {
  const mounts = parseFacts(centos7).mounts;
  expect(mounts.map(({ path }) => path)).toEqual(['/', '/mnt/nas share', '/hdd/hdd0']);
  expect(mounts[0]).toMatchObject({
    fsType: 'xfs',
    freeBytes: 32403200 * 1024,
    inodes: 26214400,
    freeInodes: 26090944,
  });
  expect(mounts[1]).toEqual({
    device: 'nas:/export/data',
    fsType: 'nfs4',
    path: '/mnt/nas share',
    sizeBytes: 10737418240 * 1024,
    freeBytes: 10637418240 * 1024,
  });
});

test('the output collected as root takes precedence for ports and processes', () => {
  const root = out({
    firewalls: 'iptables',
    listening: 'LISTEN 0 128 *:22 *:* users:(("sshd",pid=7,fd=3))',
    processes: [
      '/proc/812/cmdline:./../dolphindb\0-console\x000\0-mode\0controller\0',
      '/proc/812/stat:812 (dolphindb) S 1 812',
      '/proc/813/cmdline:tail\0-f\0/data/ddb/server/dolphindb\0',
      '/proc/813/stat:813 (tail) S 1 812',
      'lrwxrwxrwx. 1 dolphin users 0 Dec 20 15:00 /proc/812/exe -> /data/ddb/server/dolphindb (deleted)',
      'lrwxrwxrwx. 1 dolphin users 0 Dec 20 15:00 /proc/812/cwd -> /data/ddb/server/clusterDemo',
    ].join('\n'),
  });
  const facts = parseFacts(centos7, root);
  expect(facts.listening).toEqual([{ address: '0.0.0.0', port: 22, process: 'sshd', pid: 7 }]);
  expect(facts.firewalls).toEqual(['firewalld', 'iptables']);
  expect(facts.dolphindb).toMatchObject([
    {
      pid: 812,
      user: 'dolphin',
      mode: 'controller',
      installDir: '/data/ddb',
      args: ['./../dolphindb', '-console', '0', '-mode', 'controller'],
    },
  ]);
});

test('parses unlimited open files, hostname -I output and an OS name from redhat-release', () => {
  const debian = parseFacts(
    out({
      limits: 'unlimited\nunlimited',
      addresses: 'a 10.0.0.80\na fd00::5\na ',
      timezone: 'UTC\nno',
      os: 'CentOS release 6.10 (Final)',
    }),
  );
  expect(debian.openFiles).toEqual({ soft: null, hard: null });
  expect(debian.addresses).toEqual(['10.0.0.80', 'fd00::5']);
  expect(debian.clock).toEqual({ timezone: 'UTC', synchronised: false });
  expect(debian.os).toEqual({ id: 'centos', version: '6.10', name: 'CentOS release 6.10 (Final)' });
});

test.each([
  ['no limit', 'Cpus_allowed_list:\t0-47\nOnline: 0-47\nQuota: max 100000\nQuota: -1 100000', 48],
  ['affinity', 'Cpus_allowed_list:\t0-3,8,24-26\nOnline: 0-47', 8],
  ['CPUs that are not plugged in', 'Cpus_allowed_list:\t40-127\nOnline: 0-47', 8],
  ['the lowest quota', 'Cpus_allowed_list:\t0-47\nQuota: 800000 100000\nQuota: 250000 100000', 3],
  ['half a core', 'Quota: 50000 100000', 1],
])('counts only the cores that a process may use: %s', (_, cpus, cores) => {
  expect(parseFacts(out({ host: 'n\n3.10\nx86_64\n48', cpus })).cores).toBe(cores);
});

test('parses the output of older versions of ss and df', () => {
  const facts = parseFacts(
    out({
      listening: `Recv-Q Send-Q Local Address:Port Peer Address:Port
0      128              :::22          :::*      users:(("sshd",1490,4))
LISTEN 0      128       *:8848         *:*      users:(("dolphindb",2203,9))`,
      mounts: '/dev/mapper/vg_data-lv_market\n              ext4   1000 400 600  40% /data',
    }),
  );
  expect(facts.listening).toEqual([
    { address: '::', port: 22, process: 'sshd', pid: 1490 },
    { address: '0.0.0.0', port: 8848, process: 'dolphindb', pid: 2203 },
  ]);
  expect(facts.mounts).toMatchObject([{ device: '/dev/mapper/vg_data-lv_market', path: '/data' }]);
});

test('the parsers never throw on arbitrary output', () => {
  fc.assert(
    fc.property(fc.string({ unit: 'binary' }), fc.nat(centos7.length), (noise, at) => {
      parseFacts(centos7.slice(0, at) + noise + centos7.slice(at), noise);
      parseReached(noise);
    }),
  );
});

describe('the clock', () => {
  test('parses timestamps with and without nanoseconds and rejects other text', () => {
    expect(readDate('1700000000123456789')).toBeCloseTo(1_700_000_000_123.457, 2);
    expect(readDate('1700000000')).toBe(1_700_000_000_500);
    expect(readDate('1700000000%N')).toBeUndefined();
    expect(readDate('x')).toBeUndefined();
  });

  test('the measured offset is within its uncertainty of the true offset for any network delay', () => {
    const delay = fc.integer({ min: 0, max: 2000 });
    fc.assert(
      fc.property(
        fc.integer({ min: -100_000, max: 100_000 }),
        delay,
        delay,
        delay,
        delay,
        (offset, there, run, back, back2) => {
          const sentAt = 1_700_000_000_000;
          const first = sentAt + there;
          const samples = [
            { hostMs: first + offset, arrivedAt: first + back },
            { hostMs: first + run + offset, arrivedAt: first + run + back2 },
          ];
          const seen = clockOffset(sentAt, samples);
          expect(Math.abs(seen.offsetMs - offset)).toBeLessThanOrEqual(seen.uncertaintyMs + 1);
        },
      ),
    );
  });
});

test.each([
  ['ddb', 'KillUserProcesses=yes', true],
  ['ddb', 'KillUserProcesses=no', false],
  ['', 'KillUserProcesses=yes', false],
  ['root', 'KillUserProcesses=yes', false],
  ['root', 'KillUserProcesses=yes\nKillExcludeUsers=ops', true],
  ['ddb', 'KillUserProcesses=yes\nKillExcludeUsers=root ddb\nKillOnlyUsers=ddb', false],
  ['ddb', 'KillUserProcesses=yes\nKillOnlyUsers=ddb2', false],
  ['ddb', 'KillUserProcesses=no\nKillOnlyUsers=ops ddb\nVersion=252 (252.38)', true],
  ['ddb', 'KillUserProcesses=no\nKillOnlyUsers=ddb\nVersion=219', false],
])('logind stops the processes of “%s” with %j: %s', (user, settings, isKilled) => {
  expect(parseLogout(`SessionUser=${user}\n${settings}\n`) !== undefined).toBe(isKilled);
});
