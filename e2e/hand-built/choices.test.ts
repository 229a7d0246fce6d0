import { expect, test } from 'vitest';
import { CHOICES, combinations, labelOf, pairsOf } from './choices';

const sizes = Object.values(CHOICES).map((values) => values.length);
const allPairs = sizes.flatMap((a, at) => sizes.slice(at + 1).map((b) => a * b)).reduce((a, b) => a + b);

test.each([0, 1, 2, 2026])(
  'seed %i produces at least 20 distinct combinations that cover all pairs',
  (seed) => {
    const found = combinations(seed);
    expect(new Set(found.map(labelOf)).size).toBeGreaterThanOrEqual(20);
    expect(new Set(found.flatMap(pairsOf)).size).toBe(allPairs);
  },
);

test('the seed determines the combinations', () => {
  expect(combinations(1)).toEqual(combinations(1));
  expect(combinations(1)).not.toEqual(combinations(2));
});
