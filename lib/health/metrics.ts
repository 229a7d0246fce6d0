import 'server-only';
import { Gauge, Registry } from 'prom-client';
import { stopTimes } from '@/lib/monitoring/last-known/planned-stops';
import { statusHub } from '@/lib/monitoring/status/hub';
import { recentHealth } from './health';
import { addStateMetrics } from './state-metrics';
import { verdicts } from './types';

/** By default, Prometheus waits ten seconds for the whole page. */
const BUDGET_MS = 3000;

function addPlannedStops(register: Registry): void {
  const gauge = new Gauge({
    name: 'dolphindb_node_stopped_on_purpose',
    help: '1 from when Deck stops the node until it starts it again or sees it running.',
    labelNames: ['cluster', 'node', 'role'],
    registers: [register],
  });
  for (const [id, { name, status }] of statusHub().pollers) {
    const stopped = new Map(stopTimes(id));
    for (const { alias, role } of status?.nodes ?? [])
      gauge.set({ cluster: name, node: alias, role }, Number(stopped.has(alias)));
  }
}

/** Returns every cluster's verdict and answers as Prometheus text. */
export async function verdictMetricsText(): Promise<string> {
  const register = new Registry();
  const gauge = new Gauge({
    name: 'dolphindb_cluster_verdict',
    help: '1 for the verdict on the Health page, and 0 for the others.',
    labelNames: ['cluster', 'verdict'],
    registers: [register],
  });
  const recent = await recentHealth([...statusHub().pollers.keys()], BUDGET_MS);
  const known = new Map(recent.map((kept) => [kept.summary.clusterId, kept]));
  for (const [id, { name }] of statusHub().pollers)
    for (const verdict of verdicts)
      gauge.set(
        { cluster: name, verdict },
        Number(verdict === (known.get(id)?.summary.verdict ?? 'unknown')),
      );
  addStateMetrics(
    register,
    [...statusHub().pollers].map(([id, { name }]) => [name, known.get(id)?.answers]),
  );
  addPlannedStops(register);
  return `${await register.metrics()}\n`;
}
