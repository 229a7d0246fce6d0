// @needs hosts=0
import { existsSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createChannel } from '@/lib/alerts/channels/channels';
import { deliverDue } from '@/lib/alerts/delivery/deliver';
import { dataPath } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { restart, withDatabase } from '@/lib/testing/runs/with-database';
import { checkDatabase, noteDatabaseDown } from './database-outage';

const since = Date.parse('2030-01-15T10:00:00Z');
const refused = new AppError('TEST-REFUSED', { en: 'Connection refused.', zh: '连接被拒绝。' });
const failsAt = (seconds: number) => noteDatabaseDown(refused, since + seconds * 1000);
const gaps = () => db().auditEntry.findMany({ where: { action: 'deck.database-outage' } });
let sink: HttpSink;
const events = () => sink.posted.flatMap(({ body }) => JSON.parse(body).events);

async function returnsAt(seconds: number): Promise<void> {
  await checkDatabase(() => since + seconds * 1000);
  await deliverDue(new Date(Date.now() + 60_000));
}

withDatabase();
beforeEach(async () => {
  sink = await httpSink();
  await createChannel(
    {
      kind: 'webhook',
      name: 'ops',
      enabled: true,
      severity: 'critical',
      language: 'en',
      preset: 'json',
      url: sink.url,
    },
    { userName: 'anna' },
  );
});
afterEach(async () => {
  await sink.close();
  await db().alertChannel.deleteMany();
  await db().auditEntry.deleteMany();
});

test('an outage is announced once without the database, also across a restart, and its gap is reported', async () => {
  await db().$executeRawUnsafe('ALTER TABLE "AlertChannel" RENAME TO "Away"');
  await noteDatabaseDown(new AppError('TEST-RESET', { en: 'Reset.', zh: '连接中断。' }), since);
  await failsAt(4);
  expect(events()).toEqual([]);
  await Promise.all([failsAt(5), failsAt(6)]);
  await restart();
  await failsAt(20);
  await db().$executeRawUnsafe('ALTER TABLE "Away" RENAME TO "AlertChannel"');
  expect(events()).toMatchObject([
    { event: 'deck.database-down', message: expect.stringContaining('Connection refused.') },
  ]);

  await returnsAt(62);
  await returnsAt(72);
  expect(events().map(({ event }) => event)).toEqual(['deck.database-down', 'deck.database-back']);
  expect(await gaps()).toMatchObject([
    { details: { from: '2030-01-15T10:00:00.000Z', until: '2030-01-15T10:01:02.000Z' } },
  ]);
  expect(existsSync(dataPath('database-outage.json'))).toBe(false);
});

test('the next process sends the message that a channel has not accepted', async () => {
  sink.answer = (response) => void response.writeHead(502).end();
  for (const seconds of [0, 5, 6]) await failsAt(seconds);
  expect(events()).toHaveLength(1);
  expect(readFileSync(dataPath('database-outage.json'), 'utf8')).not.toContain('/hook');
  await restart();
  sink.answer = (response) => void response.end('ok');
  for (const seconds of [17, 100]) await failsAt(seconds);
  expect(events()).toHaveLength(2);
  await returnsAt(101);
});

test('short failures are neither announced nor added up', async () => {
  await failsAt(0);
  await returnsAt(2);
  await failsAt(30);
  await returnsAt(32);
  expect(events()).toEqual([]);
  expect(await gaps()).toEqual([]);
});
