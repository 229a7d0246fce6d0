import { expect, test } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { all, down, healthWith, set, text } from '@/lib/testing/alerts/health';
import { now } from '@/lib/testing/alerts/observations';

const line = { alias: 'd1', pattern: 'x', name: text('X'), severity: 'critical', line: 'x', at: now };
const core = all(
  set('inspection.0.id', 'core-files'),
  set('inspection.0.findings', [finding.warning('INSPECT-CORE-FILE', text('Crashed'))]),
);
const stopped = (...aliases: string[]) => set('scene.stopped', new Set(aliases));

test.each([
  ['set-up advice', 2, all(set('coverage.channels', []), set('scene.facts.protection.policies', []))],
  ['an upgrade that is not finalized', 1, set('upgrade', { toVersion: '3.00.3', state: 'verify-needed' })],
  ['a table that is in no backup', 1, set('scene.facts.protection.databases.0.verdict', 'not-backed-up')],
  ['a restart', 0, set('scene.facts.starts', [{ alias: 'd1', restarts: [now] }])],
  ['a log line', 0, set('scene.facts.logHits', [line])],
  ['a core file', 0, core],
  ['a failed job', 0, set('scene.facts.failedJobs', [{ node: 'd1', id: 'j', text: '', error: '', at: now }])],
  ['a failed run', 0, set('scene.facts.lastRun', { title: text('Upgrade'), status: 'failed', at: now })],
  ['an area that is not checked', 0, set('boot', undefined)],
])('%s counts in the verdict, but is not broken now', (_, risks, change) => {
  const health = healthWith(change);
  expect(health).toMatchObject({ current: 'healthy', risks });
  expect(health.verdict).not.toBe('healthy');
});

test.each([
  ['lost redundancy', 'warning', down(2)],
  ['an outage', 'critical', all(down(2), down(3))],
  [
    'a cluster that was stopped',
    'warning',
    all(...[0, 1, 2, 3, 4].map(down), stopped('d1', 'd2', 'c1', 'c2', 'c3')),
  ],
  [
    'work that did not come back',
    'critical',
    set('scene.facts.missingWork', [{ alias: 'd1', items: [], expected: [], scriptError: 'x' }]),
  ],
  ['a stale status', 'unknown', set('scene.status.at', now - 120_000)],
])('%s is %s now', (_, current, change) => {
  expect(healthWith(change)).toMatchObject({ current, risks: 0 });
});

test('accepting hides a missing node, but never an outage', () => {
  const accepted = (change: ReturnType<typeof all>) =>
    healthWith(
      change,
      healthWith(change).entries.map((each) => ({ ...each, reason: '', by: '', endsAt: now + 1 })),
    );
  expect(accepted(down(2)).current).toBe('healthy');
  expect(accepted(all(down(2), down(3))).current).toBe('critical');
});

test.each([
  [60, 58, 'node-down'],
  [60, 1, undefined],
  [1, 60, undefined],
])('an outage of %i minutes and a backlog of %i share the incident %s', (outage, backlog, incident) => {
  const raisedAt = new Date(now - backlog * 60_000);
  const alert = {
    rule: 'stream-backlog',
    subject: 'd2',
    severity: 'warning',
    message: text('Late'),
    seen: '',
    raisedAt,
  };
  const { entries } = healthWith(
    all(down(0), set('scene.status.nodes.0.since', now - outage * 60_000), set('alerts', [alert])),
  );
  expect(entries.find(({ key }) => key === 'stream-backlog').incident).toBe(incident);
});

test('a check that cannot tell keeps the badge from green, and hides no fault', () => {
  const failed = set('readerTest', {
    at: new Date(now).toISOString(),
    results: [{ reader: 'states', state: 'failed' }],
  });
  expect(healthWith(failed).current).toBe('unknown');
  expect(healthWith(all(failed, down(2))).current).toBe('warning');
});
