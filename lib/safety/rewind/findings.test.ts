import { expect, test } from 'vitest';
import { dataWritten } from './findings';

test.each([
  ['verify-needed', 'back up the listed tables'],
  ['running', 'export the listed tables'],
  ['rolling-back', 'export the listed tables'],
])('with an upgrade that is %s, a rollback advises only what Deck allows: %s', (upgradeState, advice) => {
  const { remedy } = dataWritten({ plan: { kind: 'upgrade-rollback' }, upgradeState }, []);
  expect(remedy.en).toContain(advice);
});
