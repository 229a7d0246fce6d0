import 'server-only';
import { z } from 'zod';
import { answersFor } from '@/lib/alerts/incidents/answers';
import type { Access } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { healthIfKnown } from '@/lib/health/health';
import type { Health as Assessed } from '@/lib/health/types';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { countsAsRunning, liveState } from '@/lib/monitoring/status/live-state';
import { refreshStatus, statusOf } from '@/lib/monitoring/status/status';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { conditionOf, isRunning } from '@/lib/state/condition';
import type { ClusterState } from '@/lib/state/types';
import { publishedAnswers } from '../answers';
import { requireDeployed } from '../existing-cluster';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { Flag } from '../schemas';
import { type Absence, Node, Status } from './status-schemas';

export type Judged = Pick<Status, 'verdict' | 'current' | 'risks' | 'reasons' | 'answers' | 'versions'>;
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

export async function judged(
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

export function statusView(status: ClusterStatus): Polled {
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

export const clusterStatus = {
  getStatus: request({
    ...read,
    path: '/clusters/{clusterId}/status',
    summary: 'Get the latest status of a cluster and its nodes',
    input: z.object({
      fresh: Flag.optional().describe(
        'Set to true to wait for a poll that starts after this request. Such requests share at most one poll a second. After three seconds, you get the latest status with `late`.',
      ),
    }),
    output: Status,
    async run({ clusterId, fresh }, actor) {
      const late = fresh === 'true' && !(await refreshStatus(clusterId));
      const status = await currentStatus(clusterId);
      const state = await observedState(clusterId);
      return {
        ...status,
        ...(late && { late }),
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
