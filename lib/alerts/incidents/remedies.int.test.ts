// @needs hosts=0

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { obstaclesTo } from '@/lib/change-control/obstacles';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { node, stateOf, status } from '@/lib/testing/alerts/observations';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { createChannel } from '../channels/channels';
import { checks } from '../checks/list';
import { deliverDue } from '../delivery/deliver';
import { endedRuns } from '../observe/ended-runs';
import { openIncidents } from './queries';
import { storeEvents } from './store';

vi.mock('@/lib/monitoring/last-known/observed', { spy: true });

const text = (en) => ({ en, zh: en });
let clusterId: string;
let sink: HttpSink;

withDatabase();
beforeEach(async () => {
  clusterId = await newCluster();
  sink = await httpSink();
  const channel = { name: 'ops', enabled: true, severity: 'warning', language: 'en', preset: 'json' };
  await createChannel({ ...channel, kind: 'webhook', url: sink.url }, { userName: 'anna' });
});
afterEach(async () => {
  vi.mocked(observedState).mockReset();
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
  const { incidents } = await openIncidents(clusterId);
  expect(incidents.find(({ alerts }) => alerts[0].rule === kind).remedy.en).toBe(remedy);
  expect(body.text).toContain(remedy);
  return remedy;
}

function given(more): void {
  const nodes = [node('c1', { role: 'controller' }), node('d1', { health: 'stopped' })];
  vi.mocked(observedState).mockResolvedValue({ ...stateOf(status(nodes)), clusterId, ...more });
}

test.each(['node-down', 'no-leader', 'quorum-lost', 'quorum-at-risk'])(
  '%s does not advise a start that Deck would refuse',
  async (kind) => {
    const run = { id: 'r', kind: 'upgrade', status: 'failed', resumable: true, needsHosts: [] };
    given({ unfinished: [{ kind: 'upgrade', title: text('Upgrade'), run, holds: ['d1'], exits: {} }] });
    expect(await remedyOf(kind)).toMatch(/^Next step.*: Resume/);
    expect(await remedyOf('disk-low')).toBe(checks['disk-low'].remedy.en);
  },
);

test.each(['host-unreachable', 'node-down'])(
  '%s asks for a scan first if the hosts have changed',
  async (kind) => {
    given({ unlistedHosts: ['spare'] });
    expect(await remedyOf(kind)).toMatch(/spare.*scan/i);
  },
);

test('an alert is sent even if the state cannot be read', async () => {
  vi.mocked(observedState).mockRejectedValue(new Error('damaged'));
  expect(await remedyOf('node-down')).toBe(checks['node-down'].remedy.en);
});

test('advice names the freeze, the approval and the role that stand in its way', async () => {
  const against = async (operation, role) =>
    (await obstaclesTo({ kind: 'operation', operation, input: {} }, clusterId, role)).map(({ kind }) => kind);
  expect(await against('setup', 'operator')).toEqual([]);
  expect(await against('rescan', 'operator')).toEqual(['role']);
  const windows = [{ days: [1, 2, 3, 4, 5, 6, 7], from: '00:00', to: '00:00' }];
  const rules = { approval: true, lockDirect: true, timeZone: 'UTC', windows, exceptions: [] };
  await db().changePolicy.create({ data: { clusterId, rules } });
  expect(await against('setup', 'viewer')).toEqual(['role', 'freeze', 'approval']);
  expect(await against('upgrade-end', 'operator')).toEqual(['approval']);
  expect(await against('start', 'operator')).toEqual([]);
});

test.each([
  ['backup', 'configure', 'scheduled-backup'],
  ['restart', 'verify-backup', 'start'],
])('a failed %s is not resolved by %s, but by %s', async (failed, unrelated, related) => {
  registerOperations();
  let at = Date.now() - 10_000;
  const ran = async (kind, status = 'succeeded') => {
    await db().run.create({
      data: { clusterId, kind, status, plan: {}, requestedBy: 'anna', createdAt: new Date(at++) },
    });
    return (await endedRuns(clusterId, Date.now())).earlierFailure?.status;
  };
  await ran(failed, 'failed');
  await remedyOf('run-failed');
  expect(await ran(unrelated)).toBe('failed');
  expect(await ran(related)).toBeUndefined();
});

test.each([
  ['start', 'failed', 2000, 'failed'],
  ['start', 'paused', 500, 'paused'],
  ['maintenance-enter', 'paused', 500, 'paused'],
  ['start', 'failed', 500, 'succeeded'],
])('after a %s, a run that was %s at %i ms counts as %s', async (kind, status, end, counted) => {
  await db().run.deleteMany();
  const at = (ms) => new Date(Date.now() - 10_000 + ms);
  const run = { clusterId, plan: {}, requestedBy: 'anna' };
  const error = { code: 'RUN-NOT-RESUMED', text: { en: 'Why.', zh: '原因。' } };
  await db().run.create({
    data: { ...run, kind: 'upgrade', status, error, createdAt: at(0), endedAt: at(end) },
  });
  await db().run.create({
    data: {
      ...run,
      kind,
      lane: 'urgent',
      status: 'succeeded',
      createdAt: at(1000),
      endedAt: at(1500),
    },
  });
  expect((await endedRuns(clusterId, Date.now())).lastRun.status).toBe(counted);
});
