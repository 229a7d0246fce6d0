// @needs hosts=0
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { observedState } from '@/lib/monitoring/last-known/observed';
import type { NodeHealth, NodeStatus } from '@/lib/monitoring/status/types';
import type { Routing } from '@/lib/platform/announcements/routing';
import { db } from '@/lib/platform/db/client';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { node } from '@/lib/testing/alerts/observations';
import { smtpFake } from '@/lib/testing/alerts/smtp-fake';
import { ONE_DOWN, POWER_CUT, STORIES } from '@/lib/testing/alerts/stories';
import { addWebhook, eventOf, inShort, stateAt } from '@/lib/testing/alerts/story';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import type { Preset } from '../channels/channel-schemas';
import { createChannel } from '../channels/channels';
import type { AlertKind } from '../checks/list';
import { acknowledgeAlert, acknowledgeIncident } from '../incidents/acknowledge';
import { incidentHistory, openAlertCounts, openIncidents } from '../incidents/queries';
import { type Sample, withSample } from '../incidents/samples';
import { storeEvents } from '../incidents/store';
import { createSilence } from '../rules/silences';
import { deliverDue } from './deliver';
import { queueFollowUps } from './follow-ups';

vi.mock('@/lib/monitoring/last-known/observed', { spy: true });

const anna = { userName: 'anna' };
const common = { enabled: true, severity: 'info', language: 'en' } as const;
let nodes: NodeStatus[];
let samples: Sample[];
let bodies: string[];
let clusterId: string;
let sink: HttpSink;
let start: number;
const second = (count: number) => new Date(start + count * 1000);

withDatabase();
beforeEach(async () => {
  start = Date.now();
  samples = [];
  bodies = [];
  nodes = [1, 2, 3].flatMap((n) =>
    (['controller', 'agent', 'datanode'] as const).map((role) =>
      node(`${role[0]}${n}`, { role, host: `h${n}`, since: 0 }),
    ),
  );
  clusterId = await newCluster();
  await db().cluster.updateMany({ data: { deployedAt: new Date() } });
  sink = await httpSink();
  sink.answer = (response) => void response.end('{"errcode":0}');
});
afterEach(async () => {
  await sink.close();
  await db().alertChannel.deleteMany();
  await db().cluster.deleteMany();
});

const webhook = (preset: Preset, name = 'ops', routing: Partial<Routing> = {}) =>
  addWebhook(`${sink.url}?${clusterId}`, preset, name, routing);

/** Plays steps such as "0 =stopped d1 h2", "30 +node-down d1" or only a second, and returns the messages in that form. */
async function play(story: string): Promise<string[]> {
  const sent: string[] = [];
  for (const step of story.split(', ')) {
    const [, count, sign, what, subject = ''] = /^(\d+) ?([-+=])?(\S+)? ?(.*)/.exec(step) ?? [];
    const at = second(Number(count));
    if (sign === '=')
      nodes = nodes.map((each) =>
        subject.includes(each.alias) || subject.includes(each.host)
          ? { ...each, health: what as NodeHealth, since: +at }
          : each,
      );
    const state = stateAt(clusterId, nodes, +at);
    vi.mocked(observedState).mockResolvedValue(state);
    // A story without a change of state tests the checks' declared causes alone.
    if (sign === '=' || samples.length > 0) samples = withSample(samples, state, +at);
    const events = sign && sign !== '=' ? [eventOf(sign, what as AlertKind, subject)] : [];
    await storeEvents(clusterId, events, at, { nodes, samples });
    await queueFollowUps(at);
    await deliverDue(second(Number(count) + 2));
    for (const { body } of sink.posted.splice(0)) {
      bodies.push(body);
      const headlines = String(JSON.parse(body).text).match(/^\[.*/gm) ?? [];
      sent.push([count, ...headlines.map(inShort).sort()].join(' '));
    }
  }
  return sent;
}

test.each(STORIES)('%s', async (_, story, messages) => {
  await webhook('slack', 'ops', { repeatMinutes: 30 });
  expect(await play(`${story}, ${Number.parseInt(story.split(', ').at(-1) ?? '', 10) + 600}`)).toEqual(
    messages,
  );
});

test('an outage is told with its effect, then its step, then the time that Deck saw it last', async () => {
  await webhook('slack', 'ops', { mentions: ['U1234567'] });
  await play('0 =unresponsive d1 d2, 10, 15 +node-down d1, 20 +node-down d2, 25 +service-down, 30, 35');
  expect(await openAlertCounts()).toMatchObject({ open: 3, incidents: { [clusterId]: 1 } });
  await play(
    '1000, 1010, 1011 =stopped d1 d2, 1015 =running d1 d2, 1030 -node-down d1, 1030 -node-down d2, 1030 -service-down, 1075',
  );
  expect(bodies.map((body) => JSON.parse(body).text)).toEqual([
    expect.stringMatching(
      /^DolphinDB Deck\s+\[critical\] OUTAGE: .*writes fail.*not responding.*: Wait.*<@U1234567>/s,
    ),
    expect.stringMatching(/\[critical\] OUTAGE: .*: Restart/s),
    expect.stringMatching(
      /\[resolved\] Reads and writes work.*was: d1 and d2 are not responding.*Writes: affected for 46.0 s/s,
    ),
  ]);
  const [incident] = (await incidentHistory({})).rows;
  expect(incident).toMatchObject({ openedAt: second(0).toISOString(), effect: { kind: 'outage' } });
  expect(incident?.timeline.map(({ text }) => text.en).join('\n')).toMatch(
    /not responding\nOUTAGE.*Alert: .*Reads and writes work.\nResolved$/s,
  );
});

test.each([
  ['a1', '[warning] Reads and writes work', false],
  ['d1', '[critical] Redundancy lost: Reads and writes work', true],
])('the loss of %s opens with %s', async (alias, opening, mentions) => {
  await webhook('slack', 'ops', { mentions: ['U1234567'] });
  await webhook('json', 'program');
  await play(`0 =stopped ${alias}, 15 +node-down ${alias}`);
  const all = bodies.map((body) => JSON.parse(body));
  const { text } = all.find(({ alerts }) => !alerts);
  expect(text).toContain(opening);
  expect(text.includes('<@U1234567>')).toBe(mentions);
  expect(all.flatMap(({ alerts = [] }) => alerts)).toMatchObject([
    { severity: 'critical', incidentId: expect.any(String), effect: { reads: 'yes', writes: 'yes' } },
  ]);
});

test.each([
  ['a worse effect', '1000 =stopped d2, 1010'],
  ['another node', '1000 =stopped a3, 1015 +node-down a3'],
])('one acknowledgement stops the repeats, until %s clears it', async (_, story) => {
  await webhook('slack', 'ops', { repeatMinutes: 5 });
  const incident = async () => (await openIncidents()).incidents[0];
  expect(await play('0 =stopped c1 d1, 15 +node-down d1, 20 +node-down c1, 60 +quorum-at-risk')).toHaveLength(
    1,
  );
  await acknowledgeAlert((await incident()).alerts[2].id, anna);
  expect(await play('320, 330')).toHaveLength(1);
  await acknowledgeIncident((await incident()).id, anna);
  expect(await play('900')).toEqual([]);
  expect((await incident()).acknowledgedBy).toBe('anna');
  expect(await play(story)).toHaveLength(1);
  expect((await incident()).acknowledgedBy).toBeUndefined();
  expect(await play('1400')).toHaveLength(1);
});

test('a relapse clears the acknowledgement, and gets its own next step', async () => {
  await webhook('slack');
  await play('0 =stopped d1 d2, 15 +node-down d1');
  await acknowledgeIncident((await openIncidents()).incidents[0].id, anna);
  await play('20 =running d1 d2, 35 -node-down d1, 50 =unresponsive d1 d2, 65 +node-down d1, 85, 90');
  expect((await openIncidents()).incidents).toMatchObject([{ acknowledgedBy: undefined }]);
  expect(bodies.map((body) => /OUTAGE.*cluster: (\w+)/s.exec(body)?.[1])).toEqual([
    'Start',
    'Wait',
    'Restart',
  ]);
});

test('good news mentions nobody, and the end of another problem is no all-clear', async () => {
  await webhook('slack', 'ops', { mentions: ['U1234567'] });
  await play(
    '0 +memory-high d3, 10 =stopped d1 d2, 25 +node-down d1, 40 -memory-high d3, 50 =running d2, 100',
  );
  expect(bodies[2]).toContain('[resolved] Another problem remains: ');
  expect(bodies[3]).toContain('Redundancy lost');
  expect(bodies.map((body) => body.includes('<@U1234567>'))).toEqual([false, true, false, false]);
});

test('an all-clear names the node that is still stopped', async () => {
  await webhook('slack');
  await play('0 +memory-high d3, 10 =stopped d1, 12 -memory-high d3');
  expect(bodies.at(-1)).toMatch(/\[resolved\].*Still not running: d1.*Start d1/s);
});

test('a message about an open outage is retried every minute, and is never given up', async () => {
  await webhook('slack');
  sink.answer = (response) => void response.writeHead(503).end();
  const minutes = [1, 2, 3, 4, 5, 6].map((count) => 15 + 60 * count);
  const sent = await play(`0 =stopped d1 d2, 15 +node-down d1, ${minutes.join(', ')}`);
  expect(sent.map((each) => Number.parseInt(each, 10))).toEqual([15, ...minutes]);
});

test('a silence of node-down covers its updates and crash loops, but not an outage', async () => {
  await webhook('slack');
  await play(ONE_DOWN);
  await createSilence(
    { clusterId, rule: 'node-down', reason: 'work', endsAt: second(9000).toISOString() },
    anna,
  );
  expect(
    await play('50 +node-crashing d1, 100 =stopped d2, 110, 115 +node-down d2, 120 +service-down'),
  ).toEqual(['120 +service-down OUTAGE']);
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
  await storeEvents(clusterId, [{ type: 'change', kind: 'node-restarted', ...loop }], second(110), {
    nodes,
    samples,
  });
  expect(await play('110')).toEqual(['110 +node-restarted d1']);
  expect(bodies.at(-1)).toContain('twice');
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
