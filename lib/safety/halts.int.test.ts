// @needs hosts=0

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import * as states from '@/lib/cluster/observe/fresh';
import { tokensOf } from '@/lib/core/findings/consent';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import { combineHooks } from '@/lib/runs/hooks';
import { saveObservation } from '@/lib/runs/observations';
import { planSteps } from '@/lib/runs/plan-schema';
import * as registry from '@/lib/runs/registry';
import { soundState } from '@/lib/state/layout';
import { hosts } from '@/lib/testing/hosts';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { recheckBeforeStop } from './keep-serving/recheck';
import { accountsUndone } from './rewind/findings';
import * as present from './rewind/present';
import * as points from './rewind/rewind-point';
import { rewindRule } from './rewind/rule';

withDatabase();

const spec = defaultHaSpec(hosts(3));
let clusterId: string;

beforeAll(async () => {
  ({ clusterId } = await storeCluster(spec));
});
beforeEach(() => {
  const { effectsOf } = registry;
  vi.spyOn(registry, 'effectsOf').mockImplementation((step) => ({
    ...effectsOf(step),
    ...step.args.effects,
  }));
});
afterEach(() => void vi.restoreAllMocks());

async function runAccepting(accepted: string[]) {
  await db().run.deleteMany();
  const data = { kind: 'restore', clusterId, plan: {}, requestedBy: 'anna', accepted };
  return { ...localContext(), clusterId, runId: (await db().run.create({ data })).id };
}

test.each([
  ['all nodes still serve', [], 'done'],
  ['another data node has exited since the review', ['datanode3'], 'OPERATE-OUTAGE'],
])('if %s, the look before a stop ends accordingly', async (_, exited, code) => {
  const ctx = await runAccepting([]);
  const state = { ...soundState(spec), leader: 'controller1' };
  await saveObservation(
    ctx.runId,
    'serving-at-review',
    state.nodes.map(({ alias }) => alias),
  );
  for (const node of state.nodes.filter(({ alias }) => exited.includes(alias)))
    Object.assign(node, { condition: 'down', inContact: 'no' });
  vi.spyOn(states, 'freshState').mockResolvedValue(state);
  const plan = planOf({ steps: [{ key: 'stop', args: { effects: { stops: ['datanode1'] } } }] });
  expect(await outcome(recheckBeforeStop(ctx, plan, { steps: planSteps(plan), nodes: [] }, []))).toBe(code);
});

test.each([
  ['nothing has changed', 'done', {}],
  ['accounts have changed', 'RESTORE-ACCOUNTS', { changed: ['bert'] }],
  ['the user accepted the changes', 'done', { changed: ['bert'], accepted: ['bert'] }],
  ['more has changed than was accepted', 'RESTORE-ACCOUNTS', { changed: ['cleo'], accepted: ['bert'] }],
  ['the backup is of another controller', 'RESTORE-CONTROLLERS', { saved: 'former' }],
])('if %s, the check before older metadata is put back ends with %s', async (_, code, scene) => {
  const { changed = [], accepted = [], saved = 'controller1' } = scene;
  const undone = (names: string[]) => names.map((subject) => accountsUndone([{ subject, detail: 'new' }]));
  const ctx = await runAccepting(tokensOf(undone(accepted)));
  const node = nodeOf('controller1', 'controller');
  const plan = planOf(
    { steps: [{ key: 'restore', args: { effects: { rewinds: true } } }] },
    { steps: [{ key: 'start', args: { node, effects: { starts: [node.alias] } } }] },
  );
  const manifest = { host: 'h', items: [{ kind: 'dfsMeta', alias: saved }] };
  vi.spyOn(points, 'rewindPointOf').mockImplementation(async (_ctx, _plan, window) => ({
    window,
    backupId: 'b1',
    copies: [{ hostId: node.hostId, dir: node.dir, manifest }],
  }));
  vi.spyOn(present, 'comparePresent').mockResolvedValue({ findings: undone(changed), atRest: {} });
  const never = () => false;
  const check = combineHooks([rewindRule.hooks(plan, never, never)]).before(planSteps(plan)[0]);
  expect(await outcome(check(ctx))).toBe(code);
});
