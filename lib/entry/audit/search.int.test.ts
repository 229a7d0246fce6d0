// @needs hosts=0
import { beforeAll, expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { inSteps } from '@/lib/platform/db/in-steps';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { type AuditFilter, auditPage } from './entries';
import { indexNextRange, rangesToSearch } from './search-index';

const RARE = [3200, 3000, 2001, 1000, 1];

withDatabase();
beforeAll(async () => {
  const data = Array.from({ length: 3300 }, (_, at) => ({
    id: at + 1,
    userName: { 5: 'A\0b', 1500: 'BANK\\li', 1600: '100%' }[at] ?? `user${at % 15}`,
    action: at === 1200 ? 'host.delete' : 'run.create',
    objectName: RARE.includes(at + 1) ? 'Rare_行情' : null,
    outcome: at % 2 ? 'ok' : 'failed',
  }));
  await db().auditEntry.createMany({ data });
});

async function pages(filter: AuditFilter): Promise<number[][]> {
  const { rows, next } = await auditPage(filter);
  return [rows.map(({ id }) => id), ...(next ? await pages({ ...filter, before: next }) : [])];
}

test('a search finds the same pages with no index, a part of it and all of it', async () => {
  const texts = ['rARE', '行情', 'user7', 't.del', 'nobody', 'r_re', 'R%情', 'K\\l', '0\\', 'li\0', '\n'];
  const filters: AuditFilter[] = [
    ...texts.map((text) => ({ text })),
    { text: 'rare', outcome: 'ok' },
    { text: 'rare', before: 2001 },
  ];
  const all = () => Promise.all(filters.map(pages));
  const before = await all();
  expect(before[0]).toEqual([RARE]);
  expect(before[2].map((page) => page.length)).toEqual([100, 100, 20]);
  expect(before.at(-1)).toEqual([[1000, 1]]);
  await indexNextRange();
  expect(await all()).toEqual(before);
  await inSteps(indexNextRange);
  expect(await all()).toEqual(before);
  expect(await rangesToSearch('nobody')).toEqual([{ gte: 3001 }]);
  expect(await rangesToSearch('rare')).toEqual([{ gte: 2001 }, { gte: 1, lte: 1000 }]);
});

test('a text in very many ranges is still found in the oldest', async () => {
  const data = Array.from({ length: 80 }, (_, at) => ({
    firstId: 3001 + at,
    lastId: 3001 + at,
    names: 'rare',
  }));
  await db().auditRange.createMany({ data });
  expect(await pages({ text: 'rare' })).toEqual([RARE]);
});
