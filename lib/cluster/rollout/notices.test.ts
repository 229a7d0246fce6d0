import { expect, test } from 'vitest';
import { nodeOf } from '@/lib/testing/operations/known';
import { operateNotices } from './notices';

test('announces an election only if the cluster has other controllers', () => {
  const facts = { leader: 'controller1', controllersUp: ['controller1'], online: [] };
  const message = (controllers: number) =>
    operateNotices([nodeOf('controller1', 'controller')], facts, controllers)[0]?.message;
  expect(message(3)?.en).toContain('elect a new leader');
  expect(message(1)?.en).toContain('only controller');
  expect(JSON.stringify(message(1))).not.toMatch(/elect|选举/);
});
