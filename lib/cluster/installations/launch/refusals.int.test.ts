// @needs hosts=0
import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { outcome } from '@/lib/testing/outcome';
import { absentNode, replying, scriptedContext } from '@/lib/testing/stubs';
import * as processes from '../process/processes';
import * as waits from '../wait';
import { requireGuardPasses } from './guard';
import * as inspect from './inspect';
import { sessionFindings, startOutsideSession } from './outside-session';
import * as ownCommands from './own-commands';
import * as records from './records';
import { startProcess } from './start';
import { methodOf, staleCommandFindings, unprovenFindings } from './start-methods';
import * as routes from './start-route';
import { stopProcess } from './stop';
import { otherPaths, stopBlockers } from './stop-findings';
import { disarm } from './units';

const node = absentNode('agent1', 'agent');
const commands = { start: 'up', stop: 'down', root: false };
const byCommands = { by: 'commands', commands } as const;
const process = { pid: 7, user: 'ddb' };
const found = {
  pid: 7,
  root: false,
  settings: {},
  shells: [],
  table: [{ pid: 7, parent: 0, name: 'dolphindb' }],
};
const unit = { unit: 'ddb.service', launches: true, endsWithProcess: true, onSuccess: [] };

test.each([
  ['nothing is special', {}, undefined, []],
  ['only root controls its unit', { unit }, undefined, ['SYSTEMD-NEEDS-ROOT']],
  ['its commands need root', {}, { ...commands, root: true }, ['LAUNCH-COMMAND-ROOT']],
  ['it has mounts of its own', { privateView: ['/data'] }, undefined, ['LAUNCH-NAMESPACE']],
])('what blocks the stop of a node when %s', (_, seen, commands, expected) => {
  const blockers = stopBlockers(node, { ...found, ...seen } as never, [], { commands, accepted: [] });
  expect(blockers.filter(forbids).map(({ rule }) => rule)).toEqual(expected);
});

test('a process that runs from other paths blocks the stop', () => {
  expect(otherPaths(node, 7)).toSatisfy(forbids);
});

test('a start command that has never worked needs a confirmation', () => {
  expect(unprovenFindings(node, byCommands, [methodOf(byCommands)])).toEqual([]);
  expect(unprovenFindings(node, byCommands, [])).toMatchObject([{ rule: 'LAUNCH-UNPROVEN', accept: 'read' }]);
});

test('commands that were saved under another launcher block the operation', () => {
  const under = (now: string) =>
    staleCommandFindings(node, { commands, savedUnder: 'runsv', accepted: [] }, [], now);
  expect(under('runsv')).toEqual([]);
  expect(under('ddb.service').filter(forbids)).toMatchObject([{ rule: 'LAUNCH-COMMANDS-STALE' }]);
});

test.each([
  ['passes', '', 'done'],
  ['misses a data directory', '/data: empty', 'SERVICES-DATA-MISSING'],
])('a start when the unit’s guard %s', async (_, stdout, expected) => {
  expect(
    await outcome(
      requireGuardPasses(
        scriptedContext(() => ({ stdout })),
        node,
      ),
    ),
  ).toBe(expected);
});

const SESSION = '/user.slice/session-1.scope';

/** A host on which a start leaves a process in the SSH session that cannot be moved. */
const host = (kills: string) =>
  scriptedContext((command) => {
    if (command.startsWith('echo "CGROUP'))
      return { stdout: `USER ddb\nSessionUser=ddb\nKillUserProcesses=${kills}` };
    if (command.startsWith('busctl')) return { exitCode: 1, stderr: 'Access denied' };
    return { stdout: `SESSION 5 ${SESSION}\n/proc/7/cgroup:0::${SESSION}\nPROC 7 1 7 0 0 9 dolphindb` };
  });

test.each([
  ['no', false, 'done', true],
  ['no', true, 'done', true],
  ['yes', false, 'LAUNCH-SESSION', false],
  ['yes', true, 'LAUNCH-SESSION', true],
])('a start with KillUserProcesses=%s and root: %s ends as %s', async (kills, canRoot, expected, isRun) => {
  const ctx = host(kills);
  expect(await outcome(startOutsideSession(ctx, node, 'start-it', { canRoot, timeoutMs: 1000 }))).toBe(
    expected,
  );
  expect(ctx.commands.some((command) => command.includes('start-it'))).toBe(isRun);
});

test('a host that would kill the node at logout blocks the start', async () => {
  expect(await sessionFindings(host('no'), node, false)).toEqual([]);
  expect((await sessionFindings(host('yes'), node, false)).filter(forbids)).toMatchObject([
    { rule: 'LAUNCH-SESSION' },
  ]);
});

test('a unit whose other drop-in wins over Deck’s is left as it was', async () => {
  const stdout = 'Id=ddb.service\nLoadState=loaded\nKillMode=control-group\nRestart=always\n';
  const ctx = scriptedContext(() => ({ stdout }));
  expect(await outcome(disarm(ctx, node, { ...unit, loaded: true } as never))).toBe('LAUNCH-OVERRIDDEN');
  expect(ctx.commands.at(-1)).toContain('rm -f');
});

test.each([
  ['starts the node', process, 'done'],
  ['starts nothing', undefined, 'LAUNCH-COMMAND-FAILED'],
])('a start command that %s', async (_, started, expected) => {
  replying(records, 'templateFor');
  replying(records, 'ownRecord');
  replying(inspect, 'viewHost', { root: false });
  replying(routes, 'routeFor', byCommands);
  replying(ownCommands, 'runOwnCommand', { exitCode: 0, output: '' });
  replying(processes, 'processOf', started);
  replying(waits, 'poll', (_ctx: unknown, _until: number, ask: () => unknown) => ask());
  expect(await outcome(startProcess(scriptedContext(), node))).toBe(expected);
});

test.each([
  ['stops the node', {}, 0, undefined, 'done'],
  ['fails and leaves the node running', {}, 1, process, 'LAUNCH-COMMAND-FAILED'],
  ['is undone by a watchdog', {}, 0, { pid: 8 }, 'STOP-RESTARTED'],
  ['is not run for another user’s process', { settings: undefined }, 0, undefined, 'LAUNCH-USER'],
])('a stop command that %s', async (_, seen, exitCode, afterwards, expected) => {
  replying(inspect, 'inspectProcess', { ...found, ...seen });
  replying(records, 'decisionOn', { commands, accepted: [] });
  replying(records, 'saveLaunch');
  replying(processes, 'processOf', afterwards);
  const run = replying(ownCommands, 'runOwnCommand', { exitCode, output: '' });
  expect(await outcome(stopProcess(scriptedContext(), node, process as never))).toBe(expected);
  expect(run).toHaveBeenCalledTimes(expected === 'LAUNCH-USER' ? 0 : 1);
});
