// @needs hosts=0
import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { outcome } from '@/lib/testing/outcome';
import { scriptedContext } from '@/lib/testing/stubs';
import { nodes } from './operation';
import { restoreAccounts } from './rebuild-metadata';

test.each([
  [undefined, []],
  ['r1', ['SETUP-FINISH-OR-REVERT']],
])('finishing a change while undoing %s is blocked by %j', (undoes, expected) => {
  const it = { input: { finishes: 'r1', undoes }, facts: { finish: {}, findings: [] } };
  const found = nodes.validate(it);
  expect(found.filter(forbids).map(({ rule }) => rule)).toEqual(expected);
});

test('the accounts are not restored if their export is missing', async () => {
  const at = { hostId: 'h1', address: 'h1', dir: '/nonexistent/ddb' };
  const args = { clusterId: 'c1', controllers: [], at };
  expect(await outcome(restoreAccounts.apply(scriptedContext(), args))).toBe('SETUP-HA-ACCOUNTS');
});
