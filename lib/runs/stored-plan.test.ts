import { expect, test } from 'vitest';
import { z } from 'zod';
import { planOf } from '@/lib/testing/runs/plans';
import { stepsOf } from './find-steps';
import { storedHeading, storedPlan } from './stored-plan';

const withCode = (code: string) => expect.objectContaining({ code });

test('a stored plan keeps its text, whatever the order of its keys', () => {
  const { stages, ...rest } = planOf({ steps: [{ key: 'a' }] });
  const text = JSON.stringify({ stages, older: true, ...rest });
  expect(JSON.stringify(storedPlan({ plan: JSON.parse(text) }))).toBe(text);
});

test('a damaged plan is rejected, but its run can still be listed', () => {
  const title = { en: 'Start', zh: '启动' };
  expect(() => storedPlan({ plan: { title } })).toThrow(withCode('RUN-PLAN'));
  expect(storedHeading({ plan: { title } })).toEqual({ title });
  expect(storedHeading({ plan: null }).title.en).toMatch(/unreadable/);
});

test('the steps of one action are found with parsed arguments, and invalid ones are never returned', () => {
  const count = { name: 'count', args: z.object({ to: z.number().default(3) }) };
  const steps = [{ key: 'a', action: 'count' }, { key: 'b' }];
  const found = [{ key: 'a', args: { to: 3 } }];
  expect(stepsOf(planOf({ steps }), count)).toMatchObject(found);
  const invalid = planOf({ steps: [...steps, { key: 'c', action: 'count', args: { to: 'x' } }] });
  expect(() => stepsOf(invalid, count)).toThrow(withCode('RUN-BAD-ARGS'));
  expect(stepsOf(invalid, count, { skipInvalid: true })).toMatchObject(found);
});
