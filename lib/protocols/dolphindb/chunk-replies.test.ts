import { expect, test } from 'vitest';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { heldCounts } from './chunk-census';
import { parseReplicas, tallyChunks } from './chunks';
import { isDataNodeReady } from './nodes';
import { localTablets, suspectChunks } from './replicas';
import type { DdbSession } from './session';
import type { Cell } from './value';

const tableOf = (rows: Record<string, Cell>[]) => ({
  form: 'table',
  total: rows.length,
  columns: Object.keys(rows[0] ?? {}).map((name) => ({ name, type: 'ANY' })),
  rows: rows.map(Object.values),
});
const replying = (reply: (request: string) => unknown): DdbSession => {
  const ask = async (request: string) => reply(request);
  return { run: ask, call: ask } as never;
};
const untold = (read: Promise<unknown>) => read.then(() => undefined, cannotTellOf);

test.each([
  'dn1:12:false:0:0,dn2:11:true:0:0',
  'dn1:12:0,dn2:11:1',
  'dn1:12:false:0:0, dn2:11:true:0:0',
  '10.0.0.81:8802:dn1:12:false:0:0,dn1:8802:dn2:11:true:0:0',
  '[fd00::1]:8802:dn1:12:0:0, [fd00::2]:8802:dn2:11:1:0',
])('the replicas %s are read alike', (replicas) => {
  expect(parseReplicas({ replicas, version: 12, state: 'COMPLETE' })).toEqual([
    { alias: 'dn1', isCorrupted: false, isStale: false },
    { alias: 'dn2', isCorrupted: true, isStale: true },
  ]);
});

test('readiness is yes, no or cannot tell', async () => {
  const ready = (value: Cell) => isDataNodeReady(replying(() => ({ form: 'scalar', value })));
  expect(await Promise.all([true, 1, false, 0].map(ready))).toEqual([true, true, false, false]);
  for (const value of [null, 2, 'loading'])
    expect(await untold(ready(value))).toMatchObject({ check: 'readiness' });
});

test('a state word is unreadable only if no chunk has a known one', async () => {
  const inStates = (...states: string[]) =>
    replying(() =>
      tableOf(states.map((state, at) => ({ id: `c${at}`, n: 1, n0: 1, ownState: state, firstState: state }))),
    );
  const reads = [(on: DdbSession) => tallyChunks(on, []), (on: DdbSession) => suspectChunks(on, [], 10)];
  for (const read of reads) {
    expect((await untold(read(inStates('COMPLETED', 'CONSTRUCTING'))))?.seen).toContain('COMPLETED');
    await expect(read(inStates('RECOVERING', 'ODD'))).resolves.toMatchObject({});
  }
});

test('a missing row count is not taken for an empty replica', async () => {
  const session = replying(() => tableOf([{ id: 'c', tableName: 't', rowNum: null }]));
  expect(await untold(localTablets(session, {}))).toMatchObject({ call: 'getTabletsMeta' });
});

test('a node whose count finds nothing is empty only if it lists no partition', async () => {
  const holding = (...items: string[]) =>
    replying((script) => tableOf(script.includes('count(*)') ? [] : items.map((dfsPath) => ({ dfsPath }))));
  expect(await heldCounts(holding('/db/domain'), [], {})).toEqual({ held: {}, named: [] });
  expect(await untold(heldCounts(holding('/db/1/a'), [], {}))).toMatchObject({ check: 'node-data' });
});
