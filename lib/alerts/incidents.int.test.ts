// @needs hosts=0
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { queueReport } from '@/lib/platform/announcements/announce';
import { type Routing, routingOf } from '@/lib/platform/announcements/routing';
import { db } from '@/lib/platform/db/client';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { smtpFake } from '@/lib/testing/alerts/smtp-fake';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import type { Preset } from './channel-schemas';
import { createChannel } from './channels';
import { deliverDue } from './deliver';
import { queueFollowUps } from './follow-ups';
import { standardRule } from './kinds';
import { storeEvents } from './store';
import type { AlertKind } from './types';

const anna = { userName: 'anna' };
const common = { enabled: true, severity: 'info', language: 'en' } as const;
const nodes = [1, 2, 3].flatMap((n) => [
  { alias: `c${n}`, role: 'controller', host: `h${n}` },
  { alias: `d${n}`, role: 'datanode', host: `h${n}` },
]);
let clusterId: string;
let sink: HttpSink;
let start: number;
const second = (count: number) => new Date(start + count * 1000);

withDatabase();
beforeEach(async () => {
  start = Date.now();
  clusterId = await newCluster();
  await db().cluster.updateMany({ data: { spec: { nodes }, deployedAt: new Date() } });
  sink = await httpSink();
  sink.answer = (response) => void response.end('{"errcode":0}');
});
afterEach(async () => {
  await sink.close();
  await db().alertChannel.deleteMany();
  await db().cluster.deleteMany();
});

const webhook = (preset: Preset, name = 'ops', routing: Partial<Routing> = {}) =>
  createChannel(
    {
      ...common,
      kind: 'webhook',
      name,
      preset,
      url: `${sink.url}?${clusterId}`,
      routing: routingOf({ routing }),
    },
    anna,
  );

/** Plays steps such as "30 +node-down d1", or only a second, and returns the messages in the same form. */
async function play(story: string): Promise<string[]> {
  const sent: string[] = [];
  for (const step of story.split(', ')) {
    const [, at, sign, rule, subject = ''] = /^(\d+) ?([+-])?(\S+)? ?(.*)/.exec(step) ?? [];
    if (rule) {
      const kind = rule as AlertKind;
      const severity = kind === 'log-line' ? 'critical' : standardRule(kind).severity;
      const message = { en: `${rule} ${subject}`.trim(), zh: '' };
      const type = sign === '+' ? 'raise' : 'clear';
      await storeEvents(
        clusterId,
        [{ type, kind, subject, severity, message, seen: '' }],
        second(Number(at)),
      );
    }
    await queueFollowUps(second(Number(at)));
    await deliverDue(second(Number(at) + 2));
    for (const { body } of sink.posted.splice(0)) {
      const items = [...String(JSON.parse(body).text).matchAll(/^\[(\w+).*\n(.*)/gm)];
      sent.push(
        [at, ...items.map(([, mark, what]) => (mark === 'resolved' ? '-' : '+') + what).sort()].join(' '),
      );
    }
  }
  return sent;
}

const POWER_CUT =
  '56 +host-unreachable h1, 86 +quorum-at-risk, 615 +node-down d1, 630 -host-unreachable h1, 680 -quorum-at-risk, 730 -node-down d1';

test.each([
  [
    'a dead host',
    `${POWER_CUT}, 750 +node-restarted d1, 2000, 4000 -node-restarted d1`,
    ['56 +host-unreachable h1', '730 -host-unreachable h1'],
  ],
  [
    'a crashed node',
    '15 +node-down c1, 60 +quorum-at-risk, 100 +node-restarted c1, 115 -node-down c1, 160 -quorum-at-risk',
    ['15 +node-down c1', '160 -node-down c1'],
  ],
  [
    'a lost majority',
    '10 +quorum-lost, 15 +no-leader, 30 +host-unreachable h1, 70 +read-failed, 315 -quorum-lost, 322 -no-leader, 330 -host-unreachable h1, 360 -read-failed',
    ['30 +host-unreachable h1 +no-leader +quorum-lost', '360 -host-unreachable h1 -no-leader -quorum-lost'],
  ],
  [
    'a full disk',
    '5 +log-line d1 disk-full, 50 +directory-unwritable h1, 60 +write-failed, 300 +disk-low d1, 600 -directory-unwritable h1, 610 -write-failed, 850, 900 -disk-low d1, 5000',
    ['50 +directory-unwritable h1', '900 -directory-unwritable h1'],
  ],
  [
    'a blocked port',
    '0 +peer-unreachable, 10 +read-failed, 100 -peer-unreachable, 110 -read-failed',
    ['0 +peer-unreachable', '110 -peer-unreachable'],
  ],
  [
    'an effect that outlasts its cause',
    '30 +host-unreachable h1, 115 +node-down d1, 130 -host-unreachable h1, 300, 330, 400 -node-down d1',
    ['30 +host-unreachable h1', '330 +node-down d1 -host-unreachable h1', '400 -node-down d1'],
  ],
  [
    'a majority that returns before the dead host',
    '10 +quorum-lost, 30 +host-unreachable h1, 100 -quorum-lost, 130',
    ['30 +host-unreachable h1 +quorum-lost', '130 -quorum-lost'],
  ],
  [
    'worse news',
    '30 +host-unreachable h1, 100 +read-failed, 130, 200 +quorum-lost, 230',
    ['30 +host-unreachable h1', '130 +read-failed', '230 +quorum-lost'],
  ],
])('%s', async (_, story, messages) => {
  await webhook('slack', 'ops', { repeatMinutes: 30 });
  expect(await play(`${story}, ${Number.parseInt(story.split(', ').at(-1) ?? '', 10) + 600}`)).toEqual(
    messages,
  );
});

test.each([
  '0 +host-unreachable h1, 10 +node-down d2, 20 +start-at-risk h1, 30 +databases-missing, 40 +directory-unwritable h1, 50 +peer-unreachable, 60 +node-restarted d3, 2000 +stream-lost d3',
  '0 +host-unreachable h1, 100 -host-unreachable h1, 160 +node-down d1, 170 +disk-low d2, 180 +directory-unwritable h2',
])('independent problems are sent at once (%#)', async (story) => {
  await webhook('slack');
  expect(await play(story)).toEqual(story.split(', '));
});

test('a crash loop is sent, although its first crash was', async () => {
  await webhook('slack');
  expect(await play('15 +node-down d1, 40 -node-down d1, 50 +node-restarted d1')).toHaveLength(2);
  const loop = { subject: 'd1', message: { en: 'twice', zh: '' }, seen: '10:00\n10:01', isWorse: true };
  await storeEvents(clusterId, [{ type: 'change', kind: 'node-restarted', ...loop }], second(110));
  expect(await play('110')).toEqual(['110 +twice']);
});

test('a cause that the channel does not receive hides nothing', async () => {
  await webhook('slack', 'ops', { rules: ['node-down'] });
  expect(await play(POWER_CUT)).toEqual(['615 +node-down d1', '730 -node-down d1']);
});

test('e-mail gets two messages where a JSON webhook gets every alert', async () => {
  const smtp = await smtpFake();
  onTestFinished(() => smtp.close());
  const server = { host: '127.0.0.1', port: smtp.port, tls: 'none', user: '' } as const;
  await createChannel(
    { ...common, ...server, kind: 'email', name: 'mail', from: 'a@b.example', to: ['c@b.example'] },
    anna,
  );
  await webhook('json');
  expect(await play(POWER_CUT)).toEqual(POWER_CUT.split(', '));
  expect(smtp.mails).toHaveLength(2);
});

test('channels that share a robot share its limit, and take turns', async () => {
  await webhook('slack', 'a', { rules: ['node-down'] });
  await webhook('slack', 'b', { rules: ['memory-high'] });
  expect(await play('0 +node-down d1, 1 +memory-high d3, 3 +node-down d2, 5, 10')).toEqual([
    '0 +node-down d1',
    '5 +memory-high d3',
    '10 +node-down d2',
  ]);
});

test('reports that are due together share messages, each whole and with its link', async () => {
  const id = await webhook('wecom');
  const message = { en: 'x'.repeat(600), zh: '' };
  await db().reportSchedule.create({ data: { clusterId, settings: {}, dueAt: second(-1) } });
  for (const path of ['/r1', '/r2', '/r3'])
    await queueReport(db(), id, { event: 'health.report', title: { en: 'Report', zh: '' }, message, path });
  await deliverDue(second(100));
  expect(sink.posted).toEqual([]);
  await db().reportSchedule.deleteMany();
  for (const at of [110, 120]) await deliverDue(second(at));
  expect(sink.posted.map(({ body }) => body.match(/x{600}(\\n)+http[^\\]+\/r\d/g)?.length)).toEqual([2, 1]);
});
