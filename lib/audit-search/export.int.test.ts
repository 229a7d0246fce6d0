// @needs hosts=0
import { expect, test } from 'vitest';
import { writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { auditPage } from './entries';
import { auditCsv } from './export';

withDatabase();

test('an export contains exactly the filtered rows from all pages, and is itself audited', async () => {
  await db().$transaction(async (tx) => {
    for (let i = 0; i < 230; i++)
      await writeAudit(
        tx,
        { userName: i % 2 ? 'anna' : 'ben' },
        { action: 'host.create', objectType: 'host', objectName: `=h${i}`, details: { credential: '=x' } },
      );
  });
  const firstTen = { objectName: { in: Array.from({ length: 10 }, (_, i) => `=h${i}`) } };
  await db().auditEntry.updateMany({ where: firstTen, data: { at: new Date('2020-01-01') } });
  const filter = { text: 'anna', range: 'week' as const, zone: 'Asia/Shanghai' };
  let text = '';
  for await (const part of await auditCsv(filter, 'en', { userName: 'anna' })) text += part;
  const lines = text.trimEnd().split('\r\n');
  expect(lines).toHaveLength(1 + 110);
  expect(lines[1]).toMatch(/ \+08:00,anna,,,Add host =h229,done,Credential: =x,host\.create,$/);
  expect((await auditPage({ action: 'audit.export' })).rows).toMatchObject([{ details: { range: 'week' } }]);
});

test('an export shows control characters as text', async () => {
  const details = { reason: 'a\u001b[2J\rb' };
  await writeAudit(db(), { userName: 'eve\u009b' }, { action: 'change.unlock', details });
  let text = '';
  for await (const part of await auditCsv({ text: 'eve' }, 'en', { userName: 'anna' })) text += part;
  expect(text).toContain('eve\\u{9b}');
  expect(text).toContain('Reason: a\\u{1b}[2J\\u{d}b');
});

test('an export has the values before and after, and the note in its last column', async () => {
  const change = { before: { role: 'viewer' }, after: { role: 'operator' } };
  await writeAudit(
    db(),
    { userName: 'ida', note: 'CHG-7' },
    { action: 'user.update', objectName: 'olga', change },
  );
  let text = '';
  for await (const part of await auditCsv({ text: 'chg-7' }, 'en', { userName: 'anna' })) text += part;
  expect(text.trimEnd().split('\r\n')).toEqual([
    expect.stringMatching(/,Code,Note$/),
    expect.stringMatching(/,Change user olga,done,Role: viewer → operator,user\.update,CHG-7$/),
  ]);
});
