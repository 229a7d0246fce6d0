import { expect, test } from 'vitest';
import { readPartitionScheme } from './partition-scheme';
import type { Cell } from './value';

const vector = (...items: Cell[]): Cell => ({
  form: 'vector',
  type: 'ANY',
  items,
  offset: 0,
  total: items.length,
});

test('a COMPO scheme has one level per column, with its buckets, bounds or values', () => {
  const schema = {
    partitionTypeName: vector('HASH', 'RANGE'),
    partitionColumnType: vector(17, 4),
    partitionSchema: vector(20, vector(0, 5, 10)),
  };
  expect(readPartitionScheme(schema)).toEqual([
    { type: 'HASH', partitionColumnType: 17, partitionSchema: ['20'], size: 1 },
    { type: 'RANGE', partitionColumnType: 4, partitionSchema: ['0', '5', '10'], size: 3 },
  ]);
});

test('a LIST scheme keeps its groups, also those of one value', () => {
  const schema = { partitionTypeName: 'LIST', partitionSchema: vector(vector('A', 'B'), 'C') };
  expect(readPartitionScheme(schema)).toEqual([
    { type: 'LIST', partitionSchema: [['A', 'B'], ['C']], size: 2 },
  ]);
});
