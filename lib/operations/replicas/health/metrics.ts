import 'server-only';
import { Gauge, Registry } from 'prom-client';
import { db } from '@/lib/platform/db/client';
import { problemKinds, type ReplicaReport } from './types';

/** Returns the last replica check of every cluster as Prometheus text. */
export async function replicaMetricsText(): Promise<string> {
  const rows = await db().replicaCheck.findMany({
    select: { report: true, cluster: { select: { name: true } } },
    orderBy: { clusterId: 'asc' },
  });
  const register = new Registry();
  const gauge = (name: string, help: string, ...labels: string[]) =>
    new Gauge({ name, help, labelNames: ['cluster', ...labels], registers: [register] });
  const problems = gauge('dolphindb_cluster_replica_problems', 'Chunks with a replica problem.', 'kind');
  const time = gauge(
    'dolphindb_cluster_replica_check_timestamp_seconds',
    'Time of the last successful replica check.',
  );
  const bytes = gauge('dolphindb_node_replica_bytes', 'Size of the replicas on a data node.', 'node', 'role');
  for (const row of rows) {
    const { checkedAt, counts, nodes } = row.report as unknown as ReplicaReport;
    if (checkedAt === undefined) continue;
    const cluster = row.cluster.name;
    time.set({ cluster }, Math.floor(checkedAt / 1000));
    for (const kind of problemKinds) problems.set({ cluster, kind }, counts[kind] ?? 0);
    for (const node of nodes)
      if (node.bytes !== undefined) bytes.set({ cluster, node: node.alias, role: 'datanode' }, node.bytes);
  }
  return `${await register.metrics()}\n`;
}
