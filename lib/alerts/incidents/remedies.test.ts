import { expect, test } from 'vitest';
import type { NodeState } from '@/lib/state/types';
import { occurrenceOf } from '../checks/causes';
import { advisedRemedy } from './remedies';

test('an alert about a start gives the remedy of what prevents it, once', () => {
  const remedy = { en: 'Replace the licence.', zh: '请更换授权许可。' };
  const nodes = ['a', 'b'].map((alias) => ({ alias, host: 'h', startProblem: { remedy } })) as NodeState[];
  const alert = occurrenceOf(
    { rule: 'start-at-risk', subject: 'h', severity: 'critical', raisedAt: 0 },
    nodes,
  );
  expect(advisedRemedy(alert, undefined, null, nodes)).toEqual(remedy);
});
