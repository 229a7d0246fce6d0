// @needs hosts=0
import { beforeAll, expect, test, vi } from 'vitest';
import { db } from '@/lib/platform/db/client';
import type { ClusterFixture } from '@/lib/testing/access/rules';
import { storeTarget } from '@/lib/testing/access/scene';
import { failed, withClient } from '@/lib/testing/client-context';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { listCommands } from '../../commands/lists';
import type { Flags } from '../../usage';
import { status } from '../status';

withDatabase();
const client = withClient();
let prod: ClusterFixture;

beforeAll(async () => {
  prod = await storeTarget('prod', 1);
  await storeTarget('other', 2);
  await db().restorePoint.create({
    data: {
      id: 'point-1',
      clusterId: prod.clusterId,
      hostId: prod.hostId,
      nodeAlias: 'datanode1',
      path: '/backups/point-1',
      serverVersion: '3.00.2',
      databases: [{ path: 'dfs://market', tables: [{ name: 'trades', partitions: 1, rows: 5 }] }],
      hasSettings: false,
      manifestSha256: '',
      sizeBytes: 2048,
      newBytes: 0,
      takenAt: new Date(),
      createdBy: 'anna',
    },
  });
});

async function deck(
  name: string,
  argument = '',
  flags: Flags = {},
): Promise<{ table: string; advice: string; json: unknown }> {
  const context = client(flags);
  const result = vi.spyOn(context.out, 'result');
  const entry = listCommands.find((each) => each.name === name);
  expect(entry?.kind === 'client' && (await (await entry.load())(argument, context))).toBe(0);
  return {
    table: context.stdout.join('\n'),
    advice: context.stderr.join('\n'),
    json: result.mock.lastCall?.[0],
  };
}

test.each([
  ['clusters', /^prod +unknown/m],
  ['hosts', /@127\.0\.1\.1:.* prod$/m],
  ['packages', /server-1\.zip \(in use\)/],
  ['runs', /prod +failed/],
  ['backups', /^point-1 +prod .* verified +2\.00 KB +dfs:\/\/market \(trades\)$/m],
  ['alerts', /prod +critical +open/],
  ['audit', /anna +ok/],
])('%s list shows the items of one cluster', async (noun, row) => {
  const { table } = await deck(`${noun} list`, 'prod');
  expect(table).toMatch(row);
  expect(table).not.toContain('other');
  await expect(deck(`${noun} list`, 'typo')).rejects.toMatchObject(failed('NOT-FOUND'));
});

test('an empty list says so on standard error', async () => {
  expect(await deck('requests list')).toEqual({
    table: '',
    advice: expect.stringContaining('no requests'),
    json: { requests: [], more: false },
  });
  expect((await deck('backups list', 'other')).advice).toContain('deck backups create');
  expect((await deck('backups list')).table).toContain('point-1');
});

test('a long list crosses pages with its filter, and says when it is cut', async () => {
  const entry = {
    userName: 'anna',
    action: 'cluster.script',
    outcome: 'ok',
    objectType: 'cluster',
    objectId: prod.clusterId,
  };
  await db().auditEntry.createMany({ data: Array(600).fill(entry) });
  for (const [flags, length, more] of [
    [{}, 50, true],
    [{ limit: '500' }, 500, true],
    [{ limit: '601' }, 601, false],
    [{ all: true }, 601, false],
  ] as const) {
    const { json, advice } = await deck('audit list', 'prod', flags);
    expect(json).toHaveProperty('audit.length', length);
    expect(json).toHaveProperty('more', more);
    expect(advice.includes('--all')).toBe(more);
  }
  await expect(deck('audit list', '', { limit: '0' })).rejects.toThrow('--limit must be');
});

test('the audit list searches, and shows changes and notes', async () => {
  const details = { note: 'CHG-7', changes: [{ field: ['role'], before: 'viewer', after: 'operator' }] };
  await db().auditEntry.create({
    data: { userName: 'anna', action: 'user.update', objectName: 'olga', outcome: 'ok', details },
  });
  const { table } = await deck('audit list', '', { search: '修改用户 OLGA' });
  expect(table).toMatch(/NOTE\n.*Change user olga · Role: viewer → operator +CHG-7$/);
  expect((await deck('audit list', 'prod', { search: 'olga' })).advice).toBe('No entries match.');
});

test('an alert can be acknowledged, and needs --all once it is resolved', async () => {
  await deck('alerts ack', prod.alertId);
  expect((await deck('alerts list', 'prod')).table).toContain('acknowledged');
  await db().alert.update({ where: { id: prod.alertId }, data: { clearedAt: new Date() } });
  expect((await deck('alerts list', 'prod')).table).toBe('');
  expect((await deck('alerts list', 'prod', { all: true })).table).toContain('resolved');
});

test('a pinned restore point is listed with its reason', async () => {
  const path = `/clusters/${prod.clusterId}/restore-points/point-1/pin`;
  await client().api.post(path, { pinned: true, reason: 'Audit' });
  expect((await deck('backups list', 'prod')).table).toMatch(/PIN\npoint-1 .*Pinned by operator.*“Audit”/);
});

test('a failed run is shown with its error', async () => {
  await db().run.update({
    where: { id: prod.runId },
    data: { error: { code: 'INVALID', text: { en: 'It broke.', zh: '失败。' } } },
  });
  expect((await deck('runs show', prod.runId)).table).toMatch(/STATE +failed.*It broke\. \(INVALID\)/s);
});

test('a watch prints only changes, and ends when its token is revoked', async () => {
  const context = client({ watch: true }, 'viewer');
  const reads = vi.spyOn(context.api, 'list');
  const ended = status('', context).catch((error: unknown) => error);
  await expect.poll(() => reads.mock.settledResults[1]?.type).toBe('fulfilled');
  await db().cluster.update({ where: { id: prod.clusterId }, data: { name: 'renamed' } });
  await expect.poll(() => context.stdout.join()).toContain('renamed');
  await db().apiToken.updateMany({ where: { ownerId: 'viewer' }, data: { revokedAt: new Date() } });
  expect(await ended).toMatchObject(failed('AUTH-REQUIRED'));
  expect(context.stdout.filter((line) => line.startsWith('Updated'))).toHaveLength(2);
});
