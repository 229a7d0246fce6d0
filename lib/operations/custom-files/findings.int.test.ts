// @needs hosts=0
import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { surveyFindings } from './findings';

test.each([
  [[], []],
  [['/opt/plugins'], ['SETUP-FILES-CLOSED']],
])('copying files to a host whose closed directories are %j is blocked by %j', (closed, expected) => {
  const found = surveyFindings([{ address: 'h1', copied: [], leftOut: [], kept: [], missing: [], closed }]);
  expect(found.filter(forbids).map(({ rule }) => rule)).toEqual(expected);
});
