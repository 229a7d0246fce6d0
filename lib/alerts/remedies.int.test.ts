// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors';
import { statusOf } from '@/lib/monitoring/status/status';
import { db } from '@/lib/platform/db/client';
import { registerGuard } from '@/lib/runs/guards';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { node, status } from '@/lib/testing/alerts/observations';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { createChannel } from './channels';
import { deliverDue } from './deliver';
import { kinds } from './kinds';
import { openAlerts } from './queries';
import { storeEvents } from './store';

vi.mock('@/lib/monitoring/status/status', { spy: true });

const text = (en) => ({ en, zh: en });
let clusterId: string;
let sink: HttpSink;

withDatabase();
beforeEach(async () => {
  clusterId = await newCluster();
  const spec = { nodes: [{ alias: 'd1', host: 'old' }] };
  await db().cluster.update({ where: { id: clusterId }, data: { spec } });
  sink = await httpSink();
  const channel = { name: 'ops', enabled: true, severity: 'warning', language: 'en', preset: 'json' };
  await createChannel({ ...channel, kind: 'webhook', url: sink.url }, { userName: 'anna' });
});
afterEach(async () => {
  vi.mocked(statusOf).mockReset();
  await sink.close();
  await db().alertChannel.deleteMany();
  await db().alert.deleteMany();
});

/** Raises an alert, and returns the remedy on which the message and the page agree. */
async function remedyOf(kind): Promise<string> {
  const event = {
    type: 'raise',
    kind,
    subject: 'd1',
    severity: 'critical',
    seen: '',
    message: text('Down.'),
  };
  await storeEvents(clusterId, [event], new Date());
  await deliverDue(new Date(Date.now() + 60_000));
  const body = JSON.parse(sink.posted.at(-1).body);
  const [{ remedy }] = body.alerts;
  const row = (await openAlerts(clusterId)).alerts.find(({ rule }) => rule === kind);
  expect((row.remedy ?? kinds[kind].remedy).en).toBe(remedy);
  expect(body.text).toContain(remedy);
  return remedy;
}

test.each(['node-down', 'no-leader', 'quorum-lost', 'quorum-at-risk'])(
  '%s does not advise a start that Deck would refuse',
  async (kind) => {
    const blocked = clusterId;
    registerGuard({
      name: 'test',
      async beforeCreate(id) {
        if (id === blocked)
          throw new AppError('UPGRADE-UNFINISHED', { ...text('Unfinished.'), remedy: text('Roll back.') });
      },
    });
    expect(await remedyOf(kind)).toBe('Unfinished. Roll back.');
    expect(await remedyOf('disk-low')).toBe(kinds['disk-low'].remedy.en);
  },
);

test.each(['host-unreachable', 'node-down'])(
  '%s asks for a scan first if the hosts have changed',
  async (kind) => {
    vi.mocked(statusOf).mockReturnValue(status([node('d4', { host: 'spare' })]));
    expect(await remedyOf(kind)).toMatch(/spare.*Scan again/);
  },
);

test.each([
  ['a new node on a known host', node('d4', { host: 'old' }), 'succeeded'],
  [
    'a removed node that the leader still lists',
    node('d4', { host: 'gone', health: 'stopped' }),
    'succeeded',
  ],
  ['a host that a run is adding', node('d4', { host: 'spare' }), 'running'],
])('%s needs no scan', async (_, other, state) => {
  await db().run.create({ data: { clusterId, kind: 'setup', status: state, plan: {}, requestedBy: 'anna' } });
  vi.mocked(statusOf).mockReturnValue(status([other]));
  expect(await remedyOf('node-down')).toBe(kinds['node-down'].remedy.en);
});
