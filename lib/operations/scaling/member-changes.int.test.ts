// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as watch from '@/lib/cluster/installations/process/node-watch';
import * as leaders from '@/lib/cluster/installations/sessions/leader';
import * as sessions from '@/lib/cluster/installations/sessions/with-session';
import * as peers from '@/lib/cluster/observe/peers';
import * as starts from '@/lib/cluster/rollout/start-process';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { nodesOf } from '@/lib/core/topology/nodes';
import * as hosts from '@/lib/inventory/hosts/check-hosts';
import * as options from '@/lib/operations/deploy/options/deployed';
import { db } from '@/lib/platform/db/client';
import * as census from '@/lib/protocols/dolphindb/chunk-census';
import * as chunks from '@/lib/protocols/dolphindb/chunks';
import * as calls from '@/lib/protocols/dolphindb/membership';
import * as perf from '@/lib/protocols/dolphindb/perf';
import * as views from '@/lib/runs/queries';
import { atOnce } from '@/lib/testing/at-once';
import { localCluster } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { ledArgs, nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { addAgent } from './add-agent';
import * as controllers from './await-controllers';
import { finalizeMoves } from './finalize';
import { gatherFinish } from './finish-switch';
import * as membership from './membership';
import { moveNodeData } from './move-node-data';
import * as services from './outdated-services';
import * as presence from './presence';
import { recordSetup } from './record-setup';
import { removeNodes } from './remove-nodes';
import { planRevert } from './unfinished-change';

withDatabase();
beforeEach(() => {
  vi.spyOn(controllers, 'awaitEveryController').mockResolvedValue();
  vi.spyOn(membership, 'onLeaderAgain').mockImplementation((_ctx, _args, work) => work({}, { alias: 'c1' }));
  vi.spyOn(membership, 'hasRows').mockResolvedValue(true);
  vi.spyOn(membership, 'saveRows').mockResolvedValue();
  vi.spyOn(perf, 'clusterPerf').mockResolvedValue([]);
  vi.spyOn(views, 'getRunView').mockResolvedValue({ canResume: true });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
});

test.each([
  ['starting', true, 'done', 1],
  ['gone', true, 'START-SILENT', 0],
  ['starting', false, 'START-SILENT', 1],
])('if a new agent is %s and online is %s, its step ends with %s', async (state, online, code, saves) => {
  const node = { ...nodeArgs('a2', 'agent'), dir: dirForTest('deck-agent-') };
  vi.spyOn(starts, 'startUnlessRunning').mockResolvedValue();
  vi.spyOn(watch, 'inspectNode').mockResolvedValue({ state });
  vi.spyOn(membership, 'listedNodes').mockResolvedValue(new Map([['a2', { online }]]));
  expect(await outcome(addAgent.apply(atOnce(), { ...ledArgs(), node, row: 'row' }))).toBe(code);
  expect(membership.saveRows).toHaveBeenCalledTimes(saves);
});

test.each([
  [0, 'done', 1],
  [1, 'SETUP-COLD-LAST-REPLICA', 0],
])('removing a node with %i last cold replicas ends with %s', async (count, code, saves) => {
  vi.spyOn(census, 'listedCounts').mockResolvedValue({});
  vi.spyOn(census, 'totalOf').mockReturnValue(0);
  vi.spyOn(chunks, 'loneChunks').mockResolvedValue({ count, readOnly: count, examples: [] });
  vi.spyOn(calls, 'removeComputeNodes').mockResolvedValue(true);
  const args = { ...ledArgs('d1'), staying: ['d2'], settings: { add: [], remove: [] } };
  expect(await outcome(removeNodes.apply(atOnce(), args))).toBe(code);
  expect(membership.saveRows).toHaveBeenCalledTimes(saves);
});

const spec = defaultHaSpec([{ name: 'P1', address: '127.0.0.1' }]);
const [{ alias }] = nodesOf(spec, 'datanode');

/** Stores a run that moves a node, and has completed one step in each of these stages. */
async function changed(status: string, stages: string[]) {
  const cluster = await localCluster(spec);
  const from = { hostId: 'local', address: '127.0.0.1', dir: cluster.installDir };
  const wish = { hosts: [], add: [], remove: [] };
  const plan = planOf({
    steps: [
      { key: 'carry', action: moveNodeData.name, args: { alias, from, paths: [`${from.dir}/data`] } },
      {
        key: 'end',
        action: recordSetup.name,
        args: { ...ledArgs(), wish, hosts: cluster.hosts, restart: [], note: '' },
      },
    ],
  });
  const create = stages.map((key, position) => ({
    key,
    stageKey: key,
    position,
    attempt: 1,
    status: 'succeeded',
  }));
  const { id } = await db().run.create({
    data: { clusterId: cluster.id, kind: 'setup', status, plan, requestedBy: 'anna', steps: { create } },
  });
  return { cluster, id };
}

test.each([
  [['carry'], 'done'],
  [['carry', 'save'], 'SETUP-NOT-HALF'],
])('without a backup, reverting a move after the stages %j ends with %s', async (stages, code) => {
  const { cluster, id } = await changed('failed', stages);
  expect(await outcome(planRevert(cluster, id))).toBe(code);
});

test.each([
  [0, []],
  [2, [{ rule: 'MOVE-INCOMPLETE', accept: 'read' }]],
])('with %i incomplete chunks, finalizing a move has the findings %j', async (incomplete, expected) => {
  const { cluster } = await changed('succeeded', ['carry', 'record']);
  vi.spyOn(hosts, 'isReached').mockResolvedValue(true);
  vi.spyOn(sessions, 'onLeaderOf').mockImplementation((_cluster, _ms, work) => work({}));
  vi.spyOn(perf, 'clusterPerf').mockResolvedValue([{ alias, online: true }]);
  vi.spyOn(chunks, 'chunkState').mockResolvedValue({ incomplete });
  expect((await finalizeMoves.gatherFacts(cluster, {})).health).toMatchObject(expected);
});

test.each([
  [[], []],
  [['lost'], [{ rule: 'SETUP-WITHOUT-HOST', accept: 'read', host: 'lost' }]],
])('finishing a switch without the hosts %j has the findings %j', async (lost, expected) => {
  const { cluster, id } = await changed('failed', ['again-restore-accounts']);
  vi.spyOn(presence, 'goneForGood').mockResolvedValue(lost);
  vi.spyOn(leaders, 'askLeader').mockResolvedValue({ leader: null });
  vi.spyOn(peers, 'askPeers').mockResolvedValue(new Map());
  vi.spyOn(options, 'inheritedOptions').mockResolvedValue();
  vi.spyOn(services, 'outdatedServices').mockResolvedValue([]);
  expect((await gatherFinish(cluster, id)).findings).toMatchObject(expected);
});
