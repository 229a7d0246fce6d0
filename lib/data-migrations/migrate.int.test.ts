// @needs hosts=0
import { expect, onTestFinished, test, vi } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { migrateStored } from './migrate';
import { inPages } from './pages';
import { dataMigrations } from './steps';

withDatabase();

test('a start repeats the data migration that failed, and skips those that have finished', async () => {
  const first = vi.fn(async () => {});
  const second = vi.fn(async () => {}).mockRejectedValueOnce(new Error('disk full'));
  const third = vi.fn(async () => {});
  Object.assign(dataMigrations, { first, second, third });
  onTestFinished(() => {
    for (const name of ['first', 'second', 'third']) delete dataMigrations[name];
  });
  const calls = () => [first, second, third].map(({ mock }) => mock.calls.length);
  await expect(migrateStored()).rejects.toThrow('disk full');
  expect(calls()).toEqual([1, 1, 0]);
  await migrateStored();
  await migrateStored();
  expect(calls()).toEqual([1, 2, 1]);
});

test('each row of a table with several pages comes once, also if it is changed on the way', async () => {
  const clusterId = await newCluster();
  const ids = Array.from({ length: 120 }, (_, at) => `${at % 2 ? 'R' : 'r'}-${at}`);
  const run = { clusterId, kind: 'restart', status: 'succeeded', plan: {}, requestedBy: 'ada' };
  await db().run.createMany({ data: ids.map((id) => ({ ...run, id })) });
  const seen: string[] = [];
  for await (const { id } of inPages((page) => db().run.findMany(page))) {
    seen.push(id);
    await db().run.update({ where: { id }, data: { requestedBy: 'olga' } });
  }
  expect(seen).toEqual(ids.toSorted());
});
