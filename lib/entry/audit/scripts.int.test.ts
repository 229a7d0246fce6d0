// @needs hosts=0
import { beforeAll, expect, test } from 'vitest';
import type { Access } from '@/lib/core/access';
import { db } from '@/lib/platform/db/client';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { auditPage } from './entries';
import { auditCsv } from './export';

const entry = { objectType: 'cluster', objectId: 'c1', outcome: 'ok', userName: 'anna' };
const script = { ...entry, action: 'cluster.script' };

withDatabase();
beforeAll(async () => {
  await db().auditEntry.createMany({
    data: [
      { ...script, userId: 'anna', details: { node: 'dn1', script: 'text-own' } },
      { ...script, details: { script: 'text-anonymous' } },
      {
        ...entry,
        action: 'work.stop-query',
        userId: 'anna',
        details: { user: 'ben', query: 'text-stopped' },
      },
    ],
  });
});

const ALL = ['text-stopped', 'text-anonymous', 'text-own'];

test.each<[string, string | undefined, Access, string[]]>([
  ['a viewer', 'vera', { deck: 'viewer', clusters: {} }, []],
  ['another operator', 'otto', { deck: 'operator', clusters: {} }, []],
  ['a reader without an id', undefined, { deck: 'operator', clusters: {} }, []],
  ['another cluster’s administrator', 'ada', { deck: 'viewer', clusters: { c2: 'administrator' } }, []],
  ['the author', 'anna', { clusters: { c1: 'viewer' } }, ['text-own']],
  ['the cluster’s administrator', 'ada', { clusters: { c1: 'administrator' } }, ALL],
  ['an administrator of Deck', 'ada', { deck: 'administrator', clusters: {} }, ALL],
])('the scripts that %s gets from the page, the export and a search', async (_, userId, access, texts) => {
  const page = JSON.stringify(await auditPage({}, access, { userId }));
  let csv = '';
  for await (const part of await auditCsv({}, 'en', { userName: 'x', userId, access })) csv += part;
  for (const shown of [page, csv]) {
    expect(shown.match(/text-\w+/g) ?? []).toEqual(texts);
    expect(shown).toContain('dn1');
  }
  expect((await auditPage({ text: 'text-own' }, access, { userId })).rows).toEqual([]);
});
