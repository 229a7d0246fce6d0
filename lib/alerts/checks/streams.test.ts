import { expect, test } from 'vitest';
import type { MissingWork } from '@/lib/cluster/workloads/missing';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import type { Row } from '@/lib/protocols/dolphindb/listing';
import { node, scene, status } from '@/lib/testing/alerts/observations';
import { withStreamScene } from '@/lib/testing/alerts/stream-scene';
import { type Listings, subWorker } from '@/lib/testing/streams';
import { observeGone } from './judge';

const deck = withStreamScene();
const one = (more: Row = {}): Record<string, Listings> => ({ d1: { subWorkers: [subWorker('a', more)] } });
const nothing = () => ({ d1: {}, d2: {} });
const failure = (code: DdbError['code']) => new DdbError(code, { en: code, zh: code });
const timeout = failure('DDB-TIMEOUT');

test('a quiet market raises nothing, despite old errors and unfinished batches', async () => {
  const subWorkers = [
    subWorker('idle', { processedMsgCount: 900 }),
    subWorker('old', {
      failedMsgCount: 3,
      lastErrMsg: 'bad',
      lastFailedTimestamp: '2030.01.15 10:00:00.000',
    }),
    subWorker('batch', { queueDepth: 20_000, batchSize: 50_000, throttle: 3_600_000 }),
  ];
  await deck.pass(60, () => ({ d1: { subWorkers } }));
  expect(deck.events).toEqual([]);
});

test('a backlog must last, and clears only well below the limit', async () => {
  const deep = (queueDepth: number) => (n: number) => one({ queueDepth, processedMsgCount: n });
  expect(await deck.pass(4, deep(20_000))).toEqual([]);
  expect(await deck.pass(2, deep(20_000))).toEqual(['stream-backlog d1']);
  expect(await deck.pass(5, deep(9000))).toEqual(['stream-backlog d1']);
  expect(await deck.pass(2, deep(100))).toEqual([]);
});

test('a slow application that fills the publisher’s queue is reported at once', async () => {
  const pubConns = [{ client: 'app:1', queueDepth: 85, queueDepthLimit: 100, tables: 'ticks' }];
  expect(await deck.pass(0.5, () => ({ d1: { pubConns } }))).toEqual(['stream-queue-full d1']);
});

test.each<[string, (n: number) => Record<string, Listings>]>([
  ['stream-failing', (n) => one({ failedMsgCount: Math.min(n, 8) })],
  ['stream-stuck', () => one({ queueDepth: 5 })],
  ['stream-lost', nothing],
  ['stream-backlog', (n) => one({ queueDepth: 20_000, processedMsgCount: n })],
  ['stream-engine-failed', () => ({ d1: { ...one().d1, engines: [{ name: 'bars', status: 'FATAL' }] } })],
])('%s outlasts an unreadable node and a restart of Deck, and clears on recovery', async (kind, broken) => {
  await deck.pass(2, () => one());
  expect(await deck.pass(6, broken)).toEqual([`${kind} d1`]);
  await deck.pass(10, () => ({ d1: { subWorkers: timeout, engines: timeout } }));
  deck.restartDeck();
  await deck.pass(10, () => ({}));
  await deck.pass(10, broken);
  expect(deck.events).toEqual([`raise ${kind}`]);
  expect(await deck.pass(7, (n) => one({ processedMsgCount: n, failedMsgCount: 8 }))).toEqual([]);
});

test('a quiet topic that shows the queue of a busy thread is not stuck', async () => {
  const subWorkers = (n: number) => [
    subWorker('quiet', { queueDepth: 7 }),
    subWorker('busy', { queueDepth: 7, processedMsgCount: n }),
  ];
  expect(await deck.pass(10, (n) => ({ d1: { subWorkers: subWorkers(n) } }))).toEqual([]);
});

test('a brief subscription, a renamed topic and a moved HA subscription are not lost', async () => {
  await deck.pass(0.5, () => ({ d1: { subWorkers: [subWorker('trial')] } }));
  await deck.pass(5, () => one({ raftGroup: 2 }));
  const renamed = one({ topic: 'prod_2/ticks/a', raftGroup: 2 });
  await deck.pass(5, () => renamed);
  await deck.pass(5, () => ({ d1: {}, d2: { ...renamed.d1 } }));
  expect(deck.events).toEqual([]);
  expect(await deck.pass(5, nothing)).toEqual(['stream-lost d2']);
});

test('a subscription that its publisher has forgotten is lost, even while the publisher is down', async () => {
  const subscriber = one({ topic: 'd2:8802:d2/ticks/a' });
  const pubTables = [{ tableName: 'ticks', subscriber: 'd1:8802', actions: '[a,b]' }];
  expect(await deck.pass(5, () => ({ ...subscriber, d2: { pubTables } }))).toEqual([]);
  expect(await deck.pass(5, () => ({ ...subscriber, d2: {} }))).toEqual(['stream-lost d1']);
  expect(await deck.pass(5, () => ({ ...subscriber, d2: { subWorkers: timeout } }))).toEqual([
    'stream-lost d1',
  ]);
  expect(await deck.pass(1, () => ({ ...subscriber, d2: { pubTables } }))).toEqual([]);
});

test('an HA table may be published by another member than its topic names', async () => {
  Object.assign(deck.cluster.inventory ?? {}, { streamingGroups: [['d1', 'd2']] });
  const subscriber = one({ topic: 'd1:8802:d1/ticks/a' });
  const pubTables = [{ tableName: 'ticks', subscriber: 'd1:8802', actions: 'a' }];
  expect(await deck.pass(5, () => ({ ...subscriber, d2: { pubTables } }))).toEqual([]);
  expect(await deck.pass(5, () => ({ ...subscriber, d2: {} }))).toEqual(['stream-lost d1']);
});

test('a loss during a run is reported once, as missing work', async () => {
  await deck.pass(2, () => one());
  deck.more = { busy: new Set(['d1']) };
  expect(await deck.pass(10, nothing)).toEqual([]);
  deck.more = {};
  const items: MissingWork['items'] = [{ kind: 'subscription', name: 'd1/ticks/a' }];
  deck.facts = { missingWork: [{ alias: 'd1', runId: 'r', items, missing: items, expected: [] }] };
  expect(await deck.pass(10, nothing)).toEqual(['work-missing d1']);
});

test('a server without engine statistics still reports its graphs and subscriptions', async () => {
  const graphs = [{ fqn: 'a.orca_graph.b', status: 'failed', tasks: '[]' }];
  const d1 = { ...one({ queueDepth: 5 }).d1, engines: failure('DDB-UNKNOWN-FUNCTION'), graphs };
  expect(await deck.pass(5, () => ({ d1 }))).toEqual(['stream-engine-failed', 'stream-stuck d1']);
});

test('only the alerts of a removed node clear without a reading', () => {
  const open = ['d1', 'removed', ''].map((subject) => ({ kind: 'stream-engine-failed' as const, subject }));
  expect(observeGone(scene(status([node('d1')])), open).map(({ subject }) => subject)).toEqual(['removed']);
});

test('another node’s subscription of the same name does not hide a lost one', async () => {
  const subscriber = one({ topic: 'd2:8802:d2/ticks/a' });
  const pubTables = [{ tableName: 'ticks', subscriber: 'd2:8802', actions: 'a' }];
  expect(await deck.pass(10, () => ({ ...subscriber, d2: { pubTables } }))).toEqual(['stream-lost d1']);
});
