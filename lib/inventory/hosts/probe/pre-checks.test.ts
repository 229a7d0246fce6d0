import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { connectivityFindings } from './connectivity-findings';
import type { HostFacts } from './facts-schema';
import { type PlannedUse, preChecks } from './pre-checks';

const GB = 1024 ** 3;
const directory: HostFacts['directories'][number] = {
  path: '/opt/ddb',
  exists: true,
  other: false,
  entries: [],
  writable: true,
  realPath: '/opt/ddb',
  nearest: '/opt/ddb',
  nearestWritable: true,
  freeBytes: 100 * GB,
  freeInodes: 9e6,
  fsType: 'xfs',
};
const healthy: HostFacts = {
  gatheredAt: 0,
  hostname: 'h',
  addresses: ['10.0.0.80'],
  os: { id: 'debian', version: '12', name: 'Debian 12' },
  kernel: '6.1.0',
  arch: 'x86_64',
  cores: 16,
  memory: { totalBytes: 64 * GB, availableBytes: 60 * GB, swapBytes: 0 },
  mounts: [],
  openFiles: { soft: 1_000_000, hard: 1_000_000 },
  clock: { offsetMs: 20, uncertaintyMs: 10, synchronised: true, timezone: 'UTC' },
  user: { name: 'ddb', uid: 1000, home: '/home/ddb' },
  root: 'yes',
  tools: ['unzip', 'tar', 'wget', 'setsid', 'awk', 'df', 'base64', 'sha256sum', 'find', 'apt-get'],
  python: '3.11',
  listening: [{ address: '0.0.0.0', port: 22, pid: 1, process: 'sshd' }],
  dolphindb: [],
  firewalls: [],
  directories: [directory],
};
const plan: PlannedUse = { installDir: '/opt/ddb', ports: [8800, 8801], needBytes: GB, arch: 'x86_64' };
const found = (facts: Partial<HostFacts>, use: PlannedUse = {}) =>
  preChecks({ ...healthy, ...facts }, { ...plan, ...use }).map(
    ({ rule, severity, fix }) => `${severity} ${rule}${fix ? ` ${fix}` : ''}`,
  );
const killedAtLogout = { user: 'ddb', linger: false, setting: 'KillUserProcesses=yes' };
const toolsBut = (missing: string) => healthy.tools.filter((tool) => tool !== missing);
const dir = (change: Partial<typeof directory>) => ({ directories: [{ ...directory, ...change }] });

test('a healthy host has no findings, even when no deployment is planned yet', () => {
  expect(found({})).toEqual([]);
  expect(preChecks(healthy)).toEqual([]);
});

test.each<[string, Partial<HostFacts>, PlannedUse, string[]]>([
  ['a path with a space', {}, { installDir: '/opt/d b' }, ['error V-PTH-07']],
  ['a path with Chinese characters', {}, { installDir: '/数据' }, ['error V-PTH-07']],
  ['a directory that was not checked', {}, { installDir: '/opt/other' }, ['warning H-DIR-02']],
  ['a directory that is not empty', dir({ entries: ['server'] }), {}, ['error H-DIR-01']],
  [
    'a directory of another cluster',
    dir({ entries: ['server'], cluster: 'c2' }),
    { clusterId: 'c1' },
    ['error H-DIR-01'],
  ],
  [
    'what Deck has put there for this cluster',
    dir({ entries: ['server'], cluster: 'c1' }),
    { clusterId: 'c1' },
    [],
  ],
  ['a disk from which no program runs', dir({ noexec: true }), {}, ['error H-EXE-01']],
  ['a file in its place', dir({ exists: false, other: true }), {}, ['error H-DIR-01']],
  ['another user’s directory', dir({ writable: false }), {}, ['error V-PTH-15 create-install-dir']],
  [
    'the same without root',
    { ...dir({ writable: false }), root: 'no' },
    {},
    ['error V-PTH-15', 'info H-SUD-01'],
  ],
  ['a missing directory that can be made', dir({ exists: false, writable: false }), {}, []],
  ['too little space', dir({ freeBytes: 1000 }), {}, ['error H-DSK-01']],
  ['too few inodes', dir({ freeInodes: 50 }), {}, ['warning H-DSK-02']],
  ['no inodes', dir({ freeInodes: 0 }), {}, ['error H-DSK-02']],
  ['no inode limit', dir({ freeInodes: null }), {}, []],
  ['a network file system', dir({ fsType: 'nfs4' }), {}, ['warning V-PTH-10']],
  ['memory as disk', dir({ fsType: 'tmpfs' }), {}, ['warning H-FST-01']],
  ['another architecture', { arch: 'aarch64' }, {}, ['error V-UPG-08']],
  ['an unknown architecture', { arch: 'riscv64' }, {}, ['error H-ARC-01']],
  ['a kernel that is too old', { kernel: '2.6.18-8.el5' }, {}, ['error H-KRN-01']],
  ['the oldest kernel allowed', { kernel: '2.6.19' }, {}, []],
  [
    'little memory and swap',
    { memory: { totalBytes: 2 * GB, availableBytes: GB, swapBytes: GB } },
    {},
    ['warning H-MEM-01', 'info H-SWP-01'],
  ],
  ['few open files', { openFiles: { soft: 1024, hard: 4096 } }, {}, ['warning V-RES-12 raise-nofile']],
  ['few processes', { processes: { soft: 4096, hard: 63_000 } }, {}, ['warning H-LIM-01 raise-nproc']],
  ['unlimited processes', { processes: { soft: null, hard: null } }, {}, []],
  [
    'shared memory deleted at logout',
    { removesIpcOf: 'ddb', user: { name: 'ddb', uid: 1000, home: '/' } },
    {},
    ['info H-SES-02'],
  ],
  ['the same for a system user', { removesIpcOf: 'ddb', user: { name: 'ddb', uid: 999, home: '/' } }, {}, []],
  ['processes killed at logout, with sudo', { killedAtLogout }, {}, ['info H-SES-01']],
  ['the same without sudo', { killedAtLogout, root: 'no' }, {}, ['warning H-SES-01', 'info H-SUD-01']],
  [
    'the same with linger',
    { killedAtLogout: { ...killedAtLogout, linger: true }, root: 'no' },
    {},
    ['info H-SES-01', 'info H-SUD-01'],
  ],
  ['unlimited open files', { openFiles: { soft: null, hard: null } }, {}, []],
  [
    'a clock far off',
    { clock: { offsetMs: -5000, uncertaintyMs: 10, timezone: 'UTC' } },
    {},
    ['warning V-NET-10'],
  ],
  ['a clock that may be right', { clock: { offsetMs: 5000, uncertaintyMs: 4500, timezone: 'UTC' } }, {}, []],
  [
    'a taken port',
    { listening: [{ address: '::', port: 8800, pid: 5, process: 'java' }] },
    {},
    ['error H-PRT-01'],
  ],
  ['a clock too wrong to deploy', { clock: { ...healthy.clock, offsetMs: 90_000 } }, {}, ['error V-NET-10']],
  ['no find', { tools: toolsBut('find') }, {}, ['error H-TLS-01']],
  ['no unzip', { tools: toolsBut('unzip') }, {}, ['error H-TLS-02 install-unzip']],
  [
    'no unzip and no python',
    { tools: toolsBut('unzip'), python: undefined },
    {},
    ['error H-TLS-02 install-unzip'],
  ],
  ['no tar', { tools: toolsBut('tar') }, {}, ['error H-TLS-04 install-tar']],
  ['no setsid', { tools: toolsBut('setsid') }, {}, ['error H-TLS-01']],
  ['no downloader', { tools: toolsBut('wget') }, {}, ['info H-TLS-03']],
  ['firewalld', { firewalls: ['firewalld'] }, {}, ['info H-FWL-01 open-port']],
  ['hand-made rules', { firewalls: ['iptables'] }, {}, ['info H-FWL-01']],
  ['SELinux', { selinux: 'enforcing' }, {}, ['info H-SEL-01']],
  ['a wrong sudo password', { root: 'wrong-password' }, {}, ['warning H-SUD-01']],
  ['a credential without sudo', { root: 'no' }, {}, ['info H-SUD-01']],
])('%s', (_name, facts, use, expected) => {
  expect(found(facts, use)).toEqual(expected);
});

test('a server running in the target directory is an error, even through a symlink; other servers are info only', () => {
  const server = {
    pid: 7,
    user: 'ddb',
    startedAt: '1',
    exe: '/data/ddb/server/dolphindb',
    cwd: '',
    args: [],
    mode: 'agent',
    installDir: '/data/ddb',
  };
  const link = dir({ realPath: '/data/ddb' });
  expect(found({ ...link, dolphindb: [server] })).toEqual(['error H-PRC-01']);
  expect(found({ dolphindb: [server] })).toEqual(['info H-PRC-02']);
  // Processes from an interrupted run of the same cluster are not a conflict.
  const own = dir({ realPath: '/data/ddb', cluster: 'c1' });
  const listening = [{ address: '::', port: 8800, pid: 7, process: 'dolphindb' }];
  expect(found({ ...own, dolphindb: [server], listening }, { clusterId: 'c1' })).toEqual([]);
});

test.each([
  ['sudo: sorry, you must have a tty to run sudo', 'Defaults:ddb !requiretty'],
  ['sudo: a password is required', '“sudo with password”'],
  ['sudo-rs: interactive authentication is required', '“sudo with password”'],
  ['ddb is not in the sudoers file.', 'credential with sudo permissions'],
])('the finding quotes sudo’s error and gives a matching remedy: %s', (refusal, advice) => {
  expect(preChecks({ ...healthy, root: 'no', refusal })).toMatchObject([
    { rule: 'H-SUD-01', severity: 'warning', seen: refusal, remedy: { en: expect.stringContaining(advice) } },
  ]);
});

test('every finding has a message, a reason and a remedy in both languages', () => {
  const bad: HostFacts = {
    ...healthy,
    arch: 'riscv64',
    kernel: '2.4',
    memory: { totalBytes: GB, availableBytes: 0, swapBytes: GB },
    openFiles: { soft: 10, hard: 10 },
    clock: { offsetMs: 9e9, uncertaintyMs: 0, synchronised: false, timezone: '' },
    root: 'no',
    tools: [],
    python: undefined,
    selinux: 'enforcing',
    firewalls: ['ufw'],
    listening: [{ address: '::', port: 8800 }],
    ...dir({ entries: ['x'], writable: false, freeBytes: 1, freeInodes: 1, fsType: 'nfs' }),
  };
  const findings = preChecks(bad, plan);
  expect(findings.length).toBeGreaterThan(14);
  for (const finding of findings) {
    for (const text of [finding.message, finding.why, finding.remedy]) {
      expect(text?.en).toMatch(/^\S.*[.]$/su);
      expect(text?.zh).toMatch(/\p{Script=Han}.*。$/su);
    }
  }
  expect(findings.map(({ severity }) => severity)).toEqual(
    [...findings.map(({ severity }) => severity)].sort(
      (a, b) => ['error', 'warning', 'info'].indexOf(a) - ['error', 'warning', 'info'].indexOf(b),
    ),
  );
});

test('clock skew beyond the uncertainty produces one finding that names the two hosts furthest apart', () => {
  const clocks = {
    a: { offsetMs: -10, uncertaintyMs: 5 },
    b: { offsetMs: 2500, uncertaintyMs: 5 },
    c: { offsetMs: 0, uncertaintyMs: 5 },
  };
  expect(connectivityFindings(clocks, [], {})).toMatchObject([
    { rule: 'V-NET-10', message: { en: 'The clocks of a and b are 2.5 s apart.' } },
  ]);
  expect(connectivityFindings({ ...clocks, b: { offsetMs: 2500, uncertaintyMs: 2000 } }, [], {})).toEqual([]);
});

test('a port that is blocked for several hosts produces a single finding', () => {
  const reach = (from: string) => ({
    from,
    to: 'b',
    port: 8800,
    result: 'filtered' as const,
    behind: 'listening' as const,
    seen: 'no answer',
  });
  expect(connectivityFindings({}, [reach('a'), reach('c')], { b: ['firewalld'] })).toMatchObject([
    {
      rule: 'V-NET-09',
      host: 'b',
      fix: 'open-port',
      message: { en: expect.stringContaining('from a, c (no response)') },
    },
  ]);
});

test.each<[string, Partial<typeof directory>, string[]]>([
  ['writable', { entries: ['old'] }, []],
  ['missing, and the user can create it', { exists: false, writable: false }, []],
  [
    'missing, and only root can',
    { exists: false, nearestWritable: false },
    ['warning H-DIR-03 create-backup-dir'],
  ],
  ['full of another user’s files', { writable: false, entries: ['mysql'] }, ['warning H-DIR-03']],
  ['another user’s, and cannot be listed', { writable: false }, ['warning H-DIR-03']],
  ['a file', { exists: false, other: true }, ['warning H-DIR-03']],
])('a backup directory that is %s', (_, change, findings) => {
  const directories = [directory, { ...directory, ...change, path: '/备份' }];
  expect(found({ directories }, { backupDirs: ['/备份'] })).toEqual(findings);
});

test.each<[string, Partial<typeof directory>, string[]]>([
  ['missing, and the user can create it', { exists: false, writable: false }, []],
  ['a writable file, such as a log', { exists: false, other: true, nearestWritable: false }, []],
  ['missing, perhaps with its disk', { exists: false, nearestWritable: false }, ['error V-PTH-15']],
  ['another user’s', { writable: false }, ['error V-PTH-15']],
])('a node’s path that is %s', (_, change, findings) => {
  const directories = [directory, { ...directory, ...change, path: '/ssd/1' }];
  expect(found({ directories }, { dataPaths: ['/ssd/1'] })).toEqual(findings);
});

test.each([
  ['closed', 'ddb cannot enter /opt'],
  ['unmounted', 'that disk is not mounted'],
  ['read-only', 'mounted read-only'],
  ['file', 'is a file or a broken link'],
] as const)('a data path behind an obstacle (%s) is an error that names it', (kind, cause) => {
  const blocked = dir({ exists: false, nearestWritable: false, obstacle: { kind, path: '/opt' } });
  const findings = preChecks({ ...healthy, ...blocked }, { dataPaths: [directory.path] });
  expect(findings.filter(forbids)).toMatchObject([
    { rule: 'V-PTH-15', seen: '/opt', message: { en: expect.stringContaining(cause) } },
  ]);
});
