// @needs hosts=0
import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { isUniqueViolation } from './conflict';

withDatabase();

test('the database lets a background run overlap with an urgent run, and one auxiliary run with any other', async () => {
  const clusterId = await newCluster();
  const add = (lane: string) =>
    db().run.create({ data: { clusterId, lane, kind: 'restart', plan: {}, requestedBy: 'anna' } });
  const lanes = ['exclusive', 'background', 'urgent', 'auxiliary'];
  const allowed: string[] = [];
  for (const first of lanes) {
    for (const second of lanes) {
      await db().run.deleteMany();
      await add(first);
      await add(second).then(
        () => allowed.push(`${first} ${second}`),
        (error) => expect(isUniqueViolation(error)).toBe(true),
      );
    }
  }
  expect(allowed).toEqual([
    'exclusive auxiliary',
    'background urgent',
    'background auxiliary',
    'urgent background',
    'urgent auxiliary',
    'auxiliary exclusive',
    'auxiliary background',
    'auxiliary urgent',
  ]);
});

test('the database lets one start overlap with an exclusive run, but not with an urgent one', async () => {
  const clusterId = await newCluster();
  const add = (kind, lane) =>
    db()
      .run.create({ data: { clusterId, lane, kind, plan: {}, requestedBy: 'anna' } })
      .then(
        () => true,
        (error) => !isUniqueViolation(error),
      );
  expect(await add('upgrade', 'exclusive')).toBe(true);
  expect(await add('start', 'urgent')).toBe(true);
  expect(await add('start', 'urgent')).toBe(false);
  await db().run.deleteMany({ where: { kind: 'upgrade' } });
  expect(await add('restart', 'urgent')).toBe(false);
});
