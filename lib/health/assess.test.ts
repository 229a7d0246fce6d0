import { describe, expect, test } from 'vitest';
import { standardRule } from '@/lib/alerts/kinds';
import { alertKinds } from '@/lib/alerts/types';
import { finding } from '@/lib/core/make-finding';
import { newCluster, newNode } from '@/lib/monitoring/streams/state';
import { node, now, scene, status } from '@/lib/testing/alerts/observations';
import { assess } from './assess';
import { allSources } from './sources/all';

const DAY = 86_400_000;
const iso = new Date(now).toISOString();
const text = (en) => ({ en, zh: en });

function sound() {
  const read = { ...newNode('d1'), jobs: { value: true, at: now, expiresAt: now + 1000 } };
  const database = {
    path: 'dfs://a',
    exists: true,
    policies: ['p'],
    uncovered: [],
    verdict: 'tested',
    backupDueAt: now + DAY,
  };
  const nodes = [node('d1'), node('d2'), node('c1', { role: 'controller' })];
  const live = status(nodes, {
    source: 'leader',
    leader: { alias: 'c1' },
    licenceExpires: '2040-01-01',
    quorum: { alive: 3, total: 3 },
  });
  return {
    clusterId: 'c',
    scene: scene(
      live,
      {},
      {
        drift: [],
        probes: {
          tables: { at: now, everyMs: 60_000, problems: [], gaps: [] },
          readiness: { at: now, everyMs: 60_000, problems: [], gaps: [] },
        },
        failedJobs: [],
        backups: { on: true, everyHours: 24, setAt: now, lastGoodAt: now },
        streams: newCluster('c', [read]),
        replicas: { checkedAt: now, offline: [], counts: {}, recovering: 0, problems: [] },
        protection: {
          inUse: true,
          checkedAt: now,
          points: [],
          copies: [],
          databases: [database],
          policies: [{ policy: { name: 'p', enabled: true } }],
        },
      },
    ),
    rules: alertKinds.map(standardRule),
    alerts: [],
    hosts: ['h1', 'h2', 'h3'].map((id) => ({ id, address: id, findings: [], at: now, clockAt: now })),
    hasReplicas: true,
    findings: [],
    drift: { checkedAt: iso, items: [], problems: [] },
    logScan: { at: now, unread: [] },
    boot: { at: now, findings: [], unread: [] },
    compatibility: { checkedAt: iso, nodes: [{ role: 'datanode', version: '3.00.2' }], functions: [] },
    inspection: [{ id: 'x', title: text('X'), checkedAt: iso, findings: [], page: '' }],
    coverage: { channels: [{ id: 'ops', failing: false }], unsent: [] },
  };
}

function healthWith(change, risks = []) {
  const facts = sound();
  change(facts);
  return assess('c', allSources(facts), risks, now);
}
const keys = ({ entries }) => entries.map(({ key }) => key);
const set = (path, value) => (facts) => {
  const names = path.split('.');
  names.slice(0, -1).reduce((part, name) => part[name], facts)[names.at(-1)] = value;
};
const all =
  (...changes) =>
  (facts) =>
    changes.map((change) => change(facts));
const down = (at) => set(`scene.status.nodes.${at}.health`, 'stopped');

test('a sound cluster has no entry', () => {
  expect(healthWith(all())).toMatchObject({ verdict: 'healthy', entries: [] });
});

test.each([
  ['node-down', down(0)],
  ['node-stopped', all(down(0), set('scene.stopped', new Set(['d1'])))],
  ['quorum-lost', all(down(2), set('scene.status.quorum.alive', 1))],
])('%s does not advise a start that Deck would refuse', (key, change) => {
  const blocker = finding.error('UPGRADE-UNFINISHED', { ...text('Unfinished.'), remedy: text('Roll back.') });
  const { entries } = healthWith(all(change, set('startBlocker', blocker)));
  expect(entries.find((entry) => entry.key === key).evidence[0].remedy.en).toBe('Unfinished. Roll back.');
});

test('hosts that changed outside Deck are a problem, and come first in the remedy for a missing node', () => {
  const health = healthWith(all(down(0), set('unknownHosts', ['spare'])));
  const entries = health.entries.filter(({ level }) => level !== 'unknown');
  expect(keys({ entries })).toEqual(['node-down', 'hosts-changed']);
  for (const { evidence } of entries) expect(evidence[0].remedy.targets).toContain('operation rescan');
});

test('the files are not judged against an outdated list of hosts', () => {
  const found = set('findings', [finding.error('V-AGT-06', text('Add the agent.'))]);
  expect(keys(healthWith(found))).toContain('V-AGT-06');
  expect(keys(healthWith(all(found, set('unknownHosts', ['spare']))))).not.toContain('V-AGT-06');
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
      set('scene.status.quorum.alive', 2),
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
