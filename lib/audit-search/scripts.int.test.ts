// @needs hosts=0
import { beforeAll, expect, test } from 'vitest';
import type { Access } from '@/lib/core/access/access';
import { db } from '@/lib/platform/db/client';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { auditPage } from './entries';
import { auditCsv } from './export';
import { indexNextRange } from './search-index';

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
  await indexNextRange();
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
  for (const text of ALL)
    expect((await auditPage({ text }, access, { userId })).rows).toHaveLength(texts.includes(text) ? 1 : 0);
});

test('a user of one cluster finds neither the names of channels nor other clusters', async () => {
  const changes = [
    { field: ['channels'], before: ['old-desk'], after: ['new-desk'] },
    { field: ['cron'], before: 'daily', after: 'weekly' },
  ];
  const schedule = {
    ...entry,
    action: 'health-report.schedule',
    details: { channels: ['new-desk'], changes },
  };
  await db().auditEntry.createMany({ data: [schedule, { ...schedule, objectId: 'c2' }] });
  const limited: Access = { clusters: { c1: 'administrator' } };
  const count = async (text: string, access?: Access): Promise<number> =>
    (await auditPage({ text }, access)).rows.length;
  do {
    expect([await count('-desk'), await count('-desk', limited)]).toEqual([2, 0]);
    expect([await count('weekly'), await count('weekly', limited)]).toEqual([2, 1]);
  } while (await indexNextRange());
  expect(JSON.stringify(await auditPage({}, limited))).not.toContain('-desk');
});

test('the text of an error is for its user and for users of all clusters', async () => {
  const details = {
    code: 'PORT-TAKEN',
    reason: { en: 'Cluster elsewhere uses it.', zh: '集群 elsewhere 正在使用。' },
  };
  await db().auditEntry.create({
    data: { ...entry, userId: 'anna', action: 'run.create', outcome: 'refused', details },
  });
  const limited: Access = { clusters: { c1: 'administrator' } };
  const found = async (text: string, access: Access, userId: string): Promise<unknown[]> =>
    (await auditPage({ text }, access, { userId })).rows.map((row) => row.details);
  expect(await found('elsewhere', limited, 'anna')).toEqual([details]);
  expect(await found('elsewhere', { deck: 'viewer', clusters: {} }, 'vera')).toEqual([details]);
  expect(await found('elsewhere', limited, 'ada')).toEqual([]);
  expect(await found('PORT-TAKEN', limited, 'ada')).toEqual([{ code: 'PORT-TAKEN' }]);
});
