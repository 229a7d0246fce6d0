import { expect, test } from 'vitest';
import { nodeOf } from '@/lib/testing/operations/known';
import { leaderNotice } from './notices';

test('announces an election only if the cluster has other controllers', () => {
  const message = (controllers: number) =>
    leaderNotice([nodeOf('controller1', 'controller')], 'controller1', controllers)[0]?.message;
  expect(message(3)?.en).toContain('controller1 is the leader');
  expect(message(3)?.en).toContain('elect a new leader');
  expect(message(1)?.en).toContain('only controller');
  expect(JSON.stringify(message(1))).not.toMatch(/elect|选举/);
});
