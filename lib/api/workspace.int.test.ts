// @needs hosts=0
import { expect, test } from 'vitest';
import { versionOf } from '@/lib/core/changes/versions';
import { db } from '@/lib/platform/db/client';
import { get, post, withApi } from '@/lib/testing/api-calls';
import { startStandalone } from '@/lib/testing/dolphindb/standalone';
import { outcome } from '@/lib/testing/outcome';
import { asUser } from '@/lib/testing/saves';
import { savedMembers } from '@/lib/workspace/accounts/saved';

withApi();
let started = 0;

const start = () =>
  startStandalone(
    `127.0.54.${++started}`,
    'createUser("eve", "First-pw-1"); createUser("bob", "First-pw-1"); createGroup("quants", ["eve"])',
  );
const entriesOf = (objectId: string) =>
  db().auditEntry.findMany({ where: { objectId }, orderBy: { id: 'asc' } });

test('a member who was removed in one tab stays removed when a second tab adds another', async () => {
  const { clusterId } = await start();
  const group = async () => (await get(`/clusters/${clusterId}/accounts`)).groups[0];
  const version = versionOf(savedMembers(await group()));
  const save = (members: string[]) =>
    outcome(asUser('ann', 'setAccountGroupMembers', { clusterId, name: 'quants', members, version }));
  await save([]);
  const second = await save(['eve', 'bob']);
  expect((await group()).members).toEqual([]);
  expect(second).toBe('SAVE-OUTDATED');
});

test('the audit log keeps what a group and an account had when they were deleted', async () => {
  const { clusterId } = await start();
  const cluster = `/clusters/${clusterId}`;
  const { rightsVersion: version } = (await get(`${cluster}/accounts`)).groups[0];
  await post(`${cluster}/accounts/quants/rights`, { how: 'deny', right: 'SCRIPT_EXEC', object: '', version });
  await post(`${cluster}/account-groups/quants/delete`);
  await post(`${cluster}/accounts/bob/delete`);
  const [denied, group, account] = (await entriesOf(clusterId)).map(({ details }) => details.changes);
  expect(denied).toEqual([{ field: ['denied'], before: [], after: ['SCRIPT_EXEC'] }]);
  expect(group).toContainEqual({ field: ['members'], before: ['eve'], after: null });
  expect(group).toContainEqual({ field: ['denied'], before: ['SCRIPT_EXEC'], after: null });
  expect(account).toContainEqual({ field: ['isAdmin'], before: false, after: null });
});

test('a script has one entry with its note, and no text if it is refused before it runs', async () => {
  const node = await start();
  const ask = (name: string, fields: object) => asUser('ann', name, { ...node, ...fields, note: 'CHG-1' });
  const { shellId } = (await ask('runScript', { script: '1 + 1' })).result;
  await outcome(ask('runScript', { script: 'noSuchFunction()', shellId }));
  await ask('cancelScript', { shellId });
  await db().cluster.update({ where: { id: node.clusterId }, data: { ownAccounts: true } });
  await outcome(ask('runScript', { script: 'privateText' }));
  await outcome(ask('runScript', { script: 'privateText', completes: 'nothing' }));
  const entries = await entriesOf(node.clusterId);
  const note = 'CHG-1';
  expect(entries).toMatchObject([
    { action: 'cluster.script', outcome: 'ok', details: { note, script: '1 + 1' } },
    {
      action: 'cluster.script',
      outcome: 'failed',
      details: { note, script: 'noSuchFunction()', code: expect.stringMatching(/^DDB-/) },
    },
    { action: 'cluster.script-cancel', outcome: 'ok', details: { note, node: node.alias } },
    { action: 'cluster.script', outcome: 'refused', details: { note, code: 'QUERY-LOGIN' } },
    { action: 'cluster.script', outcome: 'refused', details: { note, code: 'INVALID' } },
  ]);
  expect(JSON.stringify(entries)).not.toContain('privateText');
});
