// @needs hosts=0
import { expect, test } from 'vitest';
import * as remnants from '@/lib/cluster/installations/launch/remnants';
import * as restarts from '@/lib/cluster/installations/launch/restarts';
import * as stop from '@/lib/cluster/installations/launch/stop';
import * as failures from '@/lib/cluster/installations/process/start-failure';
import * as signals from '@/lib/cluster/installations/process/terminate';
import * as links from '@/lib/cluster/installations/reached-from';
import * as controllerSessions from '@/lib/cluster/installations/sessions/controllers';
import * as leaders from '@/lib/cluster/installations/sessions/leader';
import * as versions from '@/lib/cluster/installations/sessions/version';
import { AppError } from '@/lib/core/errors/errors';
import { unclearReply } from '@/lib/core/findings/cannot-tell';
import { forbids } from '@/lib/core/findings/finding';
import { unreadableReply } from '@/lib/protocols/dolphindb/cannot-tell';
import * as waivers from '@/lib/runs/waivers';
import { outcome } from '@/lib/testing/outcome';
import { absentNode, replying, scriptedContext } from '@/lib/testing/stubs';
import * as replicas from './await-replicas';
import { checkOperation } from './check-operation';
import { awaitGate } from './gate';
import { requireMajority } from './keep-majority';
import { majorityRefusal, otherClusterRefusal } from './refusals';
import { repeatGate } from './round-steps';
import * as running from './running';
import { stopAgent } from './stop-process';
import { finishStop } from './stop-remnants';

const agent = absentNode('agent1', 'agent');
const node = absentNode('dn1', 'datanode');
const controllers = ['ctl1', 'ctl2', 'ctl3'].map((alias) => absentNode(alias, 'controller'));
const rows = [
  { ...node, online: true, agentSite: 'h1:1:agent1' },
  { ...agent, online: true },
];
const view = {
  leader: { alias: 'ctl1' },
  controllers: controllers.map(({ alias }) => ({ alias, reachable: true })),
  nodes: rows,
};

test.each([
  ['nothing has changed', rows, 0, 'done'],
  ['the node has left the cluster', [], 0, 'OPERATE-GONE'],
  ['its agent is offline', [rows[0], { ...agent, online: false }], 0, 'OPERATE-AGENT-DOWN'],
  ['it holds a last replica', rows, 1, 'OPERATE-LAST-REPLICA'],
])('the last check before the restart of a data node, when %s', async (_, nodes, count, expected) => {
  replying(controllerSessions, 'askControllers', { ...view, nodes });
  replying(controllerSessions, 'onLeaderInRun', { count, examples: [] });
  const args = { nodes: [node], start: [node], away: [node], controllers } as never;
  expect(await outcome(Promise.resolve(checkOperation.check?.(scriptedContext(), args)))).toBe(expected);
});

test.each([
  [['ctl1'], 'done'],
  [['ctl1', 'ctl2'], 'OPERATE-MAJORITY'],
])('stopping %j of three controllers ends as %s', async (leaving, expected) => {
  replying(leaders, 'askSettled', view);
  replying(links, 'reachedFrom', new Map());
  expect(await outcome(requireMajority(scriptedContext(), controllers, leaving))).toBe(expected);
});

test('a controller that is cut off blocks the stop of another, and is named', () => {
  const found = majorityRefusal(controllers.slice(0, 1), 1, 3, ['ctl3']);
  expect(found).toSatisfy(forbids);
  expect(found.message.en).toContain('cut off from the others: ctl3');
});

test('another cluster’s node in a controller’s place blocks the operation', () => {
  expect(otherClusterRefusal(new AppError('DDB-OTHER-NODE', { en: 'other', zh: 'other' }))).toSatisfy(
    forbids,
  );
});

test('a gate does not open while the leader’s list of nodes is unreadable', async () => {
  replying(controllerSessions, 'askControllers', {
    ...view,
    untold: unclearReply('getClusterPerf', 'odd'),
  });
  replying(waivers, 'waiversOf', new Set());
  const scanned = replying(controllerSessions, 'onLeaderInRun');
  const ending = outcome(awaitGate(scriptedContext(), { controllers, leaving: [node] } as never, 0));
  expect(await ending).toBe(unreadableReply('getClusterPerf', 'odd').code);
  expect(scanned).not.toHaveBeenCalled();
});

test.each([
  ['last', true, 'done'],
  ['before another', false, 'ROLLING-LEADER'],
])('upgrading the leader’s host %s', async (_, isOtherNew, expected) => {
  replying(replicas, 'awaitReplicas');
  replying(controllerSessions, 'askControllers', view);
  replying(versions, 'versionOf');
  replying(versions, 'runsPackage', isOtherNew);
  const programs = [{ package: { version: '3.00.4' } }];
  const round = { controllers, nodes: controllers.slice(0, 1), later: controllers.slice(1), programs };
  expect(await outcome(repeatGate(scriptedContext(), round as never))).toBe(expected);
});

test.each([
  ['exits', 1, true, 'done'],
  ['does not exit', 1, false, 'STOP-STILL-RUNNING'],
  ['keeps coming back', 4, true, 'STOP-RESTARTED'],
])('stopping an agent that %s', async (_, lives, exits, expected) => {
  replying(running, 'runningOf', ...Array.from({ length: lives }, (_, pid) => [{ process: { pid } }]), []);
  replying(stop, 'stopProcess', exits);
  replying(failures, 'collectEvidence', { output: '' });
  replying(restarts, 'pendingRestart');
  replying(remnants, 'remnantsOn', []);
  expect(await outcome(stopAgent.apply(scriptedContext(), { node: agent } as never))).toBe(expected);
});

test.each([
  ['its own process, which exits', true, false, 'done'],
  ['its own process, which stays', true, true, 'STOP-STILL-RUNNING'],
  ['an unknown process', false, true, 'STOP-UNIDENTIFIED'],
])('finishing the stop of a node whose port is held by %s', async (_, own, isAlive, expected) => {
  replying(restarts, 'pendingRestart');
  replying(
    remnants,
    'remnantsOn',
    [{ node: agent, own, process: { pid: 7 }, seen: '' }],
    ...(own ? [[]] : []),
  );
  replying(stop, 'isAlive', isAlive);
  const signalled = replying(signals, 'terminate');
  expect(await outcome(finishStop(scriptedContext(), [agent]))).toBe(expected);
  expect(signalled).toHaveBeenCalledTimes(Number(own));
});
