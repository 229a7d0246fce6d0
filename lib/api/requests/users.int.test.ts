// @needs hosts=0
import { expect, test } from 'vitest';
import { versionOf } from '@/lib/core/changes/versions';
import { accessOf } from '@/lib/identity/auth/grants';
import { listUsers } from '@/lib/identity/auth/update-user';
import { unseenExpiries } from '@/lib/identity/tokens/tokens';
import { auditSentence } from '@/lib/platform/audit/sentences';
import { db } from '@/lib/platform/db/client';
import { post, target, withApi } from '@/lib/testing/api-calls';
import { asUser } from '@/lib/testing/saves';

withApi();
const password = 'correct-horse-10';
const day = (count: number) => new Date(Date.now() + count * 86_400_000);

async function addOperator(username: string): Promise<string> {
  const clusters = { [target.clusterId]: 'operator' };
  const { result } = await asUser('ann', 'createUser', { username, role: 'none', clusters, password });
  return result.id;
}

test('a page that was opened before a role was lowered cannot give it back', async () => {
  const userId = await addOperator('olga');
  const { clusters, saved } = (await listUsers()).find(({ id }) => id === userId);
  await post(`/users/${userId}`, { clusters: { equities: 'viewer' } });
  await expect(
    asUser('ann', 'updateUser', { userId, clusters, version: versionOf(saved) }),
  ).rejects.toMatchObject({
    code: 'SAVE-OUTDATED',
    detail: { current: { value: { clusters: [{ en: 'equities: Viewer' }] } } },
  });
  expect((await accessOf(userId)).clusters).toEqual({ [target.clusterId]: 'viewer' });
});

test('changing a role and disabling a user read differently, and show the earlier value', async () => {
  const objectId = await addOperator('otto');
  await post('/users/otto', { clusters: { equities: 'viewer' } });
  await post('/users/otto', { disabled: true });
  const entries = (await db().auditEntry.findMany({ where: { objectId }, orderBy: { id: 'asc' } })).slice(-2);
  expect(entries.map(({ details }) => details.changes)).toMatchObject([
    [{ field: ['clusters'], before: [{ en: 'equities: Operator' }], after: [{ en: 'equities: Viewer' }] }],
    [{ field: ['disabled'], before: false, after: true }],
  ]);
  expect(entries.map((entry) => auditSentence(entry, 'en'))).toEqual([
    'Change the roles of otto',
    'Disable user otto',
  ]);
});

test.each([
  [
    'changeOwnPassword',
    { current: 'a-wrong-one', next: password },
    'user.change-own-password',
    'PASSWORD-WRONG',
  ],
  ['enrolAuthenticator', { code: '000000', ticket: 'none' }, 'two-factor.enrol', 'TWO-FACTOR-CODE'],
  ['renewRecoveryCodes', { code: '000000' }, 'two-factor.recovery-codes', 'TWO-FACTOR-CODE'],
  ['turnOffTwoFactor', { code: '000000' }, 'two-factor.turn-off', 'TWO-FACTOR-CODE'],
])('%s audits a wrong password or code, without storing it', async (name, input, action, code) => {
  const userId = await addOperator(name);
  await expect(asUser(userId, name, input)).rejects.toMatchObject({ code });
  const entries = await db().auditEntry.findMany({ where: { userId } });
  expect(entries).toMatchObject([{ action, outcome: 'refused', details: { code } }]);
  for (const typed of Object.values(input)) expect(JSON.stringify(entries[0].details)).not.toContain(typed);
});

test('an owner who cannot see Deck’s alerts is told of their own expiring tokens', async () => {
  const ownerId = await addOperator('lena');
  const add = (name: string, ownerId: string, created: number) =>
    db().apiToken.create({
      data: {
        name,
        hash: name,
        ownerId,
        role: 'viewer',
        createdAt: day(created),
        expiresAt: day(created + 7),
        lastUsedAt: day(0),
      },
    });
  await add('new', ownerId, 0);
  await add('old', ownerId, -5);
  await add('other', 'ann', -5);
  expect(await unseenExpiries(ownerId, await accessOf(ownerId))).toEqual(['old']);
  expect(await unseenExpiries('ann', await accessOf('ann'))).toEqual([]);
});
