import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { nodeOf } from '@/lib/testing/operations/known';
import { dirForFile } from '@/lib/testing/temp-dir';
import { type Job, jobsCommand, parseJobs } from './job-scan';
import { starterAtBoot, watchdogFindings } from './watchdogs';

const root = realpathSync(dirForFile('watchdogs-'));
const agent = nodeOf('agent1', 'agent', `${root}/ddb`);
const work = `${root}/ddb/server/clusterDemo`;
mkdirSync(work, { recursive: true });
symlinkSync('ddb', `${root}/current`);
writeFileSync(`${work}/start-all.sh`, 'nohup ../dolphindb -mode agent &\n');
writeFileSync(`${root}/watch.sh`, `cd ${work}\npgrep dolphindb || sh start-all.sh\n`);
writeFileSync(
  `${root}/alarm.sh`,
  `cd ${work}\n# sh startAgent.sh\npgrep -f "dolphindb -mode agent" || mail ops\n`,
);

writeFileSync(`${root}/list.json`, JSON.stringify([{ up: `${root}/up` }]));
writeFileSync(`${root}/up`, `sh ${root}/watch.sh\n`);
mkdirSync(`${root}/checks`);
writeFileSync(`${root}/checks/agent`, `${root}/up\n`);

function jobs(crontab: string, pid = 0) {
  writeFileSync(`${root}/crontab`, `${crontab}\n`);
  const output = execFileSync('sh', [
    '-c',
    jobsCommand(agent, ['ddbagent.service'], {
      crontabs: `${root}/crontab`,
      pids: String(pid),
      system: false,
    }),
  ]);
  return parseJobs(output.toString());
}
const found = (crontab: string, pid = 0) => watchdogFindings(agent, jobs(crontab, pid));

test.each([
  ['the start script', `* * * * * cd ${work} && sh startAgent.sh`, 'LAUNCH-WATCHDOG'],
  [
    'a path through a link',
    `*/5 * * * * ${root}/current/server/clusterDemo/startAgent.sh`,
    'LAUNCH-WATCHDOG',
  ],
  ['a script that calls another', `*/2 9-15 * * 1-5 ddb bash ${root}/watch.sh >/dev/null`, 'LAUNCH-WATCHDOG'],
  ['a list that names a script', `* * * * * keeper ${root}/list.json`, 'LAUNCH-WATCHDOG'],
  ['a pattern for such lists', `* * * * * keeper '${root}/*.json'`, 'LAUNCH-WATCHDOG'],
  ['a directory of checks', `* * * * * run-parts --report ${root}/checks`, 'LAUNCH-WATCHDOG'],
  ['a loop over such checks', `* * * * * for f in ${root}/checks/*; do $f; done`, 'LAUNCH-WATCHDOG'],
  ['a list of such checks', `* * * * * ls ${root}/checks`, undefined],
  ['a copy of all scripts', `* * * * * cp ${work}/*.sh /backup`, undefined],
  ['its unit', '@hourly systemctl start ddbagent', 'LAUNCH-WATCHDOG'],
  ['another unit', '@hourly systemctl start ddbagent-2', undefined],
  ['a start once a day', `30 8 * * * ${root}/watch.sh`, 'LAUNCH-CRON'],
  ['a start at boot', `@reboot ${root}/watch.sh`, undefined],
  ['a comment', `# * * * * * ${root}/watch.sh`, undefined],
  ['a script that only reports', `* * * * * ${root}/alarm.sh`, undefined],
  ['the controller', `* * * * * cd ${work} && sh startController.sh`, undefined],
  ['another installation', `* * * * * cd ${root}/ddb_2/server/clusterDemo && sh startAgent.sh`, undefined],
])('classifies a cron job with %s', (_, line, rule) => {
  expect(found(line)[0]?.rule).toBe(rule);
});

test('the finding identifies the crontab line without showing its command', () => {
  expect(found(`\n* * * * * PASSWORD=s3cret ${root}/watch.sh`)[0]?.seen).toBe(`${root}/crontab:2: * * * * *`);
});

test('an @reboot line is what starts the node at boot, whatever cgroup the node is in', () => {
  expect(starterAtBoot(undefined, jobs(`@reboot ${root}/watch.sh`), 'own.service')).toBe('cron');
});

test('a job that an administrator has cleared does not block', () => {
  const all = jobs(`* * * * * ${root}/watch.sh`);
  expect(watchdogFindings(agent, all, [`job:${root}/crontab`])).toEqual([]);
});

test('Deck never advises ending a program that the commands of a stopped node may need', () => {
  const keeper = { file: '/home/ops/keeper', line: 106, schedule: '@process' };
  const rules = (jobs: Job[]) => watchdogFindings(agent, jobs, [], true).map(({ rule }) => rule);
  expect(rules([keeper])).toEqual(['LAUNCH-MAY-START']);
  expect(rules([keeper, { ...keeper, schedule: '* * * * *' }])).toEqual([
    'LAUNCH-MAY-START',
    'LAUNCH-WATCHDOG',
  ]);
});

test('a running program in any language is a blocker if its script starts the node', async () => {
  writeFileSync(
    `${root}/keeper.js`,
    `const start = ['${work}/../dolphindb', '-mode', 'agent']; console.log('ready'); process.stdin.resume();`,
  );
  const child = spawn(process.execPath, ['keeper.js'], { cwd: root, stdio: ['pipe', 'pipe', 'ignore'] });
  onTestFinished(() => void child.kill());
  await once(child.stdout, 'data');
  expect(found('', child.pid)).toMatchObject([{ seen: `${root}/keeper.js (pid ${child.pid})` }]);
});

test.each(['bash', 'sh'])(
  'a %s script that restarts the node in a loop is a blocker, but one that only waits is not',
  async (shell) => {
    const run = async (name: string, text: string) => {
      writeFileSync(`${root}/${name}`, `DIR=${work}\necho ready\n${text}\n`);
      const child = spawn(shell, [`${root}/${name}`], { stdio: ['pipe', 'pipe', 'ignore'] });
      onTestFinished(async () => {
        child.kill();
        await once(child, 'exit');
      });
      await once(child.stdout, 'data');
      return child.pid;
    };
    const waits = await run(
      'wait.sh',
      'false && sh $DIR/startAgent.sh\nwhile true; do\n  read x || exit\ndone',
    );
    expect(found('', waits)).toEqual([]);
    const pid = await run('loop.sh', 'while true; do\n  read x || exit\n  sh $DIR/startAgent.sh\ndone');
    expect(found('', pid)).toMatchObject([{ rule: 'LAUNCH-WATCHDOG', seen: `${root}/loop.sh (pid ${pid})` }]);
    const calls = await run(
      'a-long-name-without-suffix',
      'check() { sh $DIR/startAgent.sh; }\nwhile read x; do check; done',
    );
    expect(found('', calls)).toMatchObject([{ rule: 'LAUNCH-WATCHDOG' }]);
  },
);

test.each([
  ['another shell', ':', 'LAUNCH-WATCHDOG'],
  ['a command of Deck', '_c=1', undefined],
])('classifies a program under %s that names the start script', async (_, mark, rule) => {
  const script = `${mark}; "$0" -e 'console.log(String(process.pid)); process.stdin.resume()' "$1"; true`;
  const shell = spawn('sh', ['-c', script, process.execPath, `${work}/startAgent.sh`]);
  onTestFinished(() => void shell.stdin.end());
  const [pid] = await once(shell.stdout, 'data');
  expect(found('', Number(String(pid)))[0]?.rule).toBe(rule);
});
