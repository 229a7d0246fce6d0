import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { allowRetry } from '@/lib/core/access/login-guard';
import { db } from '@/lib/platform/db/client';
import { failed, withClient } from '@/lib/testing/client-context';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { onHost, sandboxHost } from '@/lib/testing/ssh/sandbox';
import { dirForFile } from '@/lib/testing/temp-dir';
import type { Flags } from '../usage';
import { ensureHosts, retryRejected, type WantedHost } from './ensure-hosts';
import { fingerprintIn } from './host-keys';

const address = sandboxHost(0);
const port = 2244;
const dir = '/tmp/three-keys';
const file = join(dirForFile('known-'), 'known_hosts');
const login = { user: 'ops', password: 'sandbox-Ops-1' };
const wrong = { login: { user: 'ops', password: 'wrong-1' } };
const prints = { ed25519: '', ecdsa: '', rsa: '' };
const otherKey = `SHA256:${'A'.repeat(43)}`;

withDatabase();
const client = withClient();
beforeAll(async () => {
  const types = Object.keys(prints) as (keyof typeof prints)[];
  for (const type of types)
    prints[type] = fingerprintIn(
      await onHost(
        0,
        `mkdir -p ${dir}; ssh-keygen -t ${type} ${type === 'rsa' ? '-b 2048' : ''} -N '' -f ${dir}/${type}`,
      ),
      type,
    );
  await onHost(
    0,
    `/usr/sbin/sshd -f /dev/null -p ${port} -E ${dir}/log -o PidFile=${dir}/pid -o KbdInteractiveAuthentication=no ${types.map((type) => `-h ${dir}/${type}`).join(' ')}`,
  );
});
afterAll(() => onHost(0, `kill $(cat ${dir}/pid); rm -rf ${dir}`));
beforeEach(async () => {
  await db().cluster.deleteMany();
  await db().host.deleteMany();
  await db().credential.deleteMany();
  await allowRetry(`${address}:${port}`);
  await onHost(0, `: > ${dir}/log`);
});

const ensure = async (flags: Flags, more: Partial<WantedHost> = {}) =>
  (
    await ensureHosts(
      [{ address, port, login, ...more }],
      { loginHint: 'ssh', dryRun: flags['dry-run'] },
      client(flags),
    )
  )[0];
const attempts = async (result = '') =>
  Number(await onHost(0, `grep -c '${result} password for' ${dir}/log; true`));

async function listing(type: string, marker = ''): Promise<Flags> {
  writeFileSync(file, `${marker} [${address}]:${port} ${await onHost(0, `cat ${dir}/${type}.pub`)}`);
  return { 'known-hosts': file };
}

test('no password reaches a host whose key is unknown, different, revoked or changed', async () => {
  const given = { 'host-key': [prints.ed25519] };
  expect(await ensure({ ...given, 'dry-run': true })).toBeUndefined();
  expect([await db().host.count(), await db().credential.count()]).toEqual([0, 0]);
  await expect(ensure({})).rejects.toMatchObject(
    failed('HOST-KEY-UNCONFIRMED', `--host-key ${prints.ed25519}`),
  );
  await expect(ensure(given, { hostKey: otherKey })).rejects.toMatchObject(
    failed('HOST-KEY-DIFFERENT', 'hostKey'),
  );
  await expect(ensure({ ...given, ...(await listing('ed25519', '@revoked')) })).rejects.toMatchObject(
    failed('HOST-KEY-REVOKED'),
  );
  await db().host.updateMany({ data: { hostKey: otherKey } });
  await expect(ensure(await listing('ed25519'))).rejects.toMatchObject(
    failed('HOST-KEY-DIFFERENT', '--host-key'),
  );
  const bound = `${address}:${port}=${prints.ed25519}`;
  await expect(ensure(given)).rejects.toMatchObject(failed('HOST-KEY-DIFFERENT', bound));
  expect(await attempts()).toBe(0);
  expect(await ensure({ 'host-key': [`256 ${otherKey} a, b\n${bound}`] })).toMatchObject({
    hostKey: prints.ed25519,
  });
  expect(await attempts()).toBeGreaterThan(0);
});

test.each(['rsa', 'ecdsa'] as const)('known_hosts may list only the %s key', async (type) => {
  expect(await ensure(await listing(type))).toMatchObject({
    hostKey: prints[type],
    checkedAt: expect.any(String),
  });
});

test('known_hosts may list the host without its port', async () => {
  writeFileSync(file, `${address} ${await onHost(0, `cat ${dir}/ed25519.pub`)}`);
  expect(await ensure({ 'known-hosts': file })).toMatchObject({ hostKey: prints.ed25519 });
});

test('a wrong password is sent once, a corrected one works, and a login in use is kept', async () => {
  const given = { 'host-key': [prints.ed25519] };
  const rejects = (flags: Flags) =>
    expect(ensure(flags, wrong)).rejects.toMatchObject(failed('SSH-AUTH', '--retry-login'));
  await rejects(given);
  await rejects(given);
  expect([await attempts('Failed'), await db().credential.count()]).toEqual([1, 1]);
  await rejects({ 'retry-login': true });
  expect(await attempts('Failed')).toBe(2);

  const { id = '', credentialId } = (await ensure({})) ?? {};
  await rejects({});
  expect(await db().host.findFirst()).toMatchObject({ credentialId, lastError: null });
  await db().clusterHost.create({ data: { clusterId: await newCluster(), hostId: id, position: 0 } });
  expect(await ensure({}, { login: { user: 'ddb', password: 'sandbox-Ddb-1' } })).toMatchObject({
    credentialId,
    username: 'ops',
  });
  await expect(client().api.post(`/hosts/${id}`, { name: 'x', ifUnused: {} })).rejects.toMatchObject(
    failed('HOST-IN-USE'),
  );
});

test('--retry-login sends only the password that the command gives, and only once', async () => {
  const retry = { 'retry-login': true };
  const rejects = (flags: Flags, more: Partial<WantedHost>) =>
    expect(ensure(flags, more)).rejects.toMatchObject(failed('SSH-AUTH'));
  const other = { login: { user: 'ops', password: 'wrong-2' } };
  await rejects({ 'host-key': [prints.ed25519] }, wrong);
  await rejects(retry, other);
  expect.soft(await attempts('Failed')).toBe(2);
  await rejects({}, wrong);
  expect.soft(await attempts('Failed')).toBe(2);
  await rejects(retry, other);
  expect.soft(await attempts('Failed')).toBe(3);

  const { id: hostId } = await db().host.findFirstOrThrow();
  await db().clusterHost.create({ data: { clusterId: await newCluster(), hostId, position: 0 } });
  await onHost(0, `: > ${dir}/log`);
  await rejects(retry, {});
  expect(await attempts()).toBe(0);

  const ofCluster = (flags: Flags, more = {}) =>
    retryRejected(async () => [{ address, port, login, ...more }], client(flags));
  await ofCluster({}, other);
  await ofCluster({ ...retry, 'dry-run': true }, other);
  await expect(ofCluster(retry)).rejects.toMatchObject(failed('SSH-AUTH'));
  expect(await attempts()).toBe(0);
  await expect(ofCluster(retry, other)).rejects.toMatchObject(failed('SSH-AUTH'));
  expect(await attempts('Failed')).toBe(1);
});

test('an operator’s login is not compared with a shared credential, which only administrators edit', async () => {
  const { api } = client({}, 'administrator');
  const body = { username: 'ops', kind: 'password', password: login.password, sudo: 'none' };
  const { id } = await api.post<{ id: string }>('/credentials', { ...body, name: 'shared' });
  expect(await client().api.post('/credentials', body)).not.toEqual({ id });
  await expect(ensure({}, { login: { credential: 'shared' } })).rejects.toMatchObject(
    failed('CREDENTIAL-ADDRESS'),
  );
  await api.post(`/credentials/${id}/addresses`, { addresses: address });
  await api.post(`/credentials/${id}`, { ...body, username: 'dba' });
  expect(await api.list('/credentials')).toContainEqual({
    id,
    version: expect.any(String),
    name: 'shared',
    username: 'dba',
    kind: 'password',
    sudo: 'none',
    hosts: 0,
    addresses: address,
  });
  await api.post(`/credentials/${id}`, { ...body, sudo: 'password', workAs: 'ddb' });
  await api.post(`/credentials/${id}`, { ...body, sudo: 'password', password: 'rotated-1' });
  expect(await db().credential.findUnique({ where: { id } })).toMatchObject({ workAs: 'ddb' });
  await api.post(`/credentials/${id}/delete`);
  expect(await db().credential.count({ where: { id } })).toBe(0);
});

test('a file names only a host that it adds, and only if the name is free', async () => {
  const given = { 'host-key': [prints.ed25519] };
  expect(await ensure(given, { name: 'db-1' })).toMatchObject({ name: 'db-1' });
  expect(await ensure(given, { name: 'db-2' })).toMatchObject({ name: 'db-1' });
  await db().host.updateMany({ data: { port: port + 1 } });
  expect(await ensure(given, { name: 'db-1' })).toMatchObject({ name: `${address}:${port}` });
});

test('a file’s key, such as P1, is never a host’s name', async () => {
  const host = await ensure({ 'host-key': [prints.ed25519] }, { name: 'P12' });
  expect(host).toMatchObject({ name: `${address}:${port}` });
});
