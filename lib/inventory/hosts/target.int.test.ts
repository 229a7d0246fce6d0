// @needs hosts=0
import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { seal } from '@/lib/platform/secrets/seal';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { usesPostgresql } from '@/lib/testing/test-database';
import { storeDedicatedUser } from './dedicated-user';
import { targetFor } from './target';

withDatabase();

const shared = sharedValue('test-target', targetFor);

test('a target follows its host, credential and dedicated user, and no other row', async () => {
  const secrets = { password: 'a', privateKey: 'b', passphrase: 'c', sudoPassword: 'd' };
  const sealed = Object.fromEntries(
    Object.entries(secrets).map(([name, value]) => [`${name}Sealed`, seal(value, `credential:c:${name}`)]),
  );
  const login = { username: '007', sudo: 'password' };
  const host = { address: '127.0.0.1', port: 2222, hostKey: 'SHA256:x', hostKeyType: 'ssh-ed25519' };
  await db().credential.create({
    data: { id: 'c', name: 'login', kind: 'key', addresses: '127.0.0.1:2222', ...login, ...sealed },
  });
  await db().host.create({ data: { id: 'h', name: 'server', credentialId: 'c', ...host } });
  expect(await targetFor('h')).toStrictEqual({ ...host, ...login, ...secrets });
  const first = await shared('h');
  await db().setting.create({ data: { key: 'other', value: {} } });
  // On PostgreSQL, each write of a process without the lease drops all values.
  if (!usesPostgresql()) expect(await shared('h')).toBe(first);

  await storeDedicatedUser('h', 'ddb', { userId: 'u', userName: 'anna', role: 'administrator' });
  expect((await shared('h')).workAs).toBe('ddb');
  await db().credential.updateMany({ data: { workAs: 'other' } });
  expect((await shared('h')).workAs).toBe('other');
  await db().credential.updateMany({ data: { workAs: null, sudo: 'none' } });
  expect(await targetFor('h')).not.toHaveProperty('workAs');
  await shared('h');
  await db().host.updateMany({ data: { hostKey: 'SHA256:y' } });
  expect((await shared('h')).hostKey).toBe('SHA256:y');

  await db().credential.updateMany({ data: { addresses: '127.0.0.2' } });
  expect(await outcome(targetFor('h'))).toBe('CREDENTIAL-ADDRESS');
  await db().host.updateMany({ data: { hostKey: null } });
  expect(await outcome(targetFor('h'))).toBe('HOST-KEY-MISSING');
  expect(await outcome(targetFor('gone'))).toBe('NOT-FOUND');
});
