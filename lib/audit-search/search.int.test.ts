// @needs hosts=0
import { beforeAll, expect, test } from 'vitest';
import type { AuditFilter } from '@/lib/platform/audit/queries';
import { db } from '@/lib/platform/db/client';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { auditPage } from './entries';
import { candidates, indexNextRange, lastIndexed } from './search-index';

const RARE = [600_000, 2001, 2000, 1001, 1000, 1];
const special: Record<number, object> = {
  5: { userName: 'A\0b' },
  6: { userName: 'BANK\\li', address: '10.1.2.3' },
  7: { userName: '100%' },
  8: { userName: 'Ärne (API token ci)' },
  9: { action: 'user.create', objectName: 'olga' },
  10: { action: 'alert-rule.reset', objectName: 'disk-low' },
  11: { action: 'session.sign-in', outcome: 'refused', details: { code: 'SIGN-IN-REFUSED' } },
  1200: { action: 'run.create', details: { title: { en: 'Restart datanode2', zh: '重启 datanode2' } } },
  1201: {
    objectType: 'cluster',
    objectName: 'prod',
    action: 'cluster.script',
    details: { script: 'x = 1\n  y' },
  },
  1202: { details: { note: 'CHG-42', changes: [{ field: ['role'], before: 'viewer', after: 'operator' }] } },
};

withDatabase();
beforeAll(async () => {
  const ids = [...Array.from({ length: 2100 }, (_, at) => at + 1), 600_000];
  const data = ids.map((id) => ({
    id,
    userName: `user${id % 9}`,
    action: 'host.delete',
    objectName: RARE.includes(id) ? 'Rare_行情' : null,
    outcome: id % 2 ? 'failed' : 'ok',
    ...special[id],
  }));
  await db().auditEntry.createMany({ data });
});

async function pages(filter: AuditFilter): Promise<number[][]> {
  const { rows, next } = await auditPage(filter);
  return [rows.map(({ id }) => id), ...(next ? await pages({ ...filter, before: next }) : [])];
}

async function indexAll(): Promise<void> {
  while (await indexNextRange());
}

const FOUND: [texts: string[], ids: number[]][] = [
  [['rARE', '行情', 'remove host rare_', '移除主机 Rare', '_'], RARE],
  [['K\\l', '\\', '10.1.2'], [6]],
  [['%'], [7]],
  [['äRNE', 'API 令牌'], [8]],
  [[' Create  user olga ', '创建用户 olga', 'r.crea'], [9]],
  [['Reset alert rule “Free disk'], [10]],
  [['Incorrect user name', 'refused by', '被 Deck 拒绝'], [11]],
  [['restart', '重启', 'datanode2', 'Start "Restart', 'started'], [1200]],
  [['prod', 'Script: x = 1 y'], [1201]],
  [['chg-42', 'viewer', '角色：viewer → operator'], [1202]],
  [['absent', 'r_re', 'R%情', 'olga user', '100_', 'li\0', '\uD800'], []],
];

test('a search finds what rows show, with no index, a part of it and all of it', async () => {
  for (const index of [async () => {}, indexNextRange, indexAll]) {
    await index();
    for (const [texts, ids] of FOUND)
      for (const text of texts) expect(await pages({ text }), text).toEqual([ids]);
    expect((await pages({ text: 'user7' })).map((page) => page.length)).toEqual([100, 100, 32]);
    expect(await pages({ text: 'rare', outcome: 'ok' })).toEqual([[600_000, 2000, 1000]]);
    expect(await pages({ text: 'user', outcome: 'refused' })).toEqual([[11]]);
    expect((await pages({ text: 'user', outcome: 'ok' })).flat()).toHaveLength(1048);
    expect(await pages({ text: 'rare', before: 2000 })).toEqual([[1001, 1000, 1]]);
  }
}, 120_000);

test('the index names only the entries that have the text', async () => {
  expect(await candidates('host rare', { gt: 0, lte: await lastIndexed() })).toEqual({ ids: RARE, rest: 0 });
});

test('the index of another release is ignored, and then replaced', async () => {
  await db().auditRange.updateMany({ data: { wording: '0.1.0', words: '', lines: '' } });
  do expect(await pages({ text: 'rare' })).toEqual([RARE]);
  while (await indexNextRange());
  expect(await lastIndexed()).toBe(600_000);
  expect(await db().auditRange.count({ where: { wording: '0.1.0' } })).toBe(0);
});

test('an entry is found by the outcome that it gets later', async () => {
  const script = { userName: 'anna', action: 'cluster.script', outcome: 'begun' };
  await db().auditEntry.createMany({
    data: [
      { ...script, id: 600_001, at: new Date(0) },
      { ...script, id: 600_002 },
    ],
  });
  await indexAll();
  expect(await lastIndexed()).toBe(600_001);
  await db().auditEntry.update({ where: { id: 600_002 }, data: { outcome: 'refused' } });
  await indexAll();
  expect(await lastIndexed()).toBe(600_002);
  expect(await pages({ text: 'refused by' })).toEqual([[600_002, 11]]);
});
