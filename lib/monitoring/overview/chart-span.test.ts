import { expect, test } from 'vitest';
import { chartSpan } from './chart-span';

test.each([
  ['a short history fills the width', [800_000, 899_000], 800_000],
  ['data that stopped arriving leaves a gap at the end', [200_000, 300_000], 200_000],
  ['a point before the range does not widen it', [50_000, 899_000], 100_000],
  ['a server clock that is ahead does not reverse the axis', [950_000], 890_000],
  ['an empty chart keeps its range', [], 100_000],
])('%s', (_name, at, from) => {
  expect(chartSpan(at, [100_000, 900_000])).toEqual([from, 900_000]);
});
