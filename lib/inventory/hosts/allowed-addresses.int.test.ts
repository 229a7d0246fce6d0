// @needs hosts=0
import { afterAll, beforeAll, expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { type ListeningServer, listeningServer } from '@/lib/testing/ssh/server';
import { addHosts, deleteHost, updateHost } from './add-hosts';
import { credentialChoices, saveAddresses } from './allowed-addresses';
import { checkHosts } from './check-hosts';
import type { CredentialInput } from './credential-schemas';
import { createCredential, updateCredential } from './credentials';
import { acceptHostKey, offeredKey } from './host-key';

const anna = { userId: 'anna', userName: 'anna', role: 'administrator' } as const;
const otto = { userId: 'otto', userName: 'otto', role: 'operator' } as const;
const olga = { userId: 'olga', userName: 'olga', role: 'operator' } as const;

const typed = (name: string, password: string): CredentialInput => ({
  name,
  username: 'root',
  kind: 'password',
  password,
  sudo: 'password',
  sudoPassword: `sudo-${password}`,
});

let server: ListeningServer;
let shared: string;
withDatabase();
beforeAll(async () => {
  server = await listeningServer();
  shared = await createCredential(typed('shared', 'of-the-administrator'), anna);
  await saveAddresses({ id: shared, addresses: '10.0.0.[80-82] 127.0.0.1:22' }, anna);
});
afterAll(() => server.close());

/** Accepts the key of the listening test host and checks it. */
async function reach(id: string): Promise<void> {
  const { fingerprint } = await offeredKey(id);
  await acceptHostKey({ hostId: id, fingerprint }, otto);
  await checkHosts([id]);
}

const addOwn = (credentialId: string) =>
  addHosts({ addresses: '127.0.0.1', port: server.port, credentialId }, otto);

test('an administrator’s password is never sent to an operator’s own host, however the credential is assigned', async () => {
  const added = addOwn(shared);
  await added.then(([id = '']) => reach(id)).catch(() => undefined);
  expect(server.attempts).toEqual([]);
  expect(await outcome(added)).toBe('CREDENTIAL-ADDRESS');

  const own = await createCredential(typed('own', 'of-otto'), otto);
  const [id = ''] = await addOwn(own);
  await reach(id);
  expect(server.attempts).toEqual(['root:of-otto']);

  const change = { id, name: 'mine', credentialId: shared };
  expect(await outcome(updateHost(change, otto))).toBe('CREDENTIAL-ADDRESS');

  // Even if a row bypassed these checks, the secret is not sent.
  await db().host.update({ where: { id }, data: { credentialId: shared } });
  await checkHosts([id]);
  const { lastError } = await db().host.findUniqueOrThrow({ where: { id } });
  expect(lastError).toMatchObject({ code: 'CREDENTIAL-ADDRESS' });
  expect(server.attempts).toEqual(['root:of-otto']);
  await db().host.delete({ where: { id } });
});

test('the secret is not sent after a host’s address changes to one that is not allowed', async () => {
  const [id = ''] = await addHosts({ addresses: '10.0.0.82', port: 22, credentialId: shared }, otto);
  await db().host.update({ where: { id }, data: { address: '127.0.0.1', port: server.port } });
  const before = server.attempts.length;
  await reach(id);
  expect(server.attempts).toHaveLength(before);
  await db().host.delete({ where: { id } });
});

test('when an administrator adds a host, its address is allowed for the credential, audited and usable by operators', async () => {
  const [first = ''] = await addHosts({ addresses: '10.0.1.7', port: 2222, credentialId: shared }, anna);
  const tie = await db().auditEntry.findFirstOrThrow({
    where: { action: 'credential.tie' },
    orderBy: { id: 'desc' },
  });
  expect(tie).toMatchObject({
    objectName: 'shared',
    userName: 'anna',
    details: {
      changes: [
        { before: expect.not.stringContaining('10.0.1.7'), after: expect.stringContaining('10.0.1.7:2222') },
      ],
    },
  });
  const made = await db().auditEntry.findFirstOrThrow({ where: { action: 'host.create', objectId: first } });
  expect(made.details).toEqual({ credential: 'shared' });
  await db().host.delete({ where: { id: first } });
  const again = { addresses: '10.0.1.7', port: 2222, credentialId: shared };
  expect(await outcome(addHosts(again, otto))).toBe('done');
  expect(await outcome(saveAddresses({ id: shared, addresses: '10.0.0.[80-82]' }, anna))).toBe(
    'CREDENTIAL-IN-USE',
  );
});

test('an operator’s credential is private to them and administrators until an administrator re-enters the secret', async () => {
  const id = await createCredential(typed('of olga', 'of-olga'), olga);
  const [host = ''] = await addHosts({ addresses: '10.0.2.1', port: 22, credentialId: id }, olga);
  await db().host.delete({ where: { id: host } });
  const offered = async (who: typeof otto | typeof olga | typeof anna) =>
    (await credentialChoices(who)).find((choice) => choice.id === id)?.anywhere;
  expect([await offered(olga), await offered(otto), await offered(anna)]).toEqual([true, undefined, true]);
  const same = { addresses: '10.0.2.1', port: 22, credentialId: id };
  expect(await outcome(addHosts(same, otto))).toBe('CREDENTIAL-PRIVATE');
  await updateCredential(id, typed('of olga', 'of-the-administrator'), anna);
  expect(await offered(olga)).toBe(false);
  expect(await outcome(addHosts({ ...same, addresses: '10.0.2.2' }, olga))).toBe('CREDENTIAL-ADDRESS');
});

test('a removed host’s address is no longer allowed, unless the user could not allow it again', async () => {
  const credentialId = await createCredential(typed('released', 'of-the-administrator'), anna);
  const ids = await addHosts({ addresses: '127.0.9.1 127.0.9.2 127.0.9.3', port: 22, credentialId }, anna);
  await deleteHost(ids[0], anna);
  await deleteHost(ids[1], otto);
  const { addresses } = await db().credential.findUniqueOrThrow({ where: { id: credentialId } });
  expect(addresses).toBe('127.0.9.2, 127.0.9.3');
});
