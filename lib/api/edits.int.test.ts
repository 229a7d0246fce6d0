// @needs hosts=0
import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { storeTarget } from '@/lib/testing/access/scene';
import { cluster, get, post, target, tokenOf, tomorrow, withApi, wrongFields } from '@/lib/testing/api-calls';
import { policyInput } from '@/lib/testing/table-backups';

withApi();

test('a script that closes requests page by page sees every one', async () => {
  const { clusterId } = await storeTarget('bonds', 2);
  await post(`/clusters/${clusterId}/change-control`, { approval: true });
  for (const reason of ['CHG-1', 'CHG-2', 'CHG-3'])
    await post(`/clusters/${clusterId}/change-control/unlock`, { reason });
  const list = `/requests?state=pending&limit=1&clusterId=${clusterId}`;
  let page = await get(list);
  for (const note of ['CHG-3', 'CHG-2', 'CHG-1']) {
    expect(page.items).toMatchObject([{ note }]);
    await post(`/clusters/${clusterId}/requests/${page.items[0].id}/withdraw`);
    if (page.next) page = await get(`${list}&cursor=${page.next}`);
  }
});

test('a name that is taken is an error in that field', async () => {
  const other = await db().host.findFirstOrThrow({ where: { id: { not: target.hostId } } });
  const login = { username: 'ddb', kind: 'password', password: 'hush', sudo: 'none' };
  await post('/credentials', { ...login, name: 'first' });
  const { id } = await post('/credentials', { ...login, name: 'second' });
  for (const [path, body] of [
    [`/hosts/${target.hostId}`, { name: other.name }],
    [`/credentials/${id}`, { ...login, name: 'first' }],
    ['/credentials', { ...login, username: 'dba', name: 'first' }],
  ] as const) {
    const answer = await post(path, body);
    expect.soft(answer, path).toHaveProperty('error.fields.name');
    expect.soft(answer.status).toBeLessThan(500);
  }
});

test('a bad schedule or certificate names its field', async () => {
  const schedule = { cron: '0 8 * * 1', timeZone: 'UTC', language: 'en', channelIds: [] };
  const receiver = { enabled: false, host: '127.0.0.1', port: 6514, tls: true, ca: '', clientCert: '' };
  for (const [path, body, fields] of [
    [`${cluster}/health/reports/schedule`, schedule, ['cron', 'timeZone']],
    ['/settings/audit-forwarding', receiver, ['ca', 'clientCert']],
  ] as const)
    for (const field of fields)
      expect(await wrongFields(path, { ...body, [field]: 'wrong' })).toEqual([field]);
});

test('audit forwarding keeps its framing if a change leaves it out', async () => {
  const path = '/settings/audit-forwarding';
  const receiver = { enabled: false, host: '127.0.0.1', port: 514, tls: false, ca: '', clientCert: '' };
  await post(path, { ...receiver, framing: 'line' });
  await post(path, receiver);
  expect((await get(path)).receiver.framing).toBe('line');
});

test('an operator can read a draft with its secrets and send it back, but a viewer cannot read them', async () => {
  const { id, revision, spec } = await post('/clusters', { name: 'draft', hostIds: [target.hostId] });
  const path = `/clusters/${id}/draft`;
  await post(path, {
    revision,
    spec: { ...spec, nodeSettings: [{ name: 's3SecretAccessKey', value: 'hush' }] },
  });
  const shown = await get(`${path}?secrets=shown`);
  expect(shown.spec.nodeSettings[0].value).toBe('hush');
  for (const masked of [
    await post(path, { revision: shown.revision, spec: shown.spec }),
    await get(path),
    await get(`${path}?secrets=shown`, await tokenOf('vera', 'viewer')),
  ])
    expect(masked.spec.nodeSettings[0].value).toBe('***');
});

test('a target’s clusters can be sent back after one of them was removed', async () => {
  const draft = await post('/clusters', { name: 'gone', hostIds: [target.hostId] });
  const location = { kind: 'host', hostId: target.hostId, directory: '/data/vault' };
  const clusterIds = [target.clusterId, draft.id];
  const { id } = await post('/offsite-targets', { name: 'vault', location, clusterIds, encryptionKey: null });
  await post(`/clusters/${draft.id}/delete`, { confirm: 'gone' });
  expect((await post(`/offsite-targets/${id}`, { clusterIds })).status).toBe(200);
});

test('a new schedule does not hide that a policy’s last backup could not start', async () => {
  const { id } = await post(
    `${cluster}/backup-policies`,
    policyInput({ name: 'failing', cron: '0 2 * * *' }),
  );
  const startError = { code: 'PREFLIGHT-WRITE' };
  await db().backupPolicy.update({ where: { id }, data: { startError } });
  for (const change of [
    { cron: '0 3 * * *' },
    { timeZone: 'Asia/Tokyo' },
    { enabled: false },
    { enabled: true },
  ]) {
    expect(await post(`${cluster}/backup-policies/${id}`, change)).toMatchObject(change);
    expect(await db().backupPolicy.findUnique({ where: { id } })).toMatchObject({ startError });
  }
});

test('a cluster in containers can have a backup policy', async () => {
  const { clusterId } = await storeTarget('boxed', 3);
  await db().installation.updateMany({
    where: { clusterId },
    data: { start: { agent: { service: 'agent', project: '/opt/dolphindb' } } },
  });
  expect(await post(`/clusters/${clusterId}/backup-policies`, policyInput({}))).toHaveProperty(
    'name',
    'nightly',
  );
});

test('the nodes behind a jump host are reached through SSH, unless the request says otherwise', async () => {
  const { id: credentialId } = await post('/credentials', {
    username: 'far',
    kind: 'password',
    password: 'hush',
    sudo: 'none',
  });
  const added = async (addresses: string, more = {}) => {
    const { ids } = await post('/hosts', { addresses, credentialId, viaId: target.hostId, ...more });
    return (await get(`/hosts/${ids[0]}`)).nodePorts;
  };
  expect(await added('127.9.0.1')).toBe('ssh');
  expect(await added('127.9.0.2', { nodePorts: 'direct' })).toBe('direct');
  expect(await added('127.9.0.3', { viaId: null })).toBe('direct');
});

test('an empty value, such as an unset variable, does not mean everything', async () => {
  const grant = { how: 'grant', right: 'TABLE_READ', object: '' };
  expect(await wrongFields(`${cluster}/accounts/trader/rights`, grant)).toEqual(['object']);
  expect(await wrongFields('/silences', { subject: ' ', reason: 'CHG-4', endsAt: tomorrow() })).toEqual([
    'subject',
  ]);
});

test('an export names the parameters that a deployment would reject', async () => {
  const { id, revision, spec } = await post('/clusters', { name: 'odd', hostIds: [target.hostId] });
  expect(JSON.stringify((await get(`/clusters/${id}/export`)).notes)).not.toContain('does not know');
  await post(`/clusters/${id}/draft`, {
    revision,
    spec: { ...spec, nodeSettings: [{ name: 'ownKnob', value: '1' }] },
  });
  expect(JSON.stringify((await get(`/clusters/${id}/export`)).notes)).toMatch(/does not know.*ownKnob/);
});
