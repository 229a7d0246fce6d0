// @needs hosts=0
import { afterEach, beforeEach, expect, test } from 'vitest';
import { fullAccess } from '@/lib/core/access/access';
import { announce } from '@/lib/platform/announcements/announce';
import { type Routing, routingOf } from '@/lib/platform/announcements/routing';
import { db } from '@/lib/platform/db/client';
import { graceHours } from '@/lib/table-backups/policies/state';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { createChannel, updateChannel } from '../channels/channels';
import { coverageGaps, coverageOf } from '../channels/coverage';
import { heldChannels } from '../channels/held-channels';
import type { AlertKind } from '../checks/list';
import { acknowledgeAlert } from '../incidents/acknowledge';
import { findIncidents } from '../incidents/queries';
import { storeEvents } from '../incidents/store';
import { queueLimits } from '../rules/rules';
import { createSilence } from '../rules/silences';
import { saveThreshold } from '../rules/thresholds';
import type { Severity } from '../severity';
import { deliverDue } from './deliver';
import { queueFollowUps } from './follow-ups';
import { pending } from './queue';

const anna = { userName: 'anna' };
const start = Date.now() + 3_600_000;
const minute = (count: number) => new Date(start + count * 60_000);
const message = { en: 'down', zh: '停止' };
let prod: string;
let lab: string;
let sink: HttpSink;

withDatabase();
beforeEach(async () => {
  prod = await newCluster();
  lab = await newCluster();
  sink = await httpSink();
});
afterEach(async () => {
  await sink.close();
  await db().alertChannel.deleteMany();
  await db().alertSilence.deleteMany();
  await db().alert.deleteMany();
  await db().cluster.deleteMany();
});

const input = (routing?: Partial<Routing>) =>
  ({
    kind: 'webhook',
    name: 'ops',
    enabled: true,
    severity: 'warning',
    language: 'en',
    preset: 'json',
    url: sink.url,
    routing: routing && routingOf({ routing }),
  }) as const;
const raise = (
  clusterId: string | null,
  subject: string,
  kind: AlertKind = 'node-down',
  severity: Severity = 'critical',
) => storeEvents(clusterId, [{ type: 'raise', kind, subject, severity, seen: '', message }], minute(-1));
const clear = (subject: string, at: number) =>
  storeEvents(prod, [{ type: 'clear', kind: 'node-down', subject }], minute(at));
const tell = (event: string, id?: string) =>
  announce(db(), { event, title: message, message, cluster: id ? { id, name: id } : null });
const acknowledge = async (subject: string) =>
  acknowledgeAlert((await db().alert.findFirstOrThrow({ where: { subject } })).id, anna);
async function silence(subject: string, until: number) {
  const nodes = [{ alias: subject, host: '10.0.0.1' }];
  await db().cluster.update({ where: { id: prod }, data: { spec: { nodes } } });
  await createSilence({ subject, reason: 'work', endsAt: minute(until).toISOString() }, anna);
}
const respond = (status: number) => {
  sink.answer = (response) => void response.writeHead(status).end();
};

async function sentAt(count: number): Promise<string[]> {
  await queueFollowUps(minute(count));
  await deliverDue(minute(count));
  return sink.posted
    .splice(0)
    .flatMap(({ body }) => JSON.parse(body).events ?? JSON.parse(body).alerts)
    .map(({ event, subject, repeat }) => [event, subject, repeat && 'again'].filter(Boolean).join(' '))
    .sort();
}

test('filters apply to alerts and announcements, and neither an edit nor a removed cluster widens them', async () => {
  const id = await createChannel(input({ clusters: [prod], rules: ['node-down', 'announcements'] }), anna);
  await raise(prod, 'd1');
  await raise(prod, 'd2', 'disk-low');
  await raise(lab, 'd3');
  await raise(null, 'job', 'deck-job-failing');
  await tell('of-prod', prod);
  await tell('of-lab', lab);
  await tell('of-deck');
  expect(await sentAt(0)).toEqual(['of-prod', 'raised d1']);
  expect(heldChannels()).toEqual([]);
  await db().cluster.delete({ where: { id: prod } });
  await updateChannel(id, input(), anna);
  expect(await sentAt(1)).toEqual([]);
  await updateChannel(id, input({ clusters: ['deck'], rules: ['deck-job-failing'] }), anna);
  await tell('of-deck');
  expect(await sentAt(2)).toEqual(['raised job']);
});

test('a new or widened channel gets the unattended open alerts once, and a narrowed one still hears of their end', async () => {
  for (const subject of ['d1', 'seen', 'quiet']) await raise(prod, subject);
  await raise(lab, 'd2');
  await acknowledge('seen');
  await silence('quiet', 10);
  const id = await createChannel(input({ clusters: [prod] }), anna);
  expect(await sentAt(0)).toEqual(['raised d1']);
  await updateChannel(id, input({}), anna);
  expect(await sentAt(1)).toEqual(['raised d2']);
  expect(await sentAt(999)).toEqual(['raised quiet']);
  await updateChannel(id, input({ clusters: [lab] }), anna);
  await clear('d1', 1000);
  expect(await sentAt(1001)).toEqual(['cleared d1']);
});

test('only critical alerts repeat, and acknowledging, silencing or clearing also stops a queued repeat', async () => {
  await createChannel(input({ repeatMinutes: 10 }), anna);
  for (const subject of ['a', 'b', 'c']) await raise(prod, subject);
  await raise(prod, 'mild', 'disk-low', 'warning');
  await raise(null, 'ops', 'channel-failing');
  expect(await sentAt(0)).toHaveLength(4);
  expect(await sentAt(9)).toEqual([]);
  expect(await sentAt(10)).toEqual(['raised a again', 'raised b again', 'raised c again']);
  expect(await sentAt(19)).toEqual([]);
  await queueFollowUps(minute(20));
  await acknowledge('a');
  await silence('b', 50);
  await clear('c', 20);
  expect(await sentAt(21)).toEqual(['cleared c']);
  expect(await sentAt(49)).toEqual([]);
  expect(await sentAt(51)).toEqual(['raised b again']);
});

test('repeats do not pile up on a failing channel, which hears of the alert and its end when it is back', async () => {
  await createChannel(input({ repeatMinutes: 5 }), anna);
  respond(500);
  await raise(prod, 'd1');
  for (let at = 0; at < 150; at += 10) {
    await sentAt(at);
    expect(await db().alertDelivery.count({ where: pending })).toBeLessThanOrEqual(1);
  }
  expect((await coverageOf(prod)).channels).toMatchObject([{ name: 'ops', failing: true }]);
  respond(200);
  expect(await sentAt(300)).toEqual(['raised d1 again']);
  await clear('d1', 301);
  expect(await sentAt(302)).toEqual(['cleared d1']);
});

test('coverage names what reaches no channel, among the clusters that the user sees', async () => {
  await db().cluster.updateMany({ data: { deployedAt: new Date() } });
  await newCluster();
  expect((await coverageGaps(fullAccess)).hasChannel).toBe(false);
  await createChannel(input({ clusters: [prod], rules: ['node-down'] }), anna);
  const { unsent } = await coverageOf(prod);
  expect(unsent).toContain('host-unreachable');
  expect(unsent).not.toContain('node-down');
  expect(unsent).not.toContain('channel-failing');
  expect((await coverageOf(lab)).channels).toEqual([]);
  expect(await coverageGaps(fullAccess)).toMatchObject({
    uncovered: [expect.any(String)],
    partly: [{ unsent }],
    isDeckUncovered: true,
  });
  expect(await coverageGaps({ clusters: { [prod]: 'viewer' } })).toMatchObject({
    uncovered: [],
    isDeckUncovered: false,
  });
  expect(unsent).toContain('no-leader');
  await db().cluster.update({ where: { id: prod }, data: { spec: { nodes: [{ role: 'single' }] } } });
  expect((await coverageOf(prod)).unsent).not.toContain('no-leader');
});

test('only valid people are stored, and they are mentioned but not audited', async () => {
  const create = (person: string) =>
    createChannel({ ...input({ mentions: [person] }), preset: 'wecom' }, anna);
  await expect(create('@all')).rejects.toMatchObject({ code: 'ALERT-MENTION' });
  await create('13800001111');
  await raise(prod, 'd1');
  await deliverDue(minute(0));
  expect(JSON.parse(sink.posted[0]?.body ?? '').text.mentioned_mobile_list).toEqual(['13800001111']);
  expect(JSON.stringify(await db().auditEntry.findMany({ select: { details: true } }))).not.toContain(
    '13800001111',
  );
});

test('a cluster’s own limit applies at once, only to it, and until it is removed', async () => {
  const set = (kind: AlertKind, threshold: number | null) =>
    saveThreshold({ clusterId: prod, kind, threshold }, anna);
  expect((await queueLimits(prod)).percent).toBe(80);
  await set('stream-queue-full', 60);
  await set('table-backup-overdue', 12);
  expect([await queueLimits(prod), await queueLimits(lab)]).toMatchObject([{ percent: 60 }, { percent: 80 }]);
  expect([await graceHours(prod), await graceHours(lab)]).toMatchObject([{ backup: 12 }, { backup: 6 }]);
  await set('stream-queue-full', null);
  expect((await queueLimits(prod)).percent).toBe(80);
  await expect(set('disk-low', 500)).rejects.toMatchObject({ code: 'ALERT-LIMIT' });
  await expect(set('node-down', 5)).rejects.toMatchObject({ code: 'ALERT-LIMIT' });
});

test('a webhook and the Alerts page get the environment of a cluster that has one', async () => {
  await createChannel(input(), anna);
  const { name } = await db().cluster.update({ where: { id: prod }, data: { environment: 'production' } });
  await raise(prod, 'd1');
  await raise(lab, 'd2');
  await deliverDue(minute(0));
  const { subject, alerts } = JSON.parse(sink.posted[0].body);
  expect(subject).toContain(`${name} [PRODUCTION]`);
  for (const rows of [alerts, await findIncidents({}, 10)])
    expect(rows.map(({ cluster }) => cluster)).toEqual(
      expect.arrayContaining([
        { id: prod, name, environment: 'production' },
        { id: lab, name: expect.any(String) },
      ]),
    );
});
