// @needs hosts=0
import { afterAll, afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { closeAll } from '@/lib/core/async/shutdown';
import { jobStates } from '@/lib/core/scheduler/scheduler';
import { announce } from '@/lib/platform/announcements/announce';
import { db } from '@/lib/platform/db/client';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { openAlerts } from '@/lib/testing/alerts/open-alerts';
import { smtpFake } from '@/lib/testing/alerts/smtp-fake';
import { restart, withDatabase } from '@/lib/testing/runs/with-database';
import { startAlerts } from '../boot';
import { DeckEvaluator } from '../deck-evaluator';
import { deliverDue } from '../delivery/deliver';
import { storeEvents } from '../incidents/store';
import { channelMetricsText } from './channel-metrics';
import { createChannel, listChannels, updateChannel } from './channels';
import { testChannel } from './test-channel';

const anna = { userName: 'anna' };
const MINUTE = 60_000;
let sink: HttpSink;
let id: string;
let now: number;

const webhook = (name: string, url: string) =>
  ({ kind: 'webhook', name, enabled: true, severity: 'info', language: 'en', preset: 'json', url }) as const;
const respond = (status: number): void => {
  sink.answer = (response) => void response.writeHead(status).end();
};
const pager = async () => (await listChannels()).find(({ name }) => name === 'pager');
const received = (from: HttpSink = sink) =>
  from.posted.flatMap(({ body }) => [...new Set(body.match(/item-\d/g))]);

function deliverAfter(ms: number): Promise<void> {
  now += ms;
  return deliverDue(new Date(now));
}

const queue = {
  async announcement(name: string): Promise<void> {
    const text = { en: name, zh: name };
    const before = await db().announcement.findMany();
    await announce(db(), { event: 'sample', title: text, message: text });
    const at = new Date(now);
    const where = { id: { notIn: before.map((row) => row.id) } };
    await db().announcement.updateMany({ where, data: { createdAt: at, nextAt: at } });
  },
  alert: (name: string): Promise<void> =>
    storeEvents(
      null,
      [
        {
          type: 'raise',
          kind: 'node-down',
          subject: name,
          severity: 'info',
          seen: '',
          message: { en: name, zh: name },
        },
      ],
      new Date(now),
    ),
};

withDatabase();
beforeEach(async () => {
  now = Date.now() - 600 * MINUTE;
  sink = await httpSink();
  id = await createChannel(webhook('pager', sink.url), anna);
  respond(503);
});
afterEach(async () => {
  await sink.close();
  await db().alertChannel.deleteMany();
  await db().alert.deleteMany();
});
afterAll(closeAll);

test.each(['announcement', 'alert'] as const)(
  'an undelivered %s shows on the channel and in the metrics, also after the last retry and a restart',
  async (kind) => {
    await queue[kind]('item-1');
    await deliverAfter(2000);
    expect(await pager()).toMatchObject({ waiting: 1, lastError: expect.stringContaining('503') });
    expect(await channelMetricsText()).toContain('deck_alert_channel_backlog{channel="pager"} 1');
    for (const wait of [1, 5, 15, 60]) await deliverAfter(wait * MINUTE);
    await restart();
    expect(await pager()).toMatchObject({ waiting: 0, lost: 1, lastError: expect.stringContaining('503') });
    expect(await channelMetricsText()).toContain('deck_alert_channel_failing{channel="pager"} 1');
    respond(200);
    await testChannel(id, anna);
    expect(await pager()).not.toHaveProperty('lastError');
    expect(await channelMetricsText()).toContain('deck_alert_channel_failing{channel="pager"} 0');
  },
);

test('a mail recipient that is rejected for good shows on the channel, and the others get one message', async () => {
  const smtp = await smtpFake();
  onTestFinished(smtp.close);
  smtp.rejections = { 'gone@b.example': '550 no such user' };
  const server = { host: '127.0.0.1', port: smtp.port, tls: 'none', user: '', from: 'a@b.example' } as const;
  const to = ['ok@b.example', 'gone@b.example'];
  const common = { name: 'mail', enabled: true, severity: 'info', language: 'en' } as const;
  const mailId = await createChannel({ kind: 'email', ...common, ...server, to }, anna);
  const mail = async () => (await listChannels()).find(({ name }) => name === 'mail');
  const failing = { waiting: 0, hasUndelivered: true, lastError: expect.stringMatching(/550.*gone@b/) };
  await queue.alert('item-1');
  for (const wait of [1, 5, 15]) await deliverAfter(wait * MINUTE);
  await restart();
  expect(await mail()).toMatchObject(failing);
  expect(smtp.mails.map((sent) => sent.to)).toEqual([['ok@b.example']]);
  expect(await testChannel(mailId, anna)).toMatchObject({ ok: false, answer: failing.lastError });
  expect(await mail()).toMatchObject(failing);
  smtp.rejections = {};
  await testChannel(mailId, anna);
  expect(await mail()).not.toHaveProperty('lastError');
});

test('a failed test stays visible until a message gets through', async () => {
  await testChannel(id, anna);
  expect((await pager())?.lastError).toContain('503');
  respond(200);
  now = Date.now();
  await queue.announcement('item-1');
  await deliverAfter(1000);
  expect(await pager()).not.toHaveProperty('lastError');
});

test.each([
  ['a new alert', () => queue.alert('item-5'), ['item-5']],
  ['a new announcement', () => queue.announcement('item-5'), ['item-5']],
  ['the newest message’s retry', () => deliverAfter(MINUTE), []],
  ['a test', () => testChannel(id, anna), []],
  ['saving the channel', () => updateChannel(id, webhook('pager', sink.url), anna), []],
])('after %s, a recovered channel gets all waiting messages at once and in order', async (_, act, added) => {
  now = Date.now() - MINUTE - 8000;
  for (const [at, kind] of (['announcement', 'alert', 'announcement'] as const).entries()) {
    await queue[kind](`item-${at + 1}`);
    await deliverAfter(2000);
  }
  await deliverAfter(MINUTE);
  await queue.alert('item-4');
  await deliverAfter(2000);
  respond(200);
  sink.posted.length = 0;
  await act();
  await deliverAfter(20_000);
  expect(received()).toEqual(['item-1', 'item-2', 'item-3', 'item-4', ...added]);
  expect(await pager()).toMatchObject({ waiting: 0 });
});

test.each(['announcement', 'alert'] as const)('a rejected %s does not hold up later alerts', async (kind) => {
  sink.answer = (response) =>
    void response.writeHead(sink.posted.at(-1)?.body.includes('item-1') ? 400 : 200).end();
  await queue[kind]('item-1');
  await deliverAfter(2000);
  await queue.alert('item-2');
  await deliverAfter(2000);
  expect(await db().alertDelivery.count({ where: { deliveredAt: { not: null } } })).toBe(1);
  expect(await pager()).toMatchObject({ waiting: 1, lastError: expect.stringContaining('400') });
});

test('the other channels hear that a channel is failing, and that it works again', async () => {
  const other = await httpSink();
  await queue.announcement('item-1');
  await createChannel({ ...webhook('mail', other.url), severity: 'critical' }, anna);
  const pass = async (): Promise<void> => {
    const evaluator = new DeckEvaluator();
    for (let step = 0; step < 4; step++) {
      await evaluator.evaluate(now);
      await deliverAfter(45_000);
    }
  };
  await pass();
  expect(await openAlerts()).toMatchObject([{ rule: 'channel-failing', subject: 'pager' }]);
  respond(200);
  await deliverAfter(5 * MINUTE);
  await pass();
  await other.close();
  expect(other.posted.map(({ body }) => JSON.parse(body).alerts)).toMatchObject([
    [{ event: 'raised', rule: 'channel-failing' }],
    [{ event: 'cleared', rule: 'channel-failing' }],
  ]);
  expect(JSON.stringify(sink.posted)).not.toContain('channel-failing');
});

test('the delivery job does not count as working while a channel fails', async () => {
  await queue.announcement('item-1');
  await startAlerts({ clusterIds: () => [], statusOf: () => undefined, onStatusChange: () => {} });
  const job = () => jobStates().find(({ name }) => name === 'alert-delivery');
  await vi.waitFor(() => expect(job()?.lastError?.seen).toContain('pager: HTTP 503'), 10_000);
  expect(job()?.health).not.toBe('ok');
  await closeAll();
});
