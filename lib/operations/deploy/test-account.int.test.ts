// @needs hosts=0
import { expect, test, vi } from 'vitest';
import { testClusterAccount } from '@/lib/cluster/installations/sessions/fix-login';
import { typedPassword } from '@/lib/cluster/records/console-account';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { testNewAccount } from './test-account';

vi.mock('@/lib/cluster/installations/sessions/fix-login', () => ({ testClusterAccount: vi.fn() }));
withDatabase();

test.each([
  ['readable', 'DDB-CLOSED', false],
  ['unreadable', 'DDB-CLOSED', true],
  ['unreadable', 'DDB-AUTH', false],
])('stored password %s, login fails with %s: new password allowed is %s', async (stored, code, allowed) => {
  const id = `${stored}-${code}`;
  // A password that was encrypted for another cluster cannot be decrypted for this one.
  const password = typedPassword(stored === 'readable' ? id : 'another', 'Old-secret-1', '');
  await db().cluster.create({
    data: { id, name: id, spec: {}, createdBy: 'anna', deployedAt: new Date(), ...password },
  });
  vi.mocked(testClusterAccount).mockRejectedValue(new AppError(code, { en: 'Failed.', zh: '失败。' }));
  const saving = testNewAccount({ id, consolePassword: 'New-secret-1' }, { userName: 'anna' });
  expect(await outcome(saving)).toBe(allowed ? 'done' : code);
});

test('a deployed cluster does not switch accounts without a password', async () => {
  const { id } = await db().cluster.create({
    data: { name: 'prod', spec: {}, createdBy: 'anna', deployedAt: new Date() },
  });
  const saving = (consoleUser: string) =>
    outcome(testNewAccount({ id, revision: 0, consoleUser }, { userName: 'anna' }));
  expect([await saving('admin'), await saving('other')]).toEqual(['done', 'ACCOUNT-PASSWORD-NEEDED']);
});
