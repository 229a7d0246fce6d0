// @needs hosts=0 prometheus
// @outside-core It needs Prometheus.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { GET } from '@/app/metrics/route';
import { metricNames } from '@/lib/core/dolphindb/perf-columns';
import { dataPath } from '@/lib/core/env';
import { type Job, jobStates, startJob } from '@/lib/core/scheduler/scheduler';
import { loadExpectations } from '@/lib/monitoring/last-known/planned-stops';
import { statusHub } from '@/lib/monitoring/status/hub';
import { newNode } from '@/lib/monitoring/streams/state';
import { allStreams } from '@/lib/monitoring/streams/store';
import { db } from '@/lib/platform/db/client';
import { writeSetting } from '@/lib/platform/db/write-setting';
import { createMetricsToken } from '@/lib/platform/settings/metrics-token';
import { newPoint } from '@/lib/testing/restore-point-files';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { readListings, streamingCluster, subWorker } from '@/lib/testing/streams';
import { policyInput } from '@/lib/testing/table-backups';

const RULES = `${process.cwd()}/docs/prometheus/deck-rules.yml`;
const rules: { alert: string; expr: string }[] = parse(readFileSync(RULES, 'utf8')).groups[0].rules;
const dashboard = readFileSync('docs/prometheus/deck-dashboard.json', 'utf8');
const queries: string[] = JSON.parse(dashboard).panels.flatMap(
  ({ targets }: { targets: { expr: string }[] }) => targets.map(({ expr }) => expr),
);
let clusterId: string;
let scraped: string;
let job: Job;

withDatabase();

/** One database was backed up and drilled long ago and never since. Another has no policy. */
async function neglectBackups() {
  const long = new Date('2020-01-01');
  const databases = ['dfs://a', 'dfs://b'].map((path) => ({ path, tables: ['t'], since: 0 }));
  await db().knownDatabases.create({ data: { clusterId, databases, checkedAt: long } });
  await db().backupPolicy.create({
    data: {
      ...policyInput({ cron: '0 1 * * *', drillCron: '0 2 * * *', offsiteTargetId: 'vault' }),
      id: 'p',
      clusterId,
      createdBy: 'anna',
      createdAt: long,
      scheduledSince: long,
      selection: [{ database: 'dfs://a' }],
      startError: { code: 'SSH-TIMEOUT' },
    },
  });
  await newPoint(clusterId, 'p', long);
  const drill = { clusterId, policyId: 'p', databases: ['dfs://a'] };
  await db().restoreDrill.create({ data: { ...drill, status: 'passed', startedAt: long } });
  await db().restoreDrill.create({ data: { ...drill, status: 'failed' } });
}

async function breakStreams() {
  const cluster = streamingCluster(['d1', 'd2'], clusterId);
  const at = Date.now();
  const paths = [{ topic: 'a', isFailing: true, isStuck: true, isDisconnected: true }];
  cluster.nodes.set('d2', newNode('d2', { paths, failures: [{ id: 'eod', text: '', at, error: 'bad' }] }));
  await readListings(cluster, 'd1', {
    subWorkers: [subWorker('a', { queueDepth: 9_000_000 })],
    engines: [{ name: 'bars', status: 'FATAL' }],
  });
  const peers = [{ address: 'm:8800', sites: [], lagMs: 900_000, pending: 1 }];
  cluster.replication = {
    value: { role: 'slave', peers, halted: ['FAILED'], failedCount: 1, failed: [] },
    at,
    expiresAt: Number.POSITIVE_INFINITY,
  };
  allStreams().set(clusterId, cluster);
  const state = { expected: [], missing: [{ kind: 'engine', name: 'bars' }] };
  await db().nodeWork.create({ data: { clusterId, alias: 'd2', runId: 'r', state } });
}

/** Scrapes a Deck on which everything is wrong. */
beforeAll(async () => {
  clusterId = await newCluster();
  const figures = {
    ...Object.fromEntries(metricNames.map((name) => [name, 1])),
    memoryUsed: 2 ** 30,
    diskCapacity: 100,
  };
  const node = { alias: 'd1', role: 'datanode', health: 'running', isLeader: null, figures, restartFor: [] };
  const nodes = [node, ...['d2', 'd3'].map((alias) => ({ ...node, alias, health: 'stopped' }))];
  await writeSetting(db(), 'alerts-stopped-on-purpose', { [clusterId]: { d3: 1 } });
  await loadExpectations();
  const status = { at: 0, nodes, quorum: { alive: 1, total: 3 }, licenceExpires: '2001-01-01' };
  statusHub().pollers.set(clusterId, { name: 'prod', status } as never);
  // The daily backup has never succeeded, and another job hangs.
  const title = { en: 'Sample', zh: '示例' };
  job = startJob({
    name: 'sample',
    title,
    firstMs: 0,
    everyMs: 1,
    hangsAfterMs: 1,
    run: () => new Promise(() => {}),
  });
  await vi.waitFor(() => expect(jobStates()).toContainEqual(expect.objectContaining({ health: 'failing' })));
  Object.assign(globalThis, { deckCertificate: { expires: new Date(1000) } });
  await db().syslogReceiver.create({
    data: {
      id: 'audit',
      enabled: true,
      address: '127.0.0.1',
      port: 1,
      tls: false,
      sentId: 0,
      unfinished: [],
    },
  });
  await neglectBackups();
  await breakStreams();
  await db().replicaCheck.create({
    data: { clusterId, dueAt: new Date(), report: { checkedAt: 0, counts: { missing: 1 }, nodes: [] } },
  });
  const token = await createMetricsToken({ userName: 'anna' });
  scraped = await (await GET(new Request(`http://127.0.0.1/metrics?token=${token}`))).text();
});
afterAll(() => {
  job.stop();
  allStreams().delete(clusterId);
  statusHub().pollers.delete(clusterId);
  Object.assign(globalThis, { deckCertificate: undefined });
});

function promtool(command: string, content: object): string {
  const file = dataPath('promtool.yml');
  writeFileSync(file, JSON.stringify(content));
  return execFileSync('promtool', [command, 'rules', file], { encoding: 'utf8' });
}

test('the rules and the dashboard use only metrics that Deck exports', () => {
  const used = new Set(`${rules.map(({ expr }) => expr)} ${dashboard}`.match(/\b(deck|dolphindb)_\w+/g));
  const exported = new Set(scraped.match(/^\w+/gm));
  expect(used.size).toBeGreaterThan(20);
  expect([...used].filter((name) => !exported.has(name))).toEqual([]);
});

test('promtool objects only to older metric names, and each has a successor', () => {
  const successors = {
    deck_nodejs_active_handles_total: 'deck_nodejs_active_handles',
    deck_nodejs_active_requests_total: 'deck_nodejs_active_requests',
    deck_nodejs_active_resources_total: 'deck_nodejs_active_resources',
    dolphindb_cluster_licence_days_left: 'dolphindb_cluster_licence_left_seconds',
  };
  const { stderr } = spawnSync('promtool', ['check', 'metrics'], { input: scraped, encoding: 'utf8' });
  expect([...new Set(stderr.match(/^\S+/gm))].sort()).toEqual(Object.keys(successors));
  for (const name of Object.values(successors)) expect(scraped).toContain(`# TYPE ${name} gauge`);
});

test('promtool accepts the rules and every query of the dashboard', () => {
  expect(execFileSync('promtool', ['check', 'rules', RULES], { encoding: 'utf8' })).toContain('SUCCESS');
  const recorded = queries.map((expr, at) => ({ record: `panel_${at}`, expr }));
  expect(promtool('check', { groups: [{ name: 'dashboard', rules: recorded }] })).toContain('SUCCESS');
});

test('every rule fires when everything is failing, but not for a node that was stopped on purpose', () => {
  const samples = [...scraped.matchAll(/^((?!deck_nodejs|deck_process)\w.*) (\S+)$/gm)];
  const input_series = samples.map(([, series, value]) => ({ series, values: `${value}+0x1000` }));
  const promql_expr_test = rules.map(({ alert }) => ({
    expr: `group(ALERTS{alertname="${alert}", alertstate="firing"})`,
    eval_time: '75h',
    exp_samples: [{ labels: '{}', value: 1 }],
  }));
  promql_expr_test.push({
    expr: 'group by (node) (ALERTS{alertname="DolphinDBNodeDown"})',
    eval_time: '75h',
    exp_samples: [{ labels: '{node="d2"}', value: 1 }],
  });
  const tests = [{ interval: '5m', input_series, promql_expr_test }];
  expect(promtool('test', { rule_files: [RULES], evaluation_interval: '25m', tests })).toContain('SUCCESS');
});
