import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import * as controllers from '@/lib/cluster/installations/sessions/controllers';
import * as wait from '@/lib/cluster/installations/wait';
import * as history from '@/lib/cluster/revisions/history';
import * as nodesRestore from '@/lib/core/topology/change-nodes-restore';
import * as census from '@/lib/protocols/dolphindb/chunk-census';
import * as chunks from '@/lib/protocols/dolphindb/chunks';
import * as clusterConfig from '@/lib/protocols/dolphindb/cluster-config';
import * as definitions from '@/lib/protocols/dolphindb/definitions';
import * as perf from '@/lib/protocols/dolphindb/perf';
import { atOnce } from '@/lib/testing/at-once';
import { outcome } from '@/lib/testing/outcome';
import { ledArgs, nodeArgs } from '@/lib/testing/step-args';
import { addNodes } from './add-nodes';
import * as awaitControllers from './await-controllers';
import { runMover } from './place-replicas';
import { recordSetup } from './record-setup';
import { removeNodes } from './remove-nodes';
import { backOf } from './restore-revision';
import * as store from './setup-store';

const nodeOf = (alias: string, port: number) => ({ alias, host: 'h', port, role: 'datanode' });
const rowOf = (alias: string, port: number): string => `h:${port}:${alias},datanode`;
const ROWS = [rowOf('dn1', 1), rowOf('dn2', 2)];
const settings = { add: [], remove: [] };

/** A leader that acknowledges the calls in `ignores` without any effect. */
let leader: { rows: string[]; listed: Map<string, object>; ignores: string[]; loneChunks: number };

async function call(name: string, args: unknown[]): Promise<void> {
  if (leader.ignores.includes(name)) return;
  if (name === 'addNode') leader.listed.set(args[2], nodeOf(args[2], args[1]));
  if (name === 'removeNode') leader.listed.delete(args[0]);
  if (name === 'saveClusterNodes') leader.rows = args[0];
}

beforeEach(() => {
  leader = { rows: ROWS, listed: new Map([['dn2', nodeOf('dn2', 2)]]), ignores: [], loneChunks: 0 };
  vi.spyOn(controllers, 'onLeaderInRun').mockImplementation((_ctx, _id, _all, work) =>
    work({ call }, { alias: 'c1' }),
  );
  vi.spyOn(awaitControllers, 'awaitEveryController').mockResolvedValue();
  vi.spyOn(awaitControllers, 'behindWith').mockResolvedValue([]);
  vi.spyOn(clusterConfig, 'getClusterNodesCfg').mockImplementation(async () => leader.rows);
  vi.spyOn(perf, 'clusterPerf').mockImplementation(async () => [...leader.listed.values()]);
  vi.spyOn(definitions, 'hasFunction').mockResolvedValue(true);
  vi.spyOn(census, 'listedCounts').mockResolvedValue({ withoutReplica: {} });
  vi.spyOn(chunks, 'loneChunks').mockImplementation(async () => ({ count: leader.loneChunks, examples: [] }));
});
afterEach(() => vi.restoreAllMocks());

describe('adding a node', () => {
  const nodes = [{ ...nodeOf('dn3', 3), row: rowOf('dn3', 3) }];
  const add = () => outcome(addNodes.apply(atOnce(), { ...ledArgs(), nodes, settings }));

  test.each([
    [[], 'done'],
    [['addNode'], 'SETUP-NOT-LISTED'],
    [['saveClusterNodes'], 'SETUP-NOT-SAVED'],
  ])('on a leader that ignores %j ends with %s', async (ignores, code) => {
    leader.ignores = ignores;
    expect(await add()).toBe(code);
  });

  test('saves nothing if its alias is listed at another address', async () => {
    leader.listed.set('dn3', nodeOf('dn3', 9));
    expect([await add(), leader.rows]).toEqual(['SETUP-CLASH', ROWS]);
  });
});

describe('removing a node', () => {
  const remove = (role = 'datanode') =>
    outcome(
      removeNodes.apply(atOnce(), {
        ...ledArgs(),
        nodes: [nodeArgs('dn2', role)],
        staying: ['dn1'],
        settings,
      }),
    );

  test('checks again for last replicas when it runs', async () => {
    leader.loneChunks = 1;
    expect([await remove(), leader.rows]).toEqual(['SETUP-LAST-REPLICA', ROWS]);
    leader.loneChunks = 0;
    expect([await remove(), leader.rows]).toEqual(['done', [ROWS[0]]]);
  });

  test('leaves it in the list while it is online', async () => {
    leader.listed.set('dn2', { ...nodeOf('dn2', 2), online: true });
    expect([await remove(), leader.rows]).toEqual(['SETUP-STILL-RUNNING', ROWS]);
  });

  test.each([
    [[], 'done'],
    [['removeNode'], 'SETUP-STILL-LISTED'],
    [['saveClusterNodes'], 'SETUP-NOT-SAVED'],
  ])('on a leader that ignores %j ends with %s', async (ignores, code) => {
    leader.ignores = ignores;
    expect(await remove('computenode')).toBe(code);
  });
});

test.each([
  [{ add: [nodeOf('dn2', 2)], remove: ['dn3'] }, 'done', 1],
  [{ add: [nodeOf('dn3', 3)], remove: [] }, 'SETUP-DIFFERS', 0],
  [{ add: [], remove: ['dn2'] }, 'SETUP-DIFFERS', 0],
])('a change is recorded only if the leader’s list shows it: %j', async (wish, code, records) => {
  const record = vi.fn();
  vi.spyOn(store, 'setupStore').mockReturnValue({ record });
  expect(await outcome(recordSetup.apply(atOnce(), { ...ledArgs(), wish, restart: [] }))).toBe(code);
  expect(record).toHaveBeenCalledTimes(records);
});

test.each([
  [0, 'done'],
  [1, 'SETUP-REPLICAS-STUCK'],
])('moving replicas, with %i left at the deadline, ends with %s', async (count, code) => {
  vi.spyOn(chunks, 'recoveryTasks').mockResolvedValue(0);
  const remaining = async () => ({ count, state: '', orders: [], obstacles: [] });
  expect(await outcome(runMover(atOnce(), { ...ledArgs(), verb: 'moveReplicas' }, remaining))).toBe(code);
});

test('moving replicas gives up before the deadline, with the reason, if none can be sent', async () => {
  vi.spyOn(chunks, 'recoveryTasks').mockResolvedValue(0);
  vi.spyOn(chunks, 'recoveryFailures').mockResolvedValue([]);
  vi.spyOn(wait, 'poll').mockImplementation(async (_ctx, _until, ask) => {
    for (let round = 0; round < 10; round++) await ask();
  });
  const remaining = async () => ({ count: 1, state: '', orders: [], obstacles: ['dn1: offline'] });
  await expect(runMover(atOnce(), { ...ledArgs(), verb: 'moveReplicas' }, remaining)).rejects.toMatchObject({
    code: 'SETUP-REPLICAS-STUCK',
    detail: { seen: 'dn1: offline' },
  });
});

test.each([
  [['dn2'], 'done'],
  [['dn2', 'dn3'], 'SETUP-BACK-CHANGED'],
])(
  'a revert that was reviewed to remove dn2, and would now remove %j, ends with %s',
  async (remove, code) => {
    vi.spyOn(history, 'getRevision').mockResolvedValue({ status: 'applied', documents: [] });
    vi.spyOn(nodesRestore, 'planNodesRestore').mockReturnValue({
      nodeChange: { hosts: [], add: [], remove },
    });
    const reviewed = { clusterId: 'c', revertOf: 1, hosts: [], add: [], remove: ['dn2'] };
    expect(await outcome(backOf(reviewed, { cluster: {}, documents: [], candidates: [] }))).toBe(code);
  },
);
