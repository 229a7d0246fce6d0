// @needs hosts=0
import { expect, test } from 'vitest';
import * as inspect from '@/lib/cluster/installations/launch/inspect';
import * as ownOutput from '@/lib/cluster/installations/launch/own-output';
import * as records from '@/lib/cluster/installations/launch/records';
import * as remnants from '@/lib/cluster/installations/launch/remnants';
import * as start from '@/lib/cluster/installations/launch/start';
import * as starters from '@/lib/cluster/installations/launch/start-record';
import * as routes from '@/lib/cluster/installations/launch/start-route';
import * as switches from '@/lib/cluster/installations/launch/user-switch';
import * as watch from '@/lib/cluster/installations/process/node-watch';
import * as processes from '@/lib/cluster/installations/process/processes';
import * as failures from '@/lib/cluster/installations/process/start-failure';
import * as controllers from '@/lib/cluster/installations/sessions/controllers';
import * as sessions from '@/lib/cluster/installations/sessions/open-node';
import { forbids } from '@/lib/core/findings/finding';
import { unreadableReply } from '@/lib/protocols/dolphindb/cannot-tell';
import * as waivers from '@/lib/runs/waivers';
import { outcome } from '@/lib/testing/outcome';
import { absentNode, replying, scriptedContext } from '@/lib/testing/stubs';
import * as scripts from './await-scripts';
import { awaitServing } from './await-serving';
import * as service from './in-service';
import { NodeStarter } from './node-starter';
import { startPreflight } from './start-preflight';
import { startAgent } from './start-process';
import { verifyNodes } from './verify-nodes';

const agent = absentNode('agent1', 'agent');
const node = absentNode('dn1', 'datanode');
const proven = { state: 'proven', marked: true, process: { pid: 7 } };
const stranger = { pid: 9, port: node.port, name: 'nginx' };

function quietHost(owners: object[] = []): void {
  replying(failures, 'collectEvidence', { output: '', owners: [], fullDisks: [] });
  replying(failures, 'markOutputs');
  replying(processes, 'processOf');
  replying(processes, 'portOwners', owners);
  replying(remnants, 'remnantsOn', []);
  replying(sessions, 'openNode', { close() {} });
}

test.each([
  ['responds', [], proven, 'done'],
  ['finds its port taken', [stranger], proven, 'DEPLOY-PORT-TAKEN'],
  ['never responds', [], { state: 'starting' }, 'START-SILENT'],
])('starting an agent that %s', async (_, owners, observed, expected) => {
  quietHost(owners);
  replying(ownOutput, 'watchOwnOutput', () => async () => '');
  replying(watch, 'inspectNode', observed);
  const started = replying(start, 'startProcess');
  expect(await outcome(startAgent.apply(scriptedContext(), { node: agent } as never))).toBe(expected);
  expect(started).toHaveBeenCalledTimes(1 - owners.length);
});

test.each([
  ['free', [], 'done'],
  ['taken', [stranger], 'DEPLOY-PORT-TAKEN'],
])('starting a data node whose port is %s', async (_, owners, expected) => {
  quietHost(owners);
  const ordered = replying(controllers, 'onLeaderInRun');
  const starter = new NodeStarter(scriptedContext(), { nodes: [node] } as never);
  expect(await outcome(starter.advance({ leader: { alias: 'ctl1' }, nodes: [] } as never))).toBe(expected);
  expect(ordered).toHaveBeenCalledTimes(1 - owners.length);
});

test('giving up on a start needs a node that is missing', async () => {
  await expect(new NodeStarter(scriptedContext(), { nodes: [] } as never).giveUp([])).rejects.toThrow(
    'no node is missing',
  );
});

test.each([
  ['responds', proven, 'done'],
  ['stays silent', { state: 'starting', process: { ageMs: 0 } }, 'START-SILENT'],
])('verifying a node that %s', async (_, observed, expected) => {
  quietHost();
  replying(scripts, 'awaitScripts');
  replying(watch, 'inspectNode', observed);
  expect(await outcome(verifyNodes.apply(scriptedContext(), { nodes: [node] } as never))).toBe(expected);
});

test.each([
  ['has loaded its data', true, 'done'],
  ['is still loading', false, 'START-SILENT'],
])('waiting for a node that %s', async (_, readiness, expected) => {
  quietHost();
  replying(service, 'readinessOf', readiness);
  replying(waivers, 'isWaived', false);
  expect(await outcome(awaitServing(scriptedContext(), node))).toBe(expected);
});

test('an unreadable reply that has been waived ends the wait at once', async () => {
  const reply = unreadableReply('isDataNodeInitialized', 'odd');
  replying(service, 'readinessOf', reply, true);
  replying(waivers, 'isWaived', true);
  const ctx = scriptedContext();
  await expect(awaitServing({ ...ctx, step: { ...ctx.step, timeoutMs: 60_000 } }, node)).rejects.toBe(reply);
});

const higher = { limits: { nofile: ['1024', '9999'] } };
const asOther = { user: 'other', uid: 1001 };

test.each([
  ['as it last ran', 'own', {}, true, []],
  ['that ran as another user', 'own', asOther, true, ['LAUNCH-USER blocks']],
  ['whose model runs as another user', 'peer', asOther, true, ['LAUNCH-OTHER-USER read']],
  ['without prlimit', 'own', {}, false, ['LAUNCH-PRLIMIT blocks']],
  ['that had higher limits', 'own', higher, true, ['LAUNCH-LIMITS blocks']],
  ['whose model has higher limits', 'peer', higher, true, ['LAUNCH-LIMITS read']],
  ['whose priority cannot be set', 'own', { scheduling: { nice: -5 } }, true, ['LAUNCH-SCHEDULING read']],
])('the preflight check of an agent %s', async (_, source, differences, prlimit, expected) => {
  const settings = { user: 'ddb', uid: 1000, limits: {}, ...differences };
  replying(records, 'inspectNode');
  replying(records, 'templateFor', { source, record: { settings } });
  replying(records, 'settingsFor').mockReturnValue(settings);
  replying(inspect, 'viewHost', { root: false });
  replying(inspect, 'loginOf', { user: 'ddb', uid: 1000, prlimit });
  replying(routes, 'routeFor', { by: 'record' });
  replying(starters, 'starterOf', { as: 'login', allowed: { nofile: ['1024', '4096'] } });
  replying(switches, 'switchFindings', []);
  const ctx = { ...scriptedContext(() => ({ stdout: 'UNSET nice -5\n' })), plan: { stages: [] } };
  const found = await startPreflight(ctx as never, agent);
  expect(found.map((each) => `${each.rule} ${forbids(each) ? 'blocks' : each.accept}`)).toEqual(expected);
});
