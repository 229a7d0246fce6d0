import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { nodeOf } from '@/lib/testing/operations/known';
import { dirForFile } from '@/lib/testing/temp-dir';
import { parseWatchdogs, watchdogFindings, watchdogsCommand } from './watchdogs';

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

function found(crontab: string, pid = 0) {
  writeFileSync(`${root}/crontab`, `${crontab}\n`);
  const output = execFileSync('sh', [
    '-c',
    watchdogsCommand(agent, ['ddbagent.service'], { crontabs: `${root}/crontab`, pids: String(pid) }),
  ]);
  return watchdogFindings(agent, parseWatchdogs(output.toString()));
}

test.each([
  ['the start script', `* * * * * cd ${work} && sh startAgent.sh`, 'LAUNCH-WATCHDOG'],
  [
    'a path through a link',
    `*/5 * * * * ${root}/current/server/clusterDemo/startAgent.sh`,
    'LAUNCH-WATCHDOG',
  ],
  ['a script that calls another', `*/2 9-15 * * 1-5 ddb bash ${root}/watch.sh >/dev/null`, 'LAUNCH-WATCHDOG'],
  ['its unit', '@hourly systemctl start ddbagent', 'LAUNCH-WATCHDOG'],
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
  },
);
