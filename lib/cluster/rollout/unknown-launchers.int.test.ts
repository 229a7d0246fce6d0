import { afterAll, beforeAll, expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { launchCommands } from '@/lib/operations/launch-commands/operation';
import { launchView } from '@/lib/operations/launch-commands/view';
import { dryRun } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { resumeRun } from '@/lib/runs/resume';
import { blockers, findings, run, signInAs, takeOverCluster } from '@/lib/testing/launcher-cluster';
import {
  clear,
  commandOf,
  DEMO,
  file,
  only,
  processesOn,
  show,
  snapshot,
  unit,
  WORKERS,
} from '@/lib/testing/launchers';
import { ended } from '@/lib/testing/runs/plans';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, withNodesWorld } from '@/lib/testing/world';

const ROLES = ['controller', 'agent'];
const each = (lines: (role: string) => string) => ROLES.map(lines).join('\n');
const asDdb = 'setpriv --reuid=ddb --regid=ddb --init-groups';

const runit = `${each(
  (role) => `mkdir -p /srv/sv/${role}
${file(`/srv/sv/${role}/run`, `#!/bin/sh\ncd ${DEMO}\nexec chpst -u ddb ${commandOf(role)}`)}
chmod +x /srv/sv/${role}/run`,
)}
systemd-run -q --unit ddb-all runsvdir -P /srv/sv`;

const inUnit = (script: string) => unit('ddbagent', `ExecStart=${script}\nRestart=on-failure`);
const inTransientUnit = (script: string) =>
  `systemd-run -q --unit ddbcontroller --uid ddb -p Restart=always ${script}`;
const longWrappers = each(
  (
    role,
  ) => `${file(`${DEMO}/start-the-${role}-for-market-data`, `#!/bin/bash\ncd ${DEMO}\n${commandOf(role)}`)}
chmod +x ${DEMO}/start-the-*
${(role === 'agent' ? inUnit : inTransientUnit)(`${DEMO}/start-the-${role}-for-market-data`)}`,
);

const pinnedInTmux = `cd ${DEMO}; echo 400 > /proc/self/oom_score_adj
printf '[Login]\\nKillUserProcesses=yes\\nKillExcludeUsers=nobody\\n' > /etc/systemd/logind.conf; systemctl restart systemd-logind
${each((role) => `systemd-run -q --scope ${asDdb} tmux -L ${role} new -d 'exec nice -n 5 taskset -c 0 ${commandOf(role).replace('-console 0 ', '')}'`)}`;

const scheduling = (pid?: string) =>
  onHost(
    2,
    `echo $(ps -o ni= -p ${pid}) $(taskset -pc ${pid} | cut -d: -f2) $(cat /proc/${pid}/oom_score_adj)`,
  );

let clusterId: string;
const decide = async (nodes: object[]) =>
  expect(
    (await ended(await beginAccepting(launchCommands, { clusterId, nodes }, admin))).error,
  ).toBeUndefined();

withNodesWorld(clear);
beforeAll(async () => {
  clusterId = await takeOverCluster([runit, longWrappers, pinnedInTmux]);
});
afterAll(async () => {
  await onHost(0, 'systemctl kill -s KILL ddb-all; rm -rf /srv/sv');
  await onHost(1, 'systemctl stop ddb-check.timer 2>/dev/null; true');
  await onHost(
    2,
    `loginctl disable-linger ddb; systemctl stop "user@*"; systemctl mask -q user@.service; rm -f /run/ddb-agent.pid
echo '[Login]' > /etc/systemd/logind.conf; systemctl restart systemd-logind`,
  );
});

test('a supervisor that Deck does not know blocks a stop until its proposed commands are saved', async () => {
  expect(await blockers('restart')).toEqual(['LAUNCH-UNKNOWN agent1', 'LAUNCH-UNKNOWN controller1']);
  const proposed = (await launchView(clusterId)).filter(({ proposal }) => proposal);
  expect(proposed[1]?.proposal).toEqual({
    start: '/usr/bin/sv up /srv/sv/agent',
    stop: '/usr/bin/sv down /srv/sv/agent',
    root: true,
  });
  await decide(proposed.map(({ alias, proposal }) => ({ alias, commands: proposal, accepted: [] })));
  const audited = await db().auditEntry.findFirstOrThrow({ where: { action: 'cluster.launch-commands' } });
  expect(JSON.stringify(audited.details)).toContain('sv down /srv/sv/agent');
  const plan = await dryRun(operate('restart'), { clusterId, aliases: ['agent1'] });
  expect(JSON.stringify(plan)).toMatch(/sv down \/srv\/sv\/agent.*sv up \/srv\/sv\/agent/);
});

test('agents restart under runit, a wrapper with any name and tmux, and then these methods count as proven', async () => {
  const unproven = async () =>
    (await findings('restart'))
      .filter(({ rule }) => rule === 'LAUNCH-UNPROVEN')
      .map(({ alias }) => alias ?? 'any');
  expect((await unproven()).sort()).toEqual(['agent1', 'any', 'any', 'controller1']);
  const before = await snapshot();
  await onHost(2, `echo ${before[2]?.agent?.pid} > /run/ddb-agent.pid`);
  await run('restart', ['agent1', 'agent2', 'agent3']);
  const after = await snapshot();
  expect(only(after, 'pid', ['controller', ...WORKERS])).toEqual(
    only(before, 'pid', ['controller', ...WORKERS]),
  );
  expect(only(after, 'unit', ['agent']).flat()).toEqual([
    'ddb-all.service',
    'ddbagent.service',
    expect.stringMatching(/^deck-agent-\w+\.scope$/),
  ]);
  expect(await show(2, after[2]?.agent?.unit, 'OOMPolicy')).toBe('continue');
  expect(await scheduling(after[2]?.agent?.pid)).toBe('5 0 400');
  expect(await onHost(2, 'cat /run/ddb-agent.pid')).toBe(after[2]?.agent?.pid);
  expect(await unproven()).toEqual(['controller1']);
});

test('a wrong start command fails the run, and the run resumes with the corrected one', async () => {
  const commands = {
    stop: "sv once /srv/sv/agent; pkill -f 'dolphindb.*-mode agent'",
    start: 'sv up /srv/sv/typo',
    root: true,
  };
  await decide([{ alias: 'agent1', commands, accepted: [] }]);
  const failed = await ended(
    await beginAccepting(operate('restart'), { clusterId, aliases: ['agent1'] }, admin),
  );
  expect(failed.error).toMatchObject({
    code: 'LAUNCH-COMMAND-FAILED',
    seen: expect.stringContaining('typo'),
  });
  await decide([{ alias: 'agent1', commands: { ...commands, start: 'sv up /srv/sv/agent' }, accepted: [] }]);
  await resumeRun({ runId: failed.id, actor: admin });
  expect((await ended(failed.id)).status).toBe('succeeded');
});

test('commands are questioned once something else runs the node, and so is a mount that only the node sees', async () => {
  const { agent } = await processesOn(0);
  await onHost(
    0,
    `sv -w 60 down /srv/sv/agent; while [ -d /proc/${agent?.pid} ]; do sleep 0.1; done; mkdir -p /srv/sv/.meta`,
  );
  const inside = `mount -t tmpfs none /srv/sv/.meta; exec ${asDdb} ${commandOf('agent')}`;
  await onHost(0, `cd ${DEMO}; setsid -f unshare -m sh -c '${inside}' </dev/null >/dev/null 2>&1`);
  await until(async () => (await processesOn(0)).agent !== undefined, 'the agent');
  expect(await blockers('stop', ['agent1'])).toEqual(['LAUNCH-COMMANDS-STALE agent1']);
  await decide([{ alias: 'agent1', accepted: [] }]);
  expect(await blockers('stop', ['agent1'])).toEqual(['LAUNCH-NAMESPACE agent1']);
});

test('a timer that starts a node blocks its stop until the remedy is followed', async () => {
  await onHost(1, `systemd-run -q --unit ddb-check --on-calendar '*:0/5' systemctl start ddbagent`);
  const [found] = (await findings('stop', ['agent2'])).filter(forbids);
  expect(found).toMatchObject({ rule: 'LAUNCH-WATCHDOG', seen: 'ddb-check.timer' });
  await onHost(1, /“(systemctl .*?)”/.exec(found?.remedy?.en)?.[1]);
  expect(await blockers('stop', ['agent2'])).toEqual([]);
});

test('nodes come back inside a transient unit and one with a bound unit, which keeps running', async () => {
  await onHost(
    1,
    'systemd-run -q --unit ddb-feed -p BindsTo=ddbagent.service -p After=ddbagent.service sleep 600',
  );
  const site = '/etc/systemd/system/ddbagent.service.d';
  const kills = `printf '[Service]\\nKillMode=control-group\\nExecStop=/usr/bin/pkill -f mode.datanode\\n'`;
  await onHost(1, `mkdir -p ${site}; ${kills} > ${site}/现场.conf; systemctl daemon-reload`);
  await expect(run('restart', ['agent2'])).rejects.toThrow('LAUNCH-OVERRIDDEN');
  await onHost(1, `mv ${site}/现场.conf ${site}/zzzz-site.conf; systemctl daemon-reload`);
  const before = [await show(1, 'ddb-feed', 'MainPID'), (await processesOn(1)).datanode?.pid];
  await run('restart', ['agent2', 'controller2']);
  await onHost(1, `rm -r ${site}; systemctl daemon-reload`);
  const { agent, controller, datanode } = await processesOn(1);
  expect([await show(1, 'ddb-feed', 'MainPID'), datanode?.pid]).toEqual(before);
  expect([agent?.unit, await show(1, 'ddbagent', 'SubState')]).toEqual(['ddbagent.service', 'running']);
  expect([controller?.unit, await show(1, 'ddbcontroller', 'Restart')]).toEqual([
    'ddbcontroller.service',
    'always',
  ]);
});

test('a tmux with a hook for the end of a pane is a question', async () => {
  await onHost(2, `${asDdb} tmux -L controller set-hook -g pane-died respawn-pane`);
  expect(await blockers('stop', ['controller3'])).toEqual(['LAUNCH-UNKNOWN controller3']);
});

test('where logind kills at logout, a login without sudo is blocked until it lingers, and its node then outlives Deck', () =>
  signInAs('ddb', async () => {
    expect(await blockers('restart', ['agent3'])).toEqual(['LAUNCH-SESSION agent3']);
    await onHost(
      2,
      'systemctl unmask -q user@.service; loginctl enable-linger ddb; systemctl start user@$(id -u ddb)',
    );
    await run('restart', ['agent3']);
    await until(
      async () => (await onHost(2, 'pgrep -u ddb sshd; true')) === '',
      'the end of Deck’s sessions',
    );
    expect((await processesOn(2)).agent?.unit).toMatch(/^deck-agent-\w+\.scope$/);
  }));

test('with root, Deck also finds a timer in the systemd of another user', async () => {
  const timer = `systemd-run -q --user --unit own-check --on-calendar yearly /bin/sh ${DEMO}/startAgent.sh`;
  await onHost(2, `${asDdb} env XDG_RUNTIME_DIR=/run/user/$(id -u ddb) ${timer}`);
  expect((await findings('stop', ['agent3'])).filter(forbids)).toMatchObject([{ seen: 'own-check.timer' }]);
});
