import 'server-only';
import { z } from 'zod';
import { answersFor } from '@/lib/alerts/incidents/answers';
import { openAlertCounts } from '@/lib/alerts/incidents/queries';
import { listClusters } from '@/lib/cluster/records/queries';
import type { ClusterSummary } from '@/lib/cluster/records/schemas';
import type { Access } from '@/lib/core/access';
import { ENVIRONMENTS } from '@/lib/core/cluster-environment';
import { AppError } from '@/lib/core/errors';
import { fleetRows } from '@/lib/health/fleet';
import { healthIfKnown } from '@/lib/health/health';
import { type Health as Assessed, levels, verdicts } from '@/lib/health/types';
import { observedState } from '@/lib/monitoring/state/observed';
import { countsAsRunning, liveState } from '@/lib/monitoring/status/live-state';
import { statusOf } from '@/lib/monitoring/status/status';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { shownCluster } from '@/lib/operations/shared/mask-secrets';
import { conditionOf, isRunning } from '@/lib/state/condition';
import type { ClusterState } from '@/lib/state/types';
import { Answers, publishedAnswers } from '../answers';
import { Attention } from '../attention';
import { requireDeployed } from '../existing-cluster';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { named, Text, Time } from '../schemas';
import { badgeFields, Nature } from './health';

const Health = named(
  'Health',
  z.object({
    at: Time.describe('When Deck last confirmed this status.'),
    healthy: z
      .boolean()
      .describe('True if every node is running and the cluster has a leader controller. See also `verdict`.'),
    verdict: z.enum(verdicts).describe('The worst of `reasons`, including risks and earlier events.'),
    ...badgeFields,
    answers: Answers.optional(),
    reasons: z
      .array(
        z.object({
          key: z.string(),
          level: z.enum(levels),
          nature: Nature,
          title: Text,
          incident: z.string().optional().describe('The key of the incident that explains it.'),
          messages: z.array(Text),
          seen: z
            .array(z.string())
            .describe('For each message, what was observed, such as paths. It may be empty.'),
          omitted: z.number().optional().describe('The number of further messages, if any.'),
        }),
      )
      .describe('The problems that count in the verdict, worst first, each with its first three messages.'),
    running: z.number().describe('The number of running nodes, without blocked ones.'),
    unreachable: z
      .number()
      .describe('The number of nodes whose host Deck cannot reach. They may be running.'),
    total: z.number(),
    leader: z.string().nullable().describe('A running standalone server counts as its own leader.'),
    quorum: z.object({ alive: z.number(), total: z.number() }).optional(),
    version: z.string().optional().describe('The DolphinDB version that the leader controller runs.'),
    versions: z
      .array(z.string())
      .optional()
      .describe('Present if the nodes run different versions. `?` stands for one that Deck cannot identify.'),
    licenceExpires: z.string().optional().meta({ format: 'date' }),
    problems: z.array(Text).describe('The problems that prevented Deck from checking the whole cluster.'),
  }),
);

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

const Node = named(
  'Node',
  z.object({
    alias: z.string(),
    role: z.string().describe('controller, agent, datanode, computenode or single.'),
    host: z.string(),
    port: z.number(),
    health: z.enum([
      'running',
      'starting',
      'isolated',
      'unresponsive',
      'stopped',
      'unreachable',
      'paused',
      'unknown',
    ]),
    slow: z.boolean().optional().describe('The node is running, but replies late.'),
    peersReach: z
      .enum(['yes', 'no', 'unknown'])
      .optional()
      .describe(
        'Whether the cluster’s hosts connect to a running node. Present only if they or Deck cannot.',
      ),
    unconfirmed: z
      .boolean()
      .optional()
      .describe('The node is silent, but Deck cannot tell whether it has failed.'),
    since: Time.describe('When Deck first observed the node in its current health state.'),
    evidence: Text.optional(),
    isLeader: z.boolean().nullable(),
    restartFor: z
      .number()
      .optional()
      .describe(
        'Present if the node must restart to apply a configuration change. The value is the revision number of that change.',
      ),
    figures: z
      .record(z.string(), z.unknown())
      .describe('Metrics, named as in DolphinDB’s getClusterPerf. Each is a number, a string or null.'),
  }),
);

const Absence = z
  .enum(['maintenance', 'stopped', 'held'])
  .describe('Why the node is out of service, if it has not simply failed. `stopped` means on purpose.');

const Status = named(
  'Status',
  Health.extend({ nodes: z.array(Node.extend({ absence: Absence.optional() })) }),
);
export type Status = z.infer<typeof Status>;

type Judged = Pick<Status, 'verdict' | 'current' | 'risks' | 'reasons' | 'answers' | 'versions'>;
type Polled = Omit<Status, keyof Judged>;

const reasonsOf = (entries: Assessed['entries']): Status['reasons'] =>
  entries
    .filter(({ level, accepted }) => level !== 'info' && !accepted)
    .map(({ key, level, nature, title, incident, evidence, omitted }) => ({
      key,
      level,
      nature,
      title,
      incident,
      messages: evidence.slice(0, 3).map(({ message }) => message),
      seen: evidence.slice(0, 3).map(({ seen = '' }) => seen),
      ...(evidence.length > 3 && { omitted: evidence.length - 3 + omitted }),
    }));

async function judged(
  health: Pick<Assessed, 'clusterId' | 'verdict' | 'current' | 'risks' | 'entries'> | undefined,
  access: Access,
): Promise<Judged> {
  if (!health) return { verdict: 'unknown', current: 'unknown', risks: 0, reasons: [] };
  const { clusterId, verdict, current, risks, entries } = health;
  // A list may reuse an older verdict, but advice must be current.
  const state = await observedState(clusterId);
  const { name, nodes } = state;
  const versions = [...new Set(nodes.flatMap(({ version }) => version ?? []))].sort();
  return {
    verdict,
    current,
    risks,
    reasons: reasonsOf(entries),
    answers: publishedAnswers(await answersFor(state, access), name),
    ...((versions.length > 1 || versions.includes('?')) && { versions }),
  };
}

function absenceOf(alias: string, { hosts, nodes }: ClusterState): z.infer<typeof Absence> | undefined {
  const { host, condition = 'unknown' } = nodes.find((node) => node.alias === alias) ?? {};
  if (!isRunning({ condition }) && hosts.some(({ address, maintenance }) => address === host && maintenance))
    return 'maintenance';
  return condition === 'stopped' || condition === 'held' ? condition : undefined;
}

function statusView(status: ClusterStatus): Polled {
  const { at, leader, nodes, ...rest } = status;
  const running = nodes.filter(countsAsRunning).length;
  return {
    ...rest,
    at: new Date(at).toISOString(),
    healthy: leader !== null && conditionOf(liveState(status)) === 'running',
    running,
    unreachable: nodes.filter(({ health }) => health === 'unreachable').length,
    total: nodes.length,
    leader: leader?.alias ?? null,
    nodes: nodes.map((node) => ({ ...node, since: new Date(node.since).toISOString() })),
  };
}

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

export async function currentStatus(clusterId: string): Promise<Polled> {
  const status = statusOf(clusterId);
  if (status) return statusView(status);
  await requireDeployed(clusterId);
  throw new AppError('STATUS-UNKNOWN', {
    en: 'Deck has not polled this cluster yet. Try again in a few seconds.',
    zh: 'Deck 尚未获取该集群的状态，请稍后重试。',
  });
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
  getStatus: request({
    ...read,
    path: '/clusters/{clusterId}/status',
    summary: 'Get the latest status of a cluster and its nodes',
    output: Status,
    async run({ clusterId }, actor) {
      const status = await currentStatus(clusterId);
      const state = await observedState(clusterId);
      return {
        ...status,
        ...(await judged(await healthIfKnown(clusterId), actor.access)),
        nodes: status.nodes.map((node) => ({ ...node, absence: absenceOf(node.alias, state) })),
      };
    },
  }),
  listNodes: request({
    ...read,
    path: '/clusters/{clusterId}/nodes',
    summary: 'List the nodes of a cluster by alias',
    input: Paging,
    output: pageOf(Node),
    run: async ({ clusterId, ...paging }) =>
      pageList((await currentStatus(clusterId)).nodes, paging, ({ alias }) => alias),
  }),
};
