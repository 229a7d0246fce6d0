import { describe, expect, test } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { all, DAY, down, healthWith, keys, set, text } from '@/lib/testing/alerts/health';
import { now } from '@/lib/testing/alerts/observations';

test('a sound cluster has no entry', () => {
  expect(healthWith(all())).toMatchObject({ verdict: 'healthy', entries: [] });
});

test.each([
  ['node-down', down(0)],
  ['node-stopped', all(down(0), set('scene.stopped', new Set(['d1'])))],
  ['quorum-lost', all(down(2), down(3))],
])('%s does not advise a start that Deck would refuse', (key, change) => {
  const run = { id: 'r', kind: 'upgrade', status: 'failed', resumable: true, needsHosts: [] };
  const upgrade = { kind: 'upgrade', title: text('Upgrade'), run, holds: ['d1', 'c1', 'c2'], exits: {} };
  const { entries } = healthWith(all(change, set('state.unfinished', [upgrade])));
  expect(entries.find((entry) => entry.key === key).evidence[0].remedy.en).toMatch(/^Next step.*: Resume/);
});

test('hosts that changed outside Deck are a problem, and come first in the remedy for a missing node', () => {
  const health = healthWith(all(down(0), set('state.unlistedHosts', ['spare'])));
  const entries = health.entries.filter(({ level }) => level !== 'unknown');
  expect(keys({ entries })).toEqual(['node-down', 'hosts-changed']);
  for (const { evidence } of entries) expect(evidence[0].remedy.en).toMatch(/scan/i);
});

test('the files are not judged against an outdated list of hosts', () => {
  const found = set('findings', [finding.error('V-AGT-06', text('Add the agent.'))]);
  expect(keys(healthWith(found))).toContain('V-AGT-06');
  expect(keys(healthWith(all(found, set('state.unlistedHosts', ['spare']))))).not.toContain('V-AGT-06');
});

test('a pin is mentioned once it is older than 90 days', () => {
  const pinnedFor = (days: number) => {
    const point = {
      id: 'p',
      pinned: true,
      takenAt: new Date(0),
      databases: [],
      pinNote: { at: now - days * DAY },
    };
    return keys(healthWith(set('scene.facts.protection.points', [point])));
  };
  expect([pinnedFor(89), pinnedFor(91)]).toEqual([[], ['old-pins']]);
});

test('a worse verdict does not hide unreachable backups', () => {
  const state = { verdict: 'cannot-run', unreachable: true, offsite: 'unreachable' };
  const { entries } = healthWith(({ scene }) => Object.assign(scene.facts.protection.databases[0], state));
  expect(entries).toMatchObject([
    { key: 'backup-unreachable', level: 'warning', subjects: ['dfs://a', 'off-site dfs://a'] },
  ]);
});

test.each([
  ['nodes', 'scene.status.at', now - 120_000],
  ['nodes', 'scene.status.source', 'probes'],
  ['nodes', 'scene.status.nodes.0.health', 'starting'],
  ['licence', 'scene.status.licenceExpires', undefined],
  ['hosts', 'hosts.1.at', now - DAY],
  ['hosts', 'hosts.1.at', undefined],
  ['hosts', 'hosts.1.error', text('No route')],
  ['hosts', 'hosts.1.clockAt', undefined],
  ['configuration', 'drift.checkedAt', undefined],
  ['configuration', 'drift.problems', [text('No leader')]],
  ['backups', 'scene.facts.protection.checkedAt', now - DAY],
  ['replicas', 'scene.facts.replicas.failure', text('No leader')],
  ['replicas', 'scene.facts.replicas.offline', ['d1']],
  ['streams', 'scene.facts.failedJobs', undefined],
  ['logs', 'logScan.unread', [{ subject: 'd1', why: text('Timed out') }]],
  ['services', 'boot', undefined],
  ['compatibility', 'compatibility', undefined],
  ['inspection', 'inspection', undefined],
  ['inspection', 'inspection.0.notChecked', text('Timed out')],
])('%s is not shown as good if %s is %j', (area, path, value) => {
  const health = healthWith(set(path, value));
  expect([health.verdict, ...keys(health)]).toEqual(['unknown', `not-checked:${area}`]);
  expect(health.areas.filter(({ checked }) => !checked)).toMatchObject([{ area }]);
});

test.each([
  ['node-stopped', all(down(0), set('scene.stopped', new Set(['d1'])))],
  ['node-down', set('scene.status.nodes.0.health', 'unreachable')],
  ['node-down', all(down(0), set('rules.0.enabled', false))],
  ['no-backup-policy', set('scene.facts.protection.policies.0.policy.enabled', false)],
  ['not-backed-up', set('scene.facts.protection.databases.0.verdict', 'not-backed-up')],
  ['backup-unscheduled', set('scene.facts.protection.databases.0.backupDueAt', undefined)],
  ['backup-selection', set('scene.facts.protection.policies.0.missing', ['dfs://trdes'])],
  ['backup-blocked', set('scene.facts.protection.policies.0.obstacle', text('Its node is gone'))],
  ['no-channel', set('coverage.channels', [])],
  ['unencrypted-login', set('unsafeLogins', [{ address: 'h1', way: 'plain' }])],
  ['metadata-not-copied', set('loneMetadata', { alias: 'c1', host: 'h1', days: 7 })],
  ['alerts-unsent', set('coverage.unsent', ['node-down'])],
  ['channel-failing', set('coverage.channels.0.failing', true)],
  ['upgrade-open', set('upgrade', { toVersion: '3.00.3', state: 'verify-needed' })],
])('%s is listed although it raises no alert for the cluster', (key, change) => {
  const health = healthWith(change);
  expect(keys(health)).toEqual([key]);
  expect(health.verdict).toMatch(/critical|warning/);
});

test('what a deployment found on a shared host is not this cluster’s problem', () => {
  const planned = ['H-FST-01', 'H-DSK-02', 'H-EXE-01', 'H-CNT-05'].map((rule) =>
    finding.warning(rule, text('/opt/solo')),
  );
  expect(keys(healthWith(set('hosts.0.findings', planned)))).toEqual([]);
});

test('one problem is one entry, whichever hosts and checks report it, and the worst comes first', () => {
  const limit = [finding.warning('H-LIM-01', text('Too few processes'))];
  const health = healthWith(
    all(
      set('hosts.0.findings', limit),
      set('hosts.2.findings', limit),
      set('findings', [
        finding.warning('V-RES-12', text('Too few files')),
        finding.warning('V-LIC-02', text('Expires soon')),
      ]),
      set('scene.status.licenceExpires', '2030-01-20'),
      down(2),
    ),
  );
  expect(health.entries.map(({ key, subjects, fix }) => [key, subjects, fix.href])).toEqual([
    ['node-down', ['c1', 'quorum-at-risk'], '/clusters/c'],
    ['H-LIM-01', ['h1', 'h3'], '/hosts/h1'],
    ['licence-expiring', [''], '/clusters/c/licence'],
  ]);
});

test('an open alert stands, with its age, until Deck sees that it is over', () => {
  const alert = {
    rule: 'replica-damaged',
    subject: '',
    severity: 'critical',
    message: text('Bad'),
    seen: '',
    raisedAt: new Date(now - DAY),
  };
  const unread = healthWith(all(set('alerts', [alert]), set('scene.facts.replicas.offline', ['d1'])));
  expect(unread.entries[0]).toMatchObject({
    key: 'replica-damaged',
    level: 'critical',
    evidence: [{ at: now - DAY }],
  });
  expect(keys(healthWith(set('alerts', [alert])))).toEqual([]);
});

test('a node that a run has just started is no longer listed as down', () => {
  const alert = {
    rule: 'node-down',
    subject: 'd1',
    severity: 'critical',
    message: text('Down'),
    raisedAt: new Date(now),
  };
  expect(keys(healthWith(all(set('alerts', [alert]), set('scene.busy', new Set(['d1'])))))).not.toContain(
    'node-down',
  );
});

describe('an accepted risk', () => {
  const risk = {
    key: 'node-down',
    level: 'critical',
    subjects: ['d1'],
    reason: 'Repair',
    by: 'admin',
    endsAt: now + 1,
  };

  test('stays listed, but leaves the verdict', () => {
    expect(healthWith(down(0), [risk])).toMatchObject({
      verdict: 'healthy',
      entries: [{ accepted: { reason: 'Repair' } }],
    });
  });

  test('counts again when it ends, spreads or becomes more severe', () => {
    expect(healthWith(down(0), [{ ...risk, endsAt: now }]).verdict).toBe('critical');
    expect(healthWith(all(down(0), down(1)), [risk]).verdict).toBe('critical');
    expect(healthWith(down(0), [{ ...risk, level: 'warning' }]).verdict).toBe('critical');
    const drift = { ...risk, key: 'config-drift', subjects: ['a'] };
    expect(healthWith(set('scene.facts.drift', ['a']), [drift]).verdict).toBe('healthy');
    expect(healthWith(set('scene.facts.drift', ['b']), [drift]).verdict).toBe('warning');
  });

  test('never turns a missing check green', () => {
    const missing = { ...risk, key: 'not-checked:services', subjects: [''] };
    expect(healthWith(set('boot', undefined), [missing]).verdict).toBe('unknown');
  });
});
