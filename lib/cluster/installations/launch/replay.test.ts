import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, readFileSync, readlinkSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { nodeOf } from '@/lib/testing/operations/known';
import { dirForTest } from '@/lib/testing/temp-dir';
import { notInheritedCommand, notInheritedFindings } from './inherited';
import { linksCommand, parseLinks, relinkScript } from './links';
import { replayCommand, replayScript, withoutConsole } from './replay';
import { parseScheduling } from './scheduling';
import { limitsAbove, limitsWithin, type ProcessSettings, parseSettings, settingsCommand } from './settings';
import { offsetCommand, parseOffsets } from './time-zones';

const sh = (command: string, input?: Buffer) =>
  execFileSync('sh', ['-c', command], { input }).toString('latin1');
const tempDir = () => realpathSync(dirForTest('launch-'));

async function sleeper(env: Record<string, string>, cwd = '/'): Promise<number> {
  const child = spawn('/bin/sleep', ['60'], { env: env as NodeJS.ProcessEnv, cwd, stdio: 'ignore' });
  onTestFinished(() => void child.kill());
  // The spawn event can come before the kernel has set the new command line.
  await expect.poll(() => readFileSync(`/proc/${child.pid}/cmdline`, 'utf8')).toContain('/bin/sleep');
  return child.pid as number;
}

async function replayed(settings: Partial<ProcessSettings>, until: string): Promise<string> {
  const dir = tempDir();
  const all = { cwd: dir, environment: [], limits: {}, ...settings } as ProcessSettings;
  sh(replayCommand(all), replayScript(all, { fallbackOutput: `${dir}/out`, envSplits: true }));
  const output = () => readFileSync(`${dir}/out`, 'latin1');
  await expect.poll(output).toContain(until);
  return output();
}

test('a process starts with exactly the recorded variables, whatever their names and bytes', async () => {
  const environment = [
    'QUOTES=it\'s "x" $HOME `id` \\n',
    'LINES=a\nb\n',
    'GBK=\xb9\xc9\xc6\xb1',
    'EMPTY=',
    'EQUALS=a=b',
    "my.it's-odd=x y $z",
    'BASH_FUNC_module%%=() { :; }',
    'PWD=/elsewhere',
    'SHLVL=3',
    'UID=7',
    'PATH=/nowhere',
  ];
  const output = await replayed(
    { environment: [...environment, 'NOTIFY_SOCKET=/run/x'], command: ['/usr/bin/env', '-0'] },
    'PATH=',
  );
  expect(output.split('\0').filter(Boolean).sort()).toEqual(environment.toSorted());
});

test('CPU affinity, nice and oom_score_adj are read from one process and given to the next', async () => {
  const tuned = spawn('sh', ['-c', 'echo 321 >/proc/$$/oom_score_adj; exec nice -n 7 taskset -c 0 sleep 60']);
  onTestFinished(() => void tuned.kill());
  // During each exec, the kernel shows an empty command line and environment. So wait for the last one.
  await expect.poll(() => readFileSync(`/proc/${tuned.pid}/cmdline`, 'utf8').split('\0')[0]).toBe('sleep');
  const { scheduling } = parseSettings(sh(settingsCommand(tuned.pid)), 0);
  expect(scheduling).toMatchObject({ nice: expect.any(Number), oomScoreAdj: 321 });
  const show = 'grep Cpus_allowed_list /proc/self/status; nice; cat /proc/self/oom_score_adj';
  const environment = ['PATH=/usr/bin:/bin'];
  expect(await replayed({ scheduling, environment, command: ['/bin/sh', '-c', show] }, '321')).toBe(
    `Cpus_allowed_list:\t0\n${scheduling.nice}\n321\n`,
  );
});

test.each([
  ['interleave:0-1 file=/x', '--interleave=0-1'],
  ['bind=static:0,2 file=/x', '--membind=0,2'],
  ['prefer (many):0-1', '--preferred-many=0-1'],
  ['local file=/x', '--localalloc'],
  ['default file=/x', undefined],
])('the NUMA policy “%s” becomes an option of numactl', (policy, option) => {
  expect(parseScheduling(`SCHEDULING 7 0-3|0-3|0|0|${policy}`)).toEqual(option ? { numa: option } : {});
});

test('a scheduling that the host cannot give is reported, and the process still starts', () => {
  const all = {
    cwd: '/',
    command: ['true'],
    environment: [],
    limits: {},
    scheduling: { cpus: '4000', numa: '--membind=999' },
  };
  const output = sh(replayCommand(all), Buffer.from('echo started'));
  expect(output).toBe('UNSET taskset -c 4000\nUNSET numactl --membind=999\nstarted\n');
});

test.each([
  ['ddb -mode agent', 'ddb -mode agent -console 0'],
  ['ddb -console true -mode agent', 'ddb -console 0 -mode agent'],
  ['ddb -console 0 -mode agent', 'ddb -console 0 -mode agent'],
  ['sh startAgent.sh', 'sh startAgent.sh'],
])('“%s” is started in the background as “%s”', (recorded, started) => {
  expect(withoutConsole(recorded.split(' ')).join(' ')).toBe(started);
});

test('environment variable values never appear on a command line', () => {
  const settings = {
    cwd: '/',
    command: ['true'],
    environment: ['A=s3cret', 'a.b=s3cret'],
    limits: {},
  } as ProcessSettings;
  const lines = replayScript(settings, { fallbackOutput: '/dev/null', envSplits: true })
    .toString()
    .split('\n');
  expect(lines.filter((line) => line.includes('s3cret'))).toEqual([
    'export A=s3cret',
    'export DECK_VALUE_0=s3cret',
  ]);
});

test('applies limits and umask, and falls back to the default output file if the recorded one is not writable', async () => {
  const command = ['/bin/cat', '/proc/self/status', '/proc/self/limits'];
  const output = await replayed(
    { command, umask: '0027', limits: { nofile: ['300', '400'] }, stdout: '/proc/none/out' },
    'Max realtime timeout',
  );
  expect(output).toMatch(/^Umask:\t0027$/m);
  expect(output).toMatch(/^Max open files +300 +400/m);
});

test('limits above the login’s hard limits are listed and capped', () => {
  const wanted = {
    nofile: ['2000', '4096'],
    core: ['0', 'unlimited'],
    stack: ['8', '16'],
  } satisfies ProcessSettings['limits'];
  const allowed = {
    nofile: ['10', '1024'],
    core: ['0', '0'],
    stack: ['8', 'unlimited'],
  } satisfies ProcessSettings['limits'];
  expect(limitsAbove(wanted, allowed)).toEqual(['nofile', 'core']);
  expect(limitsWithin(wanted, allowed)).toEqual({
    nofile: ['1024', '1024'],
    core: ['0', '0'],
    stack: ['8', '16'],
  });
});

test('the settings and the time zone of a running process are read from /proc', async () => {
  const cwd = tempDir();
  const pid = await sleeper({ TZ: 'CST-8', NOTE: 'two\nlines' }, cwd);
  expect(parseSettings(sh(settingsCommand(pid)), 0)).toMatchObject({
    uid: process.getuid?.(),
    cwd,
    command: ['/bin/sleep', '60'],
    environment: ['TZ=CST-8', 'NOTE=two\nlines'],
    stdout: '/dev/null',
    limits: { nofile: [expect.any(String), expect.any(String)] },
  });
  expect(parseOffsets(sh(offsetCommand(pid)))).toEqual({ [pid]: '+08:00' });
});

test('a symlink to the installation is recorded, and recreated if it is missing', async () => {
  const dir = tempDir();
  mkdirSync(`${dir}/2.00.11/server`, { recursive: true });
  symlinkSync('2.00.11', `${dir}/current`);
  symlinkSync('/usr', `${dir}/other`);
  const pid = await sleeper({ LD_LIBRARY_PATH: `${dir}/other/lib:${dir}/current/server` });
  const links = parseLinks(sh(linksCommand(pid)), `${dir}/2.00.11`);
  expect(links).toEqual([[`${dir}/current`, `${dir}/2.00.11`]]);
  rmSync(`${dir}/current`);
  expect(sh('sh -s', relinkScript([...links, [`${dir}/other`, `${dir}/2.00.11`]]))).toBe('UNLINKED 1\n');
  expect([readlinkSync(`${dir}/current`), readlinkSync(`${dir}/other`)]).toEqual([`${dir}/2.00.11`, '/usr']);
});

test('lists the variables that a data node would not inherit from its agent, without their values', async () => {
  const agent = await sleeper({ TZ: 'UTC', HOME: '/a' });
  const worker = await sleeper({
    TZ: 'Asia/Shanghai',
    HOME: '/b',
    TOKEN: 's3cret\nX=y',
    SSH_TTY: '/dev/pts/1',
  });
  const output = sh(notInheritedCommand(worker, agent));
  expect(output).not.toContain('s3cret');
  expect(notInheritedFindings(nodeOf('datanode1', 'datanode'), worker, output)).toMatchObject([
    { seen: 'TZ, TOKEN' },
  ]);
});
