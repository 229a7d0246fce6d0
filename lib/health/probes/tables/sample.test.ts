import { expect, test } from 'vitest';
import { affordable, BUDGETS } from './sample';

const tablets = (...rows: number[]) => rows.map((each, at) => ({ path: `/db/${at}`, rows: each }));
const byPath = ({ path }) => path;

test('reads a small table whole, and only the cheap partitions of a large one', () => {
  expect(affordable([tablets(1e6, 1e6), tablets(1e6, 1e6)], byPath, BUDGETS.round)).toBe('whole');
  expect(affordable([[], tablets(1e7, 5)], byPath, BUDGETS.round)).toEqual(new Set(['/db/1']));
  expect(affordable([[], tablets(1e7, 5)], byPath, BUDGETS.full)).toBe('whole');
});

test('never queries a table of unknown size without a filter', () => {
  expect(affordable([tablets(...Array(256).fill(1))], () => '', BUDGETS.full)).toEqual(new Set());
});
