// @needs hosts=0
import { beforeAll, expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { auditPage } from './entries';
import { auditCsv } from './export';
import { shownEntry } from './shown-entry';

const routine = { userName: 'schedule', action: 'cluster.update-boot-list', outcome: 'ok' };
const notable = [
  { ...routine, outcome: 'failed' },
  { ...routine, action: 'run.create', outcome: 'refused' },
  { ...routine, action: 'restore-point.delete' },
  { ...routine, userName: 'system', action: 'deck.failover' },
  { ...routine, userName: 'anna', action: 'run.create' },
  // A person who is called like the scheduler.
  { ...routine, userId: 'u1', action: 'run.create' },
];

withDatabase();
beforeAll(async () => {
  await db().auditEntry.createMany({ data: notable.flatMap((each) => [each, ...Array(200).fill(routine)]) });
});

test('hiding housekeeping leaves full pages of failures, refusals, deletions and what people did', async () => {
  const view = { size: 4, hidesHousekeeping: true };
  const first = await auditPage({}, undefined, view);
  const second = await auditPage({ before: first.next }, undefined, view);
  expect([first.rows.length, second.next]).toEqual([4, undefined]);
  expect([...first.rows, ...second.rows].reverse()).toMatchObject(notable.map(({ action }) => ({ action })));
});

test('the default result and the export include housekeeping', async () => {
  expect((await auditPage({})).rows.map(({ action }) => action)).toEqual(Array(100).fill(routine.action));
  let text = '';
  for await (const part of await auditCsv({}, 'en', { userName: 'anna' })) text += part;
  expect(text.match(/cluster\.update-boot-list/g)).toHaveLength(1201);
});

test('a run that has only started is no success, whichever release stored it', async () => {
  const started = { ...routine, action: 'run.create', objectName: 'started-by-schedule' };
  await db().auditEntry.createMany({ data: [started, { ...started, outcome: 'begun' }] });
  const text = started.objectName;
  const { rows } = await auditPage({ text, outcome: 'begun' });
  expect(rows.map((row) => shownEntry(row, 'en').outcomeWord)).toEqual(['started', 'started']);
  expect((await auditPage({ text, outcome: 'ok' })).rows).toEqual([]);
  expect((await auditPage({ text }, undefined, { hidesHousekeeping: true })).rows).toEqual([]);
});
