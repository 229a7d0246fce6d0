// @needs hosts=0

import { expect, test } from 'vitest';
import * as failures from '@/lib/cluster/installations/process/start-failure';
import * as clusters from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import * as accepted from '@/lib/runs/accepted';
import { combineHooks } from '@/lib/runs/hooks';
import * as observations from '@/lib/runs/observations';
import { outcome } from '@/lib/testing/outcome';
import { absentNode, replying, scriptedContext } from '@/lib/testing/stubs';
import * as afterStart from './after-start';
import * as groups from './await-groups';
import * as beforeStop from './before-stop';
import * as downtimes from './downtimes';
import { inventoryFindings } from './findings';
import { itemsOf } from './items';
import * as missing from './missing';
import { pausedLosses } from './paused-losses';
import * as read from './read';
import { workHooks } from './run-hooks';

const node = absentNode('dn1', 'datanode');
const members = ['dn1', 'dn2', 'dn3'];
const work = { node, state: 'read', failed: [], groups: [{ id: 2, members }], mvccGroups: [] };
const cluster = { installations: [], spec: {} };

test.each([
  ['all members are up', members, 'done'],
  ['another member has gone down', ['dn1', 'dn2'], 'WORK-QUORUM'],
])('stopping a member of a Raft group when %s', async (_, up, expected) => {
  replying(read, 'readBeforeStop', [work]);
  replying(groups, 'membersUp', new Set(up));
  const downtime = { nodes: [node], steps: [] };
  expect(await outcome(beforeStop.prepareStop(scriptedContext(), cluster as never, downtime))).toBe(expected);
});

const behind = new AppError('WORK-GROUP-BEHIND', { en: 'behind', zh: 'behind' });

test.each([
  ['is back', undefined, true, 'done'],
  ['lags behind its Raft group', behind, true, 'WORK-GROUP-BEHIND'],
  ['has exited again', undefined, false, 'START-EXITED'],
])('the next round when the previous round’s node %s', async (_, problem, runs, expected) => {
  const stop = { key: 'stop' };
  const gate = { key: 'gate' };
  replying(downtimes, 'downtimesOf').mockReturnValue([
    { steps: [stop], nodes: [node] },
    { gate, steps: [], nodes: [] },
  ]);
  replying(downtimes, 'startedBefore').mockReturnValue([node]);
  replying(clusters, 'resolveCluster', cluster);
  replying(beforeStop, 'prepareStop', [work]);
  replying(beforeStop, 'recordInventory');
  replying(accepted, 'acceptedFor', []);
  replying(groups, 'awaitGroup', problem);
  replying(afterStart, 'compareNode', runs);
  replying(missing, 'missingWork', []);
  replying(failures, 'collectEvidence', { output: '', owners: [], fullDisks: [] });
  const hooks = combineHooks([workHooks(async () => [])({ stages: [] } as never, () => true)]);
  const before = async (step: object) => hooks.before?.(step as never)?.(scriptedContext());
  await before(stop);
  expect(await outcome(before(gate))).toBe(expected);
});

test('rows that appear before a stop pause the run, and its resume must accept them', async () => {
  const stop = { key: 'stop' };
  const plan = { stages: [] };
  const withRows = { ...work, shared: [{ name: 'orders', rows: 500 }] };
  replying(downtimes, 'downtimesOf').mockReturnValue([{ steps: [stop], nodes: [node] }]);
  replying(clusters, 'resolveCluster', cluster);
  replying(beforeStop, 'prepareStop', [withRows]);
  replying(accepted, 'acceptedFor', []);
  const accept = replying(accepted, 'accept');
  const saved = replying(observations, 'saveObservation');
  const findingsOf = async (_, works) => works.flatMap((each) => inventoryFindings('dn1', itemsOf(each, [])));
  const hooks = combineHooks([workHooks(findingsOf)(plan as never, () => false)]);
  expect(await hooks.before?.(stop as never)?.(scriptedContext())).toMatchObject({ code: 'WORK-NEW' });
  expect(accept.mock.calls.flatMap(([, tokens]) => tokens)).toEqual([]);

  replying(observations, 'observation', saved.mock.calls[0][2]);
  const asked = (pending: object[]) => pausedLosses({ ...scriptedContext(), plan, pending } as never);
  const reads = replying(read, 'readBeforeStop', [withRows]);
  expect(await asked([stop])).toMatchObject([{ rule: 'WORK-LOSS', covers: ['orders'], deletes: 'rows' }]);
  expect(await asked([])).toEqual([]);
  reads.mockResolvedValue([work]);
  expect(await asked([stop])).toEqual([]);
});
