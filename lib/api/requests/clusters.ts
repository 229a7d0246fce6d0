import 'server-only';
import { z } from 'zod';
import { openAlertCounts } from '@/lib/alerts/incidents/queries';
import { listClusters } from '@/lib/cluster/records/queries';
import type { ClusterSummary } from '@/lib/cluster/records/schemas';
import { ENVIRONMENTS } from '@/lib/core/names/cluster-environment';
import { fleetRows } from '@/lib/health/fleet';
import { healthIfKnown } from '@/lib/health/health';
import { liveState } from '@/lib/monitoring/status/live-state';
import { statusOf } from '@/lib/monitoring/status/status';
import { shownCluster } from '@/lib/operations/shared/mask-secrets';
import { conditionOf } from '@/lib/state/condition';
import { Attention } from '../attention';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { named } from '../schemas';
import { type Judged, judged, statusView } from './status';
import { Health } from './status-schemas';

const Cluster = named(
  'Cluster',
  z.object({
    id: z.string(),
    name: z.string(),
    environment: z.enum(ENVIRONMENTS).optional(),
    deployed: z.boolean().describe('False for a draft or a destroyed cluster.'),
    destroyed: z
      .enum(['partial', 'aside', 'deleted'])
      .optional()
      .describe('For a destroyed cluster: whether its files are partly set aside, set aside or deleted.'),
    ha: z.boolean().describe('High availability: the controllers form a Raft group.'),
    hosts: z.number(),
    nodes: z.number(),
    version: z.string().optional().describe('The version that runs, or else the recorded one.'),
    activeRun: z.string().optional().describe('The id of a run that is in progress.'),
    health: Health.nullable().describe(
      'Null if the cluster is not deployed yet, or if Deck has not polled its status yet.',
    ),
    attention: Attention.optional().describe('Only in the list, for a cluster that has a verdict.'),
  }),
);
export type Cluster = z.infer<typeof Cluster>;

function withHealth<C extends ClusterSummary>(cluster: C, verdict: Judged): C & Pick<Cluster, 'health'> {
  const status = statusOf(cluster.id);
  // The recorded name also has the build, such as JIT.
  const isRecorded = !status?.version || status.version === cluster.version?.split('_')[0];
  return {
    ...cluster,
    ...(!isRecorded && { version: status?.version }),
    health: status ? { ...statusView(status), ...verdict } : null,
  };
}

const read = { method: 'GET', tag: 'Clusters', role: 'viewer' } as const;

export const clusters = {
  listClusters: request({
    ...read,
    path: '/clusters',
    summary: 'List clusters by name',
    on: 'any',
    input: Paging.extend({
      name: z.string().max(200).optional().describe('Only the cluster with this name.'),
    }),
    output: pageOf(Cluster),
    async run(query, actor) {
      const clusters = (await listClusters(actor.access)).filter(({ name }) => name === (query.name ?? name));
      const page = pageList(clusters, query, ({ name }) => name);
      const ids = page.items.flatMap(({ id }) => (statusOf(id) ? id : []));
      const rows = await fleetRows(ids, Number.POSITIVE_INFINITY);
      const byId = new Map(rows.map((row) => [row.summary.clusterId, row]));
      const { incidents } = await openAlertCounts();
      const items = page.items.map(async (each): Promise<Cluster> => {
        const row = byId.get(each.id);
        const status = statusOf(each.id);
        const cluster = withHealth(
          each,
          await judged(row && { ...row.summary, entries: row.entries }, actor.access),
        );
        if (!row || !status) return cluster;
        const live = { condition: conditionOf(liveState(status)), openIncidents: incidents?.[each.id] ?? 0 };
        return { ...cluster, attention: { ...row.attention, ...live } };
      });
      return { ...page, items: await Promise.all(items) };
    },
  }),
  getCluster: request({
    ...read,
    path: '/clusters/{clusterId}',
    summary: 'Get a cluster',
    output: Cluster.extend({
      hostList: z.array(z.object({ id: z.string(), name: z.string(), address: z.string() })),
      packageId: z.string().optional(),
      licenceId: z.string().optional(),
    }),
    async run({ clusterId }, actor) {
      const cluster = await shownCluster(clusterId);
      const health = cluster.deployed ? await healthIfKnown(cluster.id) : undefined;
      return withHealth(cluster, await judged(health, actor.access));
    },
  }),
};
