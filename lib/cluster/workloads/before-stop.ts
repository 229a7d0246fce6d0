import 'server-only';
import pMap from 'p-map';
import { poll } from '@/lib/cluster/installations/wait';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { refusalOf } from '@/lib/core/errors/errors';
import type { ActionContext } from '@/lib/runs/action';
import { awaitGroup, membersUp } from './await-groups';
import { withInventory } from './compare';
import type { Downtime } from './downtimes';
import { expectedOf, itemsOf } from './items';
import { groupsOf, quorumFindings } from './quorum';
import { NODES_AT_ONCE, readBeforeStop, readWorkload } from './read';
import { updateWork } from './store';
import type { Workload } from './types';
import { nameItems } from './words';

/** Under a steady load the queues never empty, so the wait is short. */
const DRAIN_MS = 20_000;
const POLL_MS = 1000;

function isDrained({ streaming, jobs = [] }: Workload): boolean {
  const queues = streaming
    ? [streaming.persistenceQueues, streaming.publishQueues, streaming.subscriptions].flat()
    : [];
  return jobs.length === 0 && queues.every(({ queueDepth }) => queueDepth === 0);
}

/** Gives queued rows and short jobs time to finish. Returns the node's work after that, without jobs that only began meanwhile. */
async function drained(ctx: ActionContext, first: Workload): Promise<Workload> {
  if (isDrained(first)) return first;
  const { alias } = first.node;
  ctx.log({
    en: `${alias}: waiting briefly for queued rows and unfinished jobs`,
    zh: `${alias}：短暂等待队列中的数据和未完成的作业`,
  });
  let work = first;
  const ask = async (): Promise<true | undefined> => {
    const now = await readWorkload(ctx.clusterId, first.node);
    if (now.state === 'read' && now.failed.length <= first.failed.length)
      work = { ...now, jobs: now.jobs?.filter(({ id }) => first.jobs?.some((job) => job.id === id)) };
    return isDrained(work) || undefined;
  };
  await poll(ctx, performance.now() + DRAIN_MS, ask, POLL_MS);
  return work;
}

/** Waits until the nodes of a downtime can stop, and returns their work. Throws WORK-QUORUM and WORK-GROUP-BEHIND. */
export async function prepareStop(
  ctx: ActionContext,
  cluster: ResolvedCluster,
  downtime: Downtime,
): Promise<Workload[]> {
  const nodes = cluster.installations.flatMap(nodesIn);
  const first = await readBeforeStop(cluster, downtime.nodes);
  const groups = groupsOf(
    first.filter(({ state }) => state !== 'down'),
    cluster.spec,
  );
  const leaving = downtime.nodes.map(({ alias }) => alias);
  const awaited = downtime.gate ? groups : [];
  for (const group of awaited) {
    const members = nodes.filter(({ alias }) => group.members.includes(alias));
    const problem = await awaitGroup(ctx, group, members, leaving);
    if (problem) throw problem;
  }
  const latest = awaited.length > 0 ? await readBeforeStop(cluster, downtime.nodes) : first;
  const works = await pMap(latest, (work) => drained(ctx, work), { concurrency: NODES_AT_ONCE });
  const blockers = quorumFindings(downtime, groups, await membersUp(groups, nodes, works));
  if (blockers.length > 0) throw refusalOf(blockers);
  return works;
}

/** Stores what must come back on each node, and writes it to the run's log. */
export async function recordInventory(
  ctx: ActionContext,
  works: Workload[],
  nodes: NodeArgs[],
): Promise<void> {
  const stopping = works.map(({ node }) => node.alias);
  for (const work of works) {
    const { alias } = work.node;
    const items = itemsOf(work, nodes);
    await updateWork(
      ctx.clusterId,
      alias,
      (state) => withInventory(state, expectedOf(items, stopping)),
      ctx.runId,
    );
    const { en, zh } = nameItems(items, Number.POSITIVE_INFINITY);
    if (en) ctx.log({ en: `${alias} before the stop: ${en}`, zh: `${alias} 停止前：${zh}` });
  }
}
