import { expect, test } from 'vitest';
import { nodeOf } from '@/lib/testing/operations/known';
import { unitFile } from '../process/systemd-unit';
import type { Inspection } from './inspect';
import { canBeOwnUnit, unitRole } from './launcher';
import { parseTable, type TableRow } from './process-table';
import { settingsFor } from './records';
import type { ProcessSettings } from './settings';
import { stopBlockers } from './stop-findings';
import type { LaunchRecord } from './store';
import { parseStopSettings } from './supervisor';
import { groupKillFindings } from './supervisor-findings';
import { parseUnitFacts } from './units';
import { unknownLaunchers } from './unknown-launchers';

const agent = nodeOf('agent1', 'agent');
const row = (pid: number, parent: number, name: string, more: Partial<TableRow> = {}): TableRow => ({
  pid,
  parent,
  group: pid,
  name,
  ...more,
});

function roleIn(unit: string, shown: string, rows: TableRow[]) {
  const table = rows.map((each) => ({ service: { unit }, ...each }));
  const { others: _, ...role } = unitRole(table, 10, parseUnitFacts({ unit }, `LoadState=loaded\n${shown}`));
  return Object.entries(role)
    .flatMap(([name, is]) => (is ? [name] : []))
    .join(' ');
}
const self = (parent = 1) => row(10, parent, 'dolphindb', { mode: 'agent' });
const worker = row(11, 10, 'dolphindb', { mode: 'datanode', alias: 'datanode1', group: 10 });
const controller = row(12, 1, 'dolphindb', { mode: 'controller' });

test.each([
  ['its own unit', 'a.service', 'MainPID=10', [self(), worker], 'launches endsWithProcess'],
  [
    'a unit with a wrapper',
    'a.service',
    'MainPID=5',
    [row(5, 1, 'bash'), self(5)],
    'launches endsWithProcess',
  ],
  [
    'a unit whose wrapper has a long name',
    'a.service',
    'MainPID=5',
    [row(5, 1, 'start-ddb-agent', { exe: '/usr/bin/bash' }), self(5)],
    'launches endsWithProcess',
  ],
  [
    'the unit of a program that is only named like a script',
    'a.service',
    'MainPID=5',
    [row(5, 1, 'keep.sh', { exe: '/usr/bin/perl' }), self(5), worker],
    'endsWithProcess',
  ],
  [
    'a tmux unit with other windows',
    'a.service',
    'MainPID=5',
    [row(5, 1, 'tmux: server', { exe: '/usr/bin/tmux' }), self(5), row(7, 5, 'feed')],
    'launches endsWithProcess shared',
  ],
  [
    'a unit whose wrapper has a side program',
    'a.service',
    'MainPID=5',
    [row(5, 1, 'bash'), self(5), row(7, 5, 'gateway')],
    'launches endsWithProcess shared',
  ],
  ['a transient unit', 'a.service', 'MainPID=10\nTransient=yes', [self()], 'launches endsWithProcess shared'],
  ['one unit for all', 'a.service', 'MainPID=0', [self(), controller], 'launches endsWithProcess shared'],
  [
    'a unit that also started nginx',
    'a.service',
    'MainPID=0',
    [self(), row(7, 1, 'nginx')],
    'launches endsWithProcess shared',
  ],
  [
    'a unit that another is bound to',
    'a.service',
    'MainPID=10\nBoundBy=b.service',
    [self(), row(7, 1, 'x', { service: { unit: 'b.service' } })],
    'launches endsWithProcess shared',
  ],
  ['rc-local', 'rc-local.service', 'MainPID=0', [self(), controller], 'shared'],
  [
    'rc-local that took it for its main process',
    'rc-local.service',
    'MainPID=10',
    [self(), worker],
    'endsWithProcess',
  ],
  [
    'cron',
    'cron.service',
    'MainPID=5\nRestart=on-failure',
    [row(5, 1, 'cron'), row(6, 5, 'sh'), self(6), worker],
    '',
  ],
  [
    'the unit of a daemon that ran the script',
    'salt-minion.service',
    'MainPID=5',
    [row(5, 1, 'python3'), self()],
    '',
  ],
])('classifies the systemd unit of an agent running in %s', (_, unit, shown, rows, role) => {
  expect(roleIn(unit, shown, rows)).toBe(role);
});

test('rc-local, cron, ssh and login sessions are never treated as a node’s own systemd unit', () => {
  const names = [
    'rc-local.service',
    'crond.service',
    'sshd@1-10.0.0.1:22.service',
    'user@1000.service',
    'session-3.scope',
    'sshfs-ddb.service',
  ];
  expect(names.filter(canBeOwnUnit)).toEqual(['sshfs-ddb.service']);
});

test('parses systemd units from cgroup v1 and v2, including the uid of a user unit', () => {
  const cgroups = [
    '1:name=systemd:/system.slice/a.service',
    '0::/user.slice/user-7.slice/user@7.service/app.slice/b.service',
    '0::/user.slice/user-7.slice/user@7.service/tmux-1.scope',
  ];
  const output = cgroups
    .map((line, at) => `PROC ${at + 2} 1 1 0 0 5 x y\n/proc/${at + 2}/cgroup:${line}`)
    .join('\n');
  expect(parseTable(output).map(({ service }) => service)).toEqual([
    { unit: 'a.service' },
    { unit: 'b.service', uid: 7 },
    undefined,
  ]);
});

test('supervisord is a blocker when stopping through it would stop another node or skip the safe shutdown', () => {
  const blocked = (config: string, stopped: string[] = []) => {
    const stop = parseStopSettings(`[program:other]\nstopsignal=KILL\n[program:ddb]\n${config}`, ['ddb']);
    const supervision = { program: 'ddb', reachable: true, child: self(), ...stop };
    const found = { pid: 10, table: [self(), worker], settings: {}, shells: [], supervision } as Inspection;
    return stopBlockers(agent, found, stopped).map(({ message }) => message.en);
  };
  expect(blocked('')).toEqual([]);
  expect(blocked('stopasgroup = true')).toEqual([expect.stringContaining('also stops datanode1')]);
  expect(blocked('stopasgroup = true', ['datanode1'])).toEqual([]);
  expect(blocked('stopsignal=KILL')).toEqual([expect.stringContaining('SIGKILL')]);
});

test('killasgroup is a warning while data nodes are in the agent’s process group', () => {
  const stop = parseStopSettings('[program:ddb]\nkillasgroup=true', ['ddb']);
  const found = { pid: 10, table: [self(), worker], supervision: { child: self(), ...stop } } as Inspection;
  expect(groupKillFindings(agent, found, [])).toMatchObject([{ rule: 'LAUNCH-SUPERVISOR-KILL' }]);
  expect(groupKillFindings(agent, found, ['datanode1'])).toEqual([]);
});

const program = (pid: number, parent: number, exe: string) =>
  row(pid, parent, 'any', { exe: `/usr/bin/${exe}` });

test.each([
  ['nothing', [], undefined, []],
  ['a script that runs once, under su', [program(5, 4, 'bash'), program(4, 1, 'su')], 'once', []],
  ['a prompt in any terminal', [program(5, 4, 'zsh'), program(4, 1, 'ttyd')], 'prompt', []],
  ['a script under cron', [program(5, 4, 'dash'), program(4, 1, 'cron')], 'once', []],
  ['a loop', [program(5, 1, 'bash')], 'restarts', ['script:bash']],
  ['a subshell without a script', [program(5, 1, 'bash')], 'unread', ['script:bash']],
  ['any other program', [program(5, 1, 'keeper')], undefined, ['parent:keeper']],
  ['a program above a script', [program(5, 4, 'bash'), program(4, 1, 'node')], 'once', ['parent:node']],
])('with %s above a node, Deck asks about what it does not understand', (_, above, does, keys) => {
  const table = [self(above[0]?.pid), ...above];
  const found = { pid: 10, table, settings: {}, shells: does ? [{ pid: 5, does }] : [] } as Inspection;
  expect(unknownLaunchers(found).map(({ key }) => key)).toEqual(keys);
  expect(stopBlockers(agent, found, [])).toHaveLength(keys.length);
  expect(stopBlockers(agent, found, [], { accepted: keys })).toEqual([]);
});

test('a node whose terminal would hang up on another node is blocked, unless that node is down by then', () => {
  const found = {
    pid: 10,
    table: [self(), worker],
    settings: {},
    shells: [],
    hungUp: [worker],
  } as Inspection;
  expect(stopBlockers(agent, found, [])).toMatchObject([{ rule: 'LAUNCH-TERMINAL' }]);
  expect(stopBlockers(agent, found, ['datanode1'])).toEqual([]);
});

test('what a unit runs after its stop is skipped or asked about', () => {
  const facts = (shown: string) =>
    parseUnitFacts({ unit: 'a.service' }, `LoadState=loaded\nMainPID=10\n${shown}`);
  const post = (command: string) => facts(`ExecStopPost={ path=x ; argv[]=${command} ; }`).postKills;
  expect([post('/opt/tidy'), post('/bin/rm -f /run/a.pid')]).toEqual([true, false]);
  const own = facts('OnSuccess=tidy.service\nSuccessAction=none');
  const found = { pid: 10, table: [self()], shells: [], unit: { ...own, ...unitRole([self()], 10, own) } };
  expect(unknownLaunchers(found as Inspection).map(({ key }) => key)).toEqual(['trigger:tidy.service']);
  const before = (command: string) => {
    const unit = { ...found.unit, ...facts(`ExecStartPre={ path=x ; argv[]=${command} ; }`) };
    return unknownLaunchers({ ...found, unit } as Inspection).map(({ key }) => key);
  };
  expect([before('/usr/bin/pkill -x dolphindb'), before('/bin/mkdir /run/skills')]).toEqual([
    ['start-kills:a.service'],
    [],
  ]);
});

test('a node in the cgroup of another daemon is a question, until it has commands', () => {
  const table = [self(), program(5, 1, 'monit')].map((each) => ({
    ...each,
    service: { unit: 'monit.service' },
  }));
  const facts = parseUnitFacts({ unit: 'monit.service' }, 'LoadState=loaded\nMainPID=5');
  const unit = { ...facts, ...unitRole(table, 10, facts) };
  const found = { pid: 10, table, settings: {}, shells: [], unit } as Inspection;
  expect(stopBlockers(agent, found, [])).toMatchObject([{ rule: 'LAUNCH-UNKNOWN' }]);
  const commands = { start: 'up', stop: 'down', root: false };
  expect(stopBlockers(agent, found, [], { commands, accepted: [] })).toEqual([]);
});

const record = {
  dir: '/data/ddb',
  settings: {
    cwd: '/data/ddb/server',
    command: ['/data/ddb/server/dolphindb', '-localSite', 'old:1:agent1', '-home', '/data/ddb2'],
    environment: ['TZ=Asia/Shanghai', 'SSH_TTY=/dev/pts/0', 'LD_LIBRARY_PATH=/oracle:/data/ddb/server'],
    stdout: '/data/ddb/agent.out',
    umask: '0027',
  } as ProcessSettings,
} as LaunchRecord;

test('a moved node keeps its command line, with its new address and directory', () => {
  expect(settingsFor(agent, { record, source: 'moved' })).toMatchObject({
    command: [
      '/opt/dolphindb/server/dolphindb',
      '-localSite',
      `${agent.address}:${agent.port}:agent1`,
      '-home',
      '/data/ddb2',
    ],
    cwd: '/opt/dolphindb/server',
    stdout: '/opt/dolphindb/agent.out',
  });
});

test('a new node inherits a peer’s environment and umask, but not its command line, output file or session', () => {
  const settings = settingsFor(agent, { record, source: 'peer' });
  expect(settings).toMatchObject({
    environment: ['TZ=Asia/Shanghai', 'LD_LIBRARY_PATH=/oracle:/opt/dolphindb/server'],
    umask: '0027',
    cwd: '/opt/dolphindb/server/clusterDemo',
  });
  expect(settings.command.join(' ')).toContain('-mode agent -home data');
  expect(settings.stdout).toBeUndefined();
});

test('Deck’s systemd unit sets a numeric open-files limit, which systemd 219 does not lower', () => {
  expect(unitFile(agent, 'ddb')).toContain('\nLimitNOFILE=1048576\n');
});
