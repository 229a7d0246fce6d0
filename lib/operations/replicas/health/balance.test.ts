import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type BalanceNode, planBalance } from './balance';
import { type Partition, partitionsOf } from './partitions';

const node = (alias: string, more: Partial<BalanceNode> = {}): BalanceNode => ({
  alias,
  host: alias,
  pool: '',
  disk: alias,
  room: Number.MAX_SAFE_INTEGER,
  ...more,
});
const five = ['a', 'b', 'c', 'd', 'e'].map((alias) => node(alias));
const ratio = (bytes: number[]) => Math.max(...bytes) / Math.min(...bytes);

/** One partition for each size, with a replica of each table on two of the first three nodes. */
const history = (sizes: number[], tables = 1): Partition[] =>
  sizes.map((size, at) => ({
    path: `/db/${at}`,
    updated: String(at).padStart(6, '0'),
    chunks: Array.from({ length: tables }, (_, table) => ({
      id: `${at}-${table}`,
      holders: ['abc'.charAt(at % 3), 'abc'.charAt((at + 1) % 3)],
      bytes: [size, size],
    })),
  }));

/** Sizes over six orders of magnitude. */
const skewed = fc.integer({ min: 0, max: 600 }).map((exponent) => Math.round(10 ** (exponent / 100)));

test('growing from three nodes to five balances their sizes within a factor of 1.2, unless a partition is too large', () => {
  const onThreeHosts = ['a', 'b', 'c', 'd', 'e'].map((alias, at) => node(alias, { host: `h${at % 3}` }));
  fc.assert(
    fc.property(
      fc.array(skewed, { minLength: 30, maxLength: 300, size: 'max' }),
      fc.boolean(),
      (sizes, shared) => {
        const { after } = planBalance(history(sizes), shared ? onThreeHosts : five);
        const mean = after.reduce((sum, bytes) => sum + bytes) / 5;
        if (Math.max(...sizes) <= mean / 4) expect(ratio(after)).toBeLessThanOrEqual(1.2);
        expect(Math.max(...after) - Math.min(...after)).toBeLessThanOrEqual(
          Math.max(Math.max(...sizes), mean / 5),
        );
      },
    ),
    { numRuns: 200 },
  );
});

const anyCluster = fc
  .array(fc.record({ host: fc.nat(4), room: fc.oneof(fc.nat(1e6), fc.constant(1e12)) }), {
    minLength: 3,
    maxLength: 8,
  })
  .chain((specs) =>
    fc.record({
      nodes: fc.tuple(fc.boolean(), fc.boolean()).map(([zoned, pooled]) =>
        specs.map(({ host, room }, at) =>
          node(`n${at}`, {
            host: `h${host}`,
            disk: `h${host}`,
            room,
            zone: zoned ? `z${host % 2}` : undefined,
            pool: zoned && pooled ? `z${host % 2}` : '',
          }),
        ),
      ),
      partitions: fc.array(
        fc.record({
          isPinned: fc.nat(9).map((n) => n === 0),
          tables: fc.array(
            fc.tuple(
              skewed,
              fc.subarray(
                specs.map((_, at) => `n${at}`),
                { minLength: 1, maxLength: 3 },
              ),
            ),
            { minLength: 1, maxLength: 3 },
          ),
        }),
        { maxLength: 60, size: 'max' },
      ),
      order: fc.infiniteStream(fc.nat()),
    }),
  );

test('moves in any order preserve replica spread, respect pools and disk space, and keep a partition’s tables together', () => {
  fc.assert(
    fc.property(anyCluster, ({ nodes, partitions: specs, order }) => {
      const partitions = specs.map(
        ({ isPinned, tables }, at): Partition => ({
          path: `/db/${at}`,
          updated: '',
          ...(isPinned && { pinned: 'written' as const }),
          chunks: tables.map(([size, holders], table) => ({
            id: `${at}-${table}`,
            holders,
            bytes: holders.map(() => size),
          })),
        }),
      );
      const { moves, before, after } = planBalance(partitions, nodes);
      const of = (alias: string) => nodes.find((each) => each.alias === alias) as BalanceNode;
      const holders = new Map(
        partitions.flatMap(({ chunks }) => chunks.map((chunk) => [chunk.id, chunk.holders] as const)),
      );
      const spread = (id: string, by: 'alias' | 'host' | 'zone') =>
        new Set(holders.get(id)?.map((alias) => of(alias)[by])).size;
      const shuffled = moves
        .map((move) => ({ move, turn: order.next().value as number }))
        .sort((a, b) => a.turn - b.turn);
      for (const { from, to, ids } of shuffled.map(({ move }) => move)) {
        const partition = partitions[Number(ids[0]?.split('-')[0])] as Partition;
        expect(partition.pinned).toBeUndefined();
        expect(ids).toEqual(
          partition.chunks.filter((chunk) => chunk.holders.includes(from)).map(({ id }) => id),
        );
        expect(of(to).pool).toBe(of(from).pool);
        for (const id of ids) {
          const was = (['alias', 'host', 'zone'] as const).map((by) => [by, spread(id, by)] as const);
          holders.set(id, holders.get(id)?.map((alias) => (alias === from ? to : alias)) ?? []);
          for (const [by, count] of was) expect(spread(id, by)).toBeGreaterThanOrEqual(count);
        }
      }
      const sum = (some: typeof moves) => some.reduce((total, { bytes }) => total + bytes, 0);
      for (const [at, { alias, disk, room }] of nodes.entries()) {
        expect(sum(moves.filter(({ to }) => of(to).disk === disk))).toBeLessThanOrEqual(room);
        expect(after[at]).toBe(
          (before[at] ?? 0) +
            sum(moves.filter(({ to }) => to === alias)) -
            sum(moves.filter(({ from }) => from === alias)),
        );
      }
      expect(Math.max(...after)).toBeLessThanOrEqual(Math.max(...before));
    }),
    { numRuns: 150 },
  );
});

test('moves little more than the new nodes’ share, and picks the oldest partitions', () => {
  const { moves } = planBalance(history(Array(3000).fill(10), 2), five);
  expect(moves.length).toBeLessThanOrEqual(6000 * 0.4 * 1.02);
  expect(Math.max(...moves.map(({ ids }) => Number(ids[0]?.split('-')[0])))).toBeLessThan(1500);
});

test('balanced nodes are left alone, and a full node does not keep the others from evening out', () => {
  const partitions = history(Array(300).fill(10));
  expect(planBalance(partitions, five.slice(0, 3)).moves).toEqual([]);
  const { after } = planBalance(partitions, [...five.slice(0, 4), node('e', { room: 0 })]);
  expect(after[4]).toBe(0);
  expect(ratio(after.slice(0, 4))).toBeLessThan(1.05);
});

test('per-table chunks of a partition form one unit, but sibling chunks that are whole partitions do not', () => {
  const tables = {
    '/new/1/a': ['x'],
    '/new/1/b': ['y'],
    '/old/1': ['x', 'y'],
    '/old/2': ['x'],
    '/old/domain': [],
  };
  const replicas = [{ alias: 'a', version: 1, corrupted: false }];
  const chunks = Object.keys(tables).map((path) => ({
    id: path,
    path,
    version: 1,
    state: 'COMPLETE',
    replicas,
    readOnly: false,
    updated: '',
  }));
  const tablets = new Map(
    Object.entries(tables).map(([id, names]) => [id, { tables: names, rows: 1, bytes: 1 }]),
  );
  const units = partitionsOf(chunks, new Map([['a', tablets]])).map((each) =>
    each.chunks.map(({ id }) => id),
  );
  expect(units).toEqual([['/new/1/a', '/new/1/b'], ['/old/1'], ['/old/2']]);
});
