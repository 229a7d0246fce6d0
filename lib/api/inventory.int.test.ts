// @needs hosts=0
import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { get, post, withApi } from '@/lib/testing/api-calls';
import { asUser, SECRET } from '@/lib/testing/saves';

withApi();

const login = { username: 'root', kind: 'password', password: SECRET, sudo: 'none' };
const lastEntry = (objectId: string) =>
  db().auditEntry.findFirstOrThrow({ where: { objectId }, orderBy: { id: 'desc' } });

async function addHost(address: string): Promise<{ hostId: string; credentialId: string }> {
  const { id: credentialId } = await post('/credentials', { ...login, password: address });
  const { ids } = await post('/hosts', { addresses: address, credentialId });
  return { hostId: ids[0], credentialId };
}

test('the audit entry of a credential names the secrets that changed, without their values', async () => {
  const { id } = await post('/credentials', login);
  await post(`/credentials/${id}`, { ...login, password: `${SECRET}-2`, sudo: 'nopasswd' });
  expect((await lastEntry(id)).details).toEqual({
    changed: ['password'],
    changes: [{ field: ['sudo'], before: 'none', after: 'nopasswd' }],
  });
});

test('a rejected credential is deleted with its last host for a person, and stays for a script', async () => {
  const scripted = await addHost('127.0.2.1');
  const typed = await addHost('127.0.2.2');
  const lastError = { code: 'SSH-AUTH', text: { en: 'Rejected.', zh: '被拒绝。' } };
  await db().host.updateMany({ where: { id: { in: [scripted.hostId, typed.hostId] } }, data: { lastError } });
  await post(`/hosts/${scripted.hostId}/delete`);
  await asUser('ann', 'deleteHost', { hostId: typed.hostId });
  const id = { in: [scripted.credentialId, typed.credentialId] };
  expect(await db().credential.findMany({ where: { id } })).toMatchObject([{ id: scripted.credentialId }]);
});

test('the audit entry of a draft has what changed, with secret values masked', async () => {
  const { hostId } = await addHost('127.0.2.3');
  const { result: clusterId } = await asUser('ann', 'createDraft', {
    name: 'a',
    hostIds: [hostId],
    wizard: true,
  });
  const { revision, spec } = await get(`/clusters/${clusterId}/draft?secrets=shown`);
  spec.controllerSettings.oauthClientSecret = SECRET;
  const { result } = await asUser('ann', 'updateDraft', { clusterId, revision, name: 'b', spec });
  expect(result).toBe(revision + 1);
  const { details } = await lastEntry(clusterId);
  expect(details.changes).toContainEqual({ field: ['name'], before: 'a', after: 'b' });
  expect(JSON.stringify(details)).toContain('***');
  expect(JSON.stringify(details)).not.toContain(SECRET);
});
