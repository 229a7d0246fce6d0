// @needs hosts=0
import { expect, test } from 'vitest';
import { demandsOf } from '@/lib/testing/review-demands';
import { setRetention } from './operation';

test.each([
  ['neither days nor hours', {}],
  ['both days and hours', { days: 1, hours: 24 }],
])('a retention with %s is refused', async (_, period) => {
  const input = { clusterId: 'c1', database: 'dfs://a', ...period };
  const facts = await setRetention.gatherFacts({}, input);
  expect(demandsOf(setRetention.validate({ input, facts }))).toEqual(['RETENTION-NO-PERIOD blocks']);
  expect(setRetention.plan({ input, facts })).toEqual([]);
});
