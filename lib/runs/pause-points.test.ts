import { expect, test } from 'vitest';
import { planOf } from '@/lib/testing/runs/plans';
import { hasBoundaryAhead, isBoundary } from './pause-points';

const plain = planOf({ steps: [{ key: 'a' }] }, { steps: [{ key: 'b' }] }, { steps: [{ key: 'c' }] });
const plan = {
  ...plain,
  stages: plain.stages.map((stage, at) => ({ ...stage, pauseAfter: at !== 1 })),
};
const begun = (keys: string) => (key: string) => keys.includes(key);

test('a run can pause only at the plan’s pause points, and never after its last stage', () => {
  expect([0, 1, 2].filter((at) => isBoundary(plan, at, begun('')))).toEqual([0]);
  expect(hasBoundaryAhead(plain, begun(''))).toBe(false);
});

test('a resumed run cannot pause at a pause point if the next stage has already started', () => {
  expect(isBoundary(plan, 0, begun('a'))).toBe(true);
  expect(isBoundary(plan, 0, begun('ab'))).toBe(false);
  expect(hasBoundaryAhead(plan, begun('ab'))).toBe(false);
});
