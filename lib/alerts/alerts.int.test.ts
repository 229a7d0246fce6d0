// @needs hosts=0
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { openAlerts } from '@/lib/testing/alerts/open-alerts';
import { smtpFake } from '@/lib/testing/alerts/smtp-fake';
import { newCluster } from '@/lib/testing/runs/database';
import { restart, withDatabase } from '@/lib/testing/runs/with-database';
import type { ChannelInput } from './channels/channel-schemas';
import { createChannel, deleteChannel, listChannels, updateChannel } from './channels/channels';
import { testChannel } from './channels/test-channel';
import type { AlertEvent } from './checks/judge';
import { deliverDue } from './delivery/deliver';
import { acknowledgeAlert } from './incidents/acknowledge';
import { incidentHistory } from './incidents/queries';
import { storeEvents } from './incidents/store';

const anna = { userId: undefined, userName: 'anna' };
const minute = 60_000;
let clusterId: string;
let sink: HttpSink;

withDatabase();
beforeEach(async () => {
  clusterId = await newCluster();
  sink = await httpSink();
});
afterEach(async () => {
  await sink.close();
  await db().alertChannel.deleteMany();
  await db().cluster.deleteMany();
});

const webhook = (more: Partial<Extract<ChannelInput, { kind: 'webhook' }>> = {}): ChannelInput => ({
  kind: 'webhook',
  name: 'ops',
  enabled: true,
  severity: 'info',
  language: 'en',
  preset: 'json',
  url: sink.url,
  ...more,
});

const mail: Extract<ChannelInput, { kind: 'email' }> = {
  kind: 'email',
  name: 'mail',
  enabled: true,
  severity: 'info',
  language: 'en',
  host: 'mx',
  port: 25,
  tls: 'none',
  user: 'u',
  from: 'a@b.example',
  to: ['c@d.example'],
};

const raise = (subject: string, severity: 'critical' | 'warning' | 'info' = 'critical'): AlertEvent => ({
  type: 'raise',
  kind: 'node-down',
  subject,
  severity,
  seen: 'stopped',
  message: { en: `${subject} is not running.`, zh: `${subject} 未在运行。` },
});
const clear = (subject: string): AlertEvent => ({ type: 'clear', kind: 'node-down', subject });

const at = new Date('2030-01-15T10:00:00Z');
const later = (ms: number) => new Date(at.getTime() + ms);
const bodies = () =>
  sink.posted.map(({ body }) => JSON.parse(body) as { alerts: { event: string; subject: string }[] });
const told = () =>
  bodies().map(({ alerts }) => alerts.map(({ event, subject }) => `${event} ${subject}`).sort());

describe('delivery', () => {
  test('simultaneous alerts are delivered as one message, and nothing is delivered twice', async () => {
    await createChannel(webhook(), anna);
    await storeEvents(clusterId, [raise('d1'), raise('d2', 'warning')], at);
    await deliverDue(later(1000));
    expect(told()).toEqual([]);
    await deliverDue(later(2000));
    await deliverDue(later(3000));
    expect(told()).toEqual([['raised d1', 'raised d2']]);
    await storeEvents(clusterId, [clear('d1')], later(minute));
    await deliverDue(later(2 * minute));
    expect(told()[1]).toEqual(['cleared d1']);
  });

  test('a channel receives only alerts at or above its minimum severity, in its own language', async () => {
    await createChannel(webhook({ severity: 'critical', language: 'zh' }), anna);
    await storeEvents(clusterId, [raise('d1'), raise('d2', 'warning')], at);
    await storeEvents(clusterId, [clear('d2')], later(1));
    await deliverDue(later(5000));
    expect(told()).toEqual([['raised d1']]);
    expect(sink.posted[0]?.body).toContain('d1 未在运行。');
  });

  test('a failed delivery is retried after 1, 5, 15 and 60 minutes, even across restarts, then abandoned', async () => {
    await createChannel(webhook(), anna);
    sink.answer = (response) => void response.writeHead(500).end('broken');
    await storeEvents(clusterId, [raise('d1')], at);
    let now = 2000;
    const tries: number[] = [];
    for (const wait of [0, 1, 5, 15, 60]) {
      await restart();
      now += wait * minute;
      await deliverDue(later(now - 1000));
      tries.push(sink.posted.length);
      await deliverDue(later(now));
      tries.push(sink.posted.length);
    }
    expect(tries).toEqual([0, 1, 1, 2, 2, 3, 3, 4, 4, 5]);
    const [stored] = await db().alertDelivery.findMany();
    expect(stored).toMatchObject({
      attempts: 5,
      deliveredAt: null,
      lastError: 'HTTP 500 Internal Server Error · broken',
    });
    expect(stored?.givenUpAt).not.toBeNull();
    await storeEvents(clusterId, [clear('d1')], later(now));
    await deliverDue(later(now + 600 * minute));
    expect(sink.posted).toHaveLength(5);
  });

  test('queued alerts are sent as soon as the channel works again', async () => {
    await createChannel(webhook(), anna);
    sink.answer = (response) => void response.writeHead(503).end();
    await storeEvents(clusterId, [raise('d1')], new Date(0));
    await deliverDue(new Date());
    expect((await listChannels())[0]).toMatchObject({
      waiting: 1,
      lastError: 'HTTP 503 Service Unavailable',
    });
    sink.answer = (response) => void response.end('ok');
    await storeEvents(clusterId, [raise('d2')], new Date(0));
    await deliverDue(new Date());
    await deliverDue(new Date());
    expect(told()).toEqual([['raised d1'], ['raised d1', 'raised d2']]);
    const [row] = await listChannels();
    expect(row).toMatchObject({ waiting: 0, lastDeliveredAt: expect.any(String) });
    expect(row).not.toHaveProperty('lastError');
  });

  test('a "resolved" message is never sent ahead of its alert while that alert awaits a retry', async () => {
    await createChannel(webhook(), anna);
    sink.answer = (response) => void response.writeHead(503).end();
    await storeEvents(clusterId, [raise('d1')], at);
    await deliverDue(later(2000));
    sink.answer = (response) => void response.end('ok');
    await storeEvents(clusterId, [clear('d1')], later(10_000));
    await deliverDue(later(12_000));
    await deliverDue(later(10 * minute));
    expect(told()).toEqual([['raised d1'], ['cleared d1', 'raised d1']]);
    expect(JSON.parse(sink.posted[1]!.body).text).toMatch(/^\[resolved\]/);
  });

  test('a chat bot receives at most one message every five seconds, batching the queued alerts', async () => {
    await createChannel(webhook({ preset: 'dingtalk' }), anna);
    sink.answer = (response) => void response.end('{"errcode":0}');
    for (let second = 0; second < 8; second++) {
      if (second < 3) await storeEvents(clusterId, [raise(`d${second}`)], later(second * 1000));
      await deliverDue(later(second * 1000));
      expect(sink.posted).toHaveLength(second < 2 ? 0 : second < 7 ? 1 : 2);
    }
    expect(sink.posted[1]?.body).toContain('DolphinDB Deck [2 alerts]');
  });

  test('mail is retried only for recipients that the server deferred', async () => {
    const smtp = await smtpFake();
    const to = ['ok@b.example', 'later@b.example', 'gone@b.example'];
    smtp.rejections = { 'later@b.example': '451 greylisted', 'gone@b.example': '550 no such user' };
    await createChannel({ ...mail, host: '127.0.0.1', port: smtp.port, user: '', to }, anna);
    await storeEvents(clusterId, [raise('d1')], at);
    await deliverDue(later(2000));
    expect((await listChannels())[0]).toMatchObject({ waiting: 1 });
    smtp.rejections = {};
    await deliverDue(later(2 * minute));
    await deliverDue(later(20 * minute));
    await smtp.close();
    expect(smtp.mails.map((sent) => sent.to)).toEqual([['ok@b.example'], ['later@b.example']]);
    const lastError = expect.stringContaining('gone@b.example');
    expect((await listChannels())[0]).toMatchObject({ waiting: 0, lastError });
  });

  test('a disabled or deleted channel receives no further messages', async () => {
    const id = await createChannel(webhook(), anna);
    await storeEvents(clusterId, [raise('d1')], at);
    await updateChannel(id, webhook({ enabled: false }), anna);
    await deliverDue(later(2000));
    await updateChannel(id, webhook(), anna);
    await deliverDue(later(3 * minute));
    await storeEvents(clusterId, [raise('d2')], at);
    await deleteChannel(id, anna);
    await deliverDue(later(3 * minute));
    expect(told()).toEqual([]);
  });

  test('a slow channel does not hold up another one', async () => {
    const slow = await httpSink();
    slow.answer = () => undefined;
    await createChannel(webhook({ name: 'slow', url: slow.url }), anna);
    await createChannel(webhook(), anna);
    await storeEvents(clusterId, [raise('d1')], at);
    const done = deliverDue(later(2000));
    await expect.poll(told).toEqual([['raised d1']]);
    await expect.poll(() => slow.posted).toHaveLength(1);
    await deliverDue(later(3000));
    expect(slow.posted).toHaveLength(1);
    await slow.close();
    await done;
  });
});

describe('channels', () => {
  const stored = async () =>
    JSON.stringify([await db().alertChannel.findMany(), await db().auditEntry.findMany()]);

  test('URLs, keys and passwords are encrypted, never listed or audited, and kept when an update omits them', async () => {
    const url = `${sink.url}?key=very-secret-token`;
    const id = await createChannel(webhook({ url, secret: 'signing-secret-1' }), anna);
    await createChannel({ ...mail, password: 'mail-secret-1' }, anna);
    const { url: _, ...rest } = webhook({ name: 'renamed' }) as Extract<ChannelInput, { kind: 'webhook' }>;
    await updateChannel(id, rest, anna);
    const all = (await stored()) + JSON.stringify(await listChannels());
    for (const secret of ['very-secret-token', 'signing-secret-1', 'mail-secret-1'])
      expect(all).not.toContain(secret);
    expect(await testChannel(id, anna)).toMatchObject({ ok: true, answer: 'HTTP 200 OK · ok' });
    expect(sink.posted[0]).toMatchObject({ path: '/hook?key=very-secret-token' });
    expect(sink.posted[0]?.headers).toHaveProperty('x-deck-signature');
    await updateChannel(id, { ...rest, secret: '' } as ChannelInput, anna);
    expect((await db().auditEntry.findFirstOrThrow({ orderBy: { id: 'desc' } })).details).toEqual({
      changed: ['secret'],
      changes: [{ field: ['signed'], before: true, after: false }],
    });
    await testChannel(id, anna);
    expect(sink.posted[1]?.headers).not.toHaveProperty('x-deck-signature');
  });

  test('changing a channel’s mail server requires a new password, so the stored one is not sent there', async () => {
    const id = await createChannel({ ...mail, password: 'mail-secret-1' }, anna);
    await updateChannel(id, { ...mail, name: 'renamed' }, anna);
    const moved = { ...mail, host: '127.0.0.1' };
    await expect(updateChannel(id, moved, anna)).rejects.toMatchObject({ code: 'ALERT-PASSWORD' });
    await updateChannel(id, { ...moved, password: 'of-the-other-server' }, anna);
  });

  test('channel names must be unique, and a webhook requires a URL', async () => {
    await createChannel(webhook(), anna);
    await expect(createChannel(webhook(), anna)).rejects.toMatchObject({ code: 'ALERT-CHANNEL-NAME' });
    const { url: _, ...bare } = webhook({ name: 'other' }) as Extract<ChannelInput, { kind: 'webhook' }>;
    await expect(createChannel(bare, anna)).rejects.toMatchObject({ code: 'ALERT-ADDRESS' });
  });
});

test('an open alert is acknowledged and audited only once, and a cleared alert cannot be acknowledged', async () => {
  await storeEvents(clusterId, [raise('d1')], at);
  const [alert] = await openAlerts();
  const id = alert?.id ?? '';
  await acknowledgeAlert(id, anna);
  await acknowledgeAlert(id, { userName: 'otto' });
  expect((await openAlerts())[0]).toMatchObject({ acknowledgedBy: 'anna' });
  expect(await db().auditEntry.count({ where: { action: 'alert.acknowledge', objectId: id } })).toBe(1);
  await storeEvents(clusterId, [clear('d1')], at);
  await expect(acknowledgeAlert(id, anna)).rejects.toMatchObject({ code: 'NOT-FOUND' });
});

test('history is paginated and can be filtered by cluster, rule and severity', async () => {
  const events = Array.from({ length: 40 }, (_, i) => raise(`d${i}`, i % 2 ? 'critical' : 'warning'));
  await storeEvents(clusterId, events, at);
  const first = await incidentHistory({});
  const second = await incidentHistory({ after: first.next });
  expect([first.rows.length, second.rows.length, second.next]).toEqual([25, 15, undefined]);
  const ids = [...first.rows, ...second.rows].map(({ id }) => id);
  expect(new Set(ids).size).toBe(40);
  expect((await incidentHistory({ severity: 'warning' })).rows).toHaveLength(20);
  expect((await incidentHistory({ rule: 'disk-low' })).rows).toEqual([]);
  expect((await incidentHistory({ cluster: 'other' })).rows).toEqual([]);
});
