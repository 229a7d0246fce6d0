// @needs hosts=0
import { expect, test, vi } from 'vitest';
import type { RoleName } from '@/lib/core/access/roles';
import { createUser } from '@/lib/identity/auth/create-user';
import { updateUser } from '@/lib/identity/auth/update-user';
import { admit } from '@/lib/identity/sign-in/identities';
import { providerNames } from '@/lib/identity/sign-in/providers';
import { resetTwoFactor } from '@/lib/identity/sign-in/two-factor/remove';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { addUser, monday, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { approveRequest } from './decide';

const { scene, request, setRules, audit } = withStubbedRestart();
const password = 'a-good-password';
const DEPENDENT = 'CHANGE-APPROVER-DEPENDENT';
let made = 0;

async function created(by: Actor, role: RoleName = 'operator'): Promise<Actor> {
  const userName = `made${++made}`;
  return { userId: await createUser({ username: userName, password, role }, by), userName, role };
}

const approval = async (requester: Actor, approver: Actor) =>
  outcome(approveRequest({ ...(await request(requester)), startAt: monday('20:00', 2) }, approver));
const change = ({ userId: id = '' }: Actor, input: object, by = scene.ada) =>
  updateUser({ id, ...input }, by);

test.each<[string, (user: Actor) => Promise<unknown>]>([
  ['gave a password', (user) => change(user, { password })],
  ['gave a second-factor reset', ({ userId = '' }) => resetTwoFactor(userId, scene.ada)],
  ['enabled', (user) => change(user, { disabled: true }).then(() => change(user, { disabled: false }))],
  ['promoted', (user) => change(user, { role: 'administrator' })],
  [
    'promoted on one cluster',
    (user) => change(user, { role: 'viewer', clusters: { [scene.clusterId]: 'administrator' } }),
  ],
])('an approver whom the requester %s does not count for 24 hours', async (_, act) => {
  const { ada, olga, otto } = scene;
  await act(otto);
  await setRules({ approval: true });
  expect(await approval(ada, otto)).toBe(DEPENDENT);
  expect(await audit()).toContain('otto change.approve refused');
  expect(await approval(olga, otto)).toBe('done');
  vi.setSystemTime(monday('09:59', 1));
  expect(await approval(ada, otto)).toBe(DEPENDENT);
  vi.setSystemTime(monday('10:05', 1));
  expect(await approval(ada, otto)).toBe('done');
});

test('a demotion does not disqualify an approver', async () => {
  const boss = await addUser('boss', 'administrator');
  await change(boss, { role: 'operator' });
  await setRules({ approval: true });
  expect(await approval(scene.ada, boss)).toBe('done');
});

test('an account made through a chain of accounts does not count, even if the link is deleted', async () => {
  const link = await created(scene.ada, 'administrator');
  const last = await created(link);
  await db().user.delete({ where: { id: link.userId } });
  await setRules({ approval: true });
  expect(await approval(scene.ada, last)).toBe(DEPENDENT);
});

test('once approval is on, an administrator cannot supply the requester or both users', async () => {
  const { ada, otto } = scene;
  const first = await created(ada);
  const second = await created(ada);
  await setRules({ approval: true });
  expect(await approval(first, second)).toBe('done');
  expect(await approval(first, ada)).toBe('done');
  const third = await created(ada);
  const fourth = await created(ada);
  expect(await approval(third, fourth)).toBe(DEPENDENT);
  expect(await approval(third, ada)).toBe(DEPENDENT);
  expect(await approval(third, otto)).toBe('done');
});

test('a directory user does not count if the requester’s sign-in settings let them in', async () => {
  const signIn = async (name: string): Promise<Actor> => ({
    userId: await admit(
      { source: 'oidc', subject: name, name, groups: ['dba'] },
      { mappings: [{ group: 'dba', role: 'operator', clusterIds: null }] },
    ),
    userName: name,
  });
  const saveSettings = (changed: string[]) =>
    writeAudit(db(), scene.ada, {
      action: 'sign-in.save',
      ...about('setting', 'oidc', providerNames.oidc),
      details: { changed },
    });
  const colleague = await signIn('colleague');
  await setRules({ approval: true });
  await saveSettings(['mappings', 'revokeAfterDays']);
  expect(await approval(scene.ada, await signIn('newcomer'))).toBe(DEPENDENT);
  expect(await approval(scene.ada, colleague)).toBe('done');
  await saveSettings(['issuer']);
  expect(await approval(scene.ada, colleague)).toBe(DEPENDENT);
});

test('the error names the user who set up both accounts, not a token that they used later', async () => {
  await setRules({ approval: true });
  const which = await request(await created(scene.ada));
  const approver = await created(scene.ada);
  await created({ ...scene.ada, userName: 'ada (API token ci)' }, 'viewer');
  await expect(approveRequest(which, approver)).rejects.toThrow('24 hours, ada created');
});
