import type { ControllersArgs } from '@/lib/cluster/installations/args';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { PlaceReplicasArgs } from '@/lib/cluster/rollout/node-change-args';
import { controllersArgs } from '@/lib/cluster/rollout/steps';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { counted } from '@/lib/core/text';
import { nodesOf } from '@/lib/core/topology/nodes';
import { destinationOf, placementsOf } from '@/lib/core/topology/replicas';
import { recoveryFailures, recoveryTasks, shortChunks } from '@/lib/protocols/dolphindb/chunks';
import { type ClusterNode, clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { hasFeasibleRecovery } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action, ActionContext, Saw, Wait } from '@/lib/runs/action';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStep, MINUTE, stage } from '@/lib/runs/steps';
import { skippable } from '@/lib/runs/wait';
import { ifAsked, onLeaderAgain } from './membership';

/**
 * The step fails after this many polls in which no replica can be sent. A node that has just started is not listed
 * immediately.
 */
const MAX_TRIES = 5;
/** The server rejects the move of a chunk that is being written, so moves that fail are repeated for this long. */
const RETRY_MS = 10 * MINUTE;
/** While the leader has tasks, Deck checks this often that they can end. */
const BUSY_SCAN_MS = MINUTE / 2;
/** A data node gets no replicas when both its share and its bytes of free disk are below these. */
const RESERVE = { share: 0.05, bytes: 10 * 1024 ** 3 };

const isFull = ({ diskFreeSpaceRatio, diskFreeSpace }: ClusterNode) =>
  Number(diskFreeSpaceRatio ?? 1) < RESERVE.share && Number(diskFreeSpace ?? 0) < RESERVE.bytes;

function stuck(seen: string[]): AppError {
  return new AppError('SETUP-REPLICAS-STUCK', {
    en: 'Some replicas cannot be moved or copied to another data node.',
    zh: '部分副本无法迁移或复制到其他数据节点。',
    seen: seen.join('\n'),
    remedy: {
      en: 'No data was lost. Stop all applications that write to the cluster. Check that the remaining data nodes are running, have free disk space and hold no faulty replicas. Then resume the run.',
      zh: '数据未丢失。请停止写入，确认保留的数据节点均在运行、磁盘空间充足且没有异常副本，然后继续执行。',
    },
  });
}

/** One replica to move or copy. */
export interface Order {
  id: string;
  from: string;
  to: string;
}

/** The remaining work, according to the leader. */
export interface Remaining {
  count: number;
  /** Changes whenever there is progress. */
  state: string;
  /** What can be sent now. */
  orders: Order[];
  /** Why the rest cannot be sent. */
  obstacles: string[];
  /** Chunks that are left out because they are cold. */
  cold?: number | undefined;
}

/** Returns the data nodes among `aliases` that cannot accept replicas, and a line for each. */
export async function unavailable(session: DdbSession, aliases: string[]) {
  const online = (await clusterPerf(session)).filter((node) => node.online);
  const offline = aliases.filter((alias) => !online.some((node) => node.alias === alias));
  const full = online
    .filter((node) => aliases.includes(node.alias) && isFull(node))
    .map(({ alias }) => alias);
  const obstacles = [
    ...offline.map((alias) => `${alias}: offline`),
    ...full.map((alias) => `${alias}: disk almost full`),
  ];
  return { online, offline, full, obstacles };
}

async function remainingAt(
  session: DdbSession,
  { placement, from, verb, prefer = [] }: PlaceReplicasArgs,
): Promise<Remaining> {
  const staying = placement.groups.flat().map(({ alias }) => alias);
  const { online, offline, full, obstacles } = await unavailable(session, staying);
  const sources = from.filter((alias) => online.some((node) => node.alias === alias));
  const { count, chunks, cold } = await shortChunks(
    session,
    verb === 'moveReplicas' ? sources : from,
    placement,
  );
  const others = staying.filter((alias) => !prefer.includes(alias));
  const orders = chunks.flatMap((chunk) => {
    const source = chunk.current.find((alias) => sources.includes(alias));
    const to = destinationOf(chunk, placement, [...full, ...others]) ?? destinationOf(chunk, placement, full);
    return source && to ? [{ id: chunk.id, from: source, to }] : [];
  });
  const damaged = chunks.filter(({ holders, current }) => current.length < holders.length).slice(0, 5);
  return {
    count,
    cold,
    state: JSON.stringify(chunks.map(({ id, holders }) => `${id} ${holders}`).sort()),
    // The leader may not list a stopped node's replicas, and they would all be copied again.
    orders: offline.length === 0 ? orders : [],
    obstacles: [...obstacles, ...damaged.map(({ path }) => `${path}: stale or corrupted replica`)],
  };
}

type Verb = PlaceReplicasArgs['verb'];

async function send(ctx: ActionContext, session: DdbSession, verb: Verb, orders: Order[]): Promise<void> {
  for (const [route, same] of groupBy(orders, ({ from, to }) => `${from} → ${to}`)) {
    ctx.signal.throwIfAborted();
    await session.call(verb, [same[0].from, same[0].to, same.map(({ id }) => id)]);
    ctx.log({ en: `${route}: ${counted(same.length, 'chunk')}`, zh: `${route}：${same.length} 个 chunk` });
  }
}

async function canAnyTaskEnd(session: DdbSession): Promise<boolean> {
  const offline = (await clusterPerf(session)).flatMap(({ alias, online }) => (online ? [] : alias));
  return hasFeasibleRecovery(session, offline);
}

/** Makes the leader move or copy replicas until nothing remains. Sends more only when the leader has no task left. Throws SETUP-REPLICAS-STUCK. */
export async function runMover(
  ctx: ActionContext,
  args: ControllersArgs & { verb: Verb },
  remaining: (session: DdbSession) => Promise<Remaining>,
  saw?: Saw,
): Promise<void> {
  let total = 0;
  let tries = 0;
  let before = '';
  let changedAt = performance.now();
  let scannedAt = changedAt;
  const round = async (session: DdbSession) => {
    const tasks = await recoveryTasks(session);
    saw?.({ en: `${counted(tasks, 'recovery task')} in progress`, zh: `${tasks} 个恢复任务进行中` });
    if (tasks > 0 && performance.now() - scannedAt < BUSY_SCAN_MS) return undefined;
    // Not every server names the chunks of its tasks.
    const isBusy = tasks > 0 && (await canAnyTaskEnd(session).catch(() => true));
    scannedAt = performance.now();
    if (isBusy) return undefined;
    const { count, state, orders, obstacles, cold } = await remaining(session);
    if (count === 0 && cold)
      ctx.log({
        en: `left out ${counted(cold, 'chunk')} in cold storage, which DolphinDB cannot move or copy`,
        zh: `已跳过 ${cold} 个冷存储 chunk：DolphinDB 无法迁移或复制它们`,
      });
    if (count === 0) return true;
    total = Math.max(total, count);
    ctx.progress(total - count, total, 'chunks');
    const now = `${count} ${state}`;
    if (now !== before) [tries, before, changedAt] = [0, now, performance.now()];
    if (tries >= MAX_TRIES || performance.now() - changedAt > RETRY_MS)
      throw stuck([...obstacles, ...(await recoveryFailures(session))]);
    await send(ctx, session, args.verb, orders);
    tries = orders.length > 0 ? 0 : tries + 1;
    return undefined;
  };
  if (!(await poll(ctx, deadlineOf(ctx), () => onLeaderAgain(ctx, args, round), 1000))) throw stuck([]);
}

const placed: Wait = {
  name: 'placed',
  what: {
    en: 'every chunk to have its replicas on the remaining nodes',
    zh: '各 chunk 的副本在保留的节点上就位',
  },
  risk: {
    en: 'Deck stops moving replicas. Some partitions may keep too few, or be unavailable once a node stops. Deck still refuses to remove a node that has the last replica.',
    zh: 'Deck 将停止迁移副本。部分分区的副本数可能不足，或在节点停止后无法读写。持有最后一个副本的节点仍不会被移除。',
  },
};

/** Makes the leader move or copy replicas until it lists every chunk as planned. Throws SETUP-REPLICAS-STUCK. */
export const placeReplicas: Action<PlaceReplicasArgs> = {
  name: 'place-replicas',
  impact: 'disruptive',
  pausableAfterMs: 0,
  expires: true,
  args: PlaceReplicasArgs,
  effects: () => ({ replicates: true }),
  describe: (args) => ({
    commands: [
      shell`# on the leader, signed in: ${args.verb}(from, to, chunks), waiting for getRecoveryTaskStatus()`,
      shell`# until getClusterChunksStatus() shows ${String(args.placement.copies)} replicas of each chunk on the remaining nodes`,
    ],
  }),
  async check(ctx, args) {
    const isDone = async (session: DdbSession) =>
      (await recoveryTasks(session)) === 0 && (await remainingAt(session, args)).count === 0;
    return (await ifAsked(ctx, () => onLeaderAgain(ctx, args, isDone))) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    await skippable(ctx, placed, (waiting, saw) =>
      runMover(waiting, args, (session) => remainingAt(session, args), saw),
    );
  },
};

/** Returns the stage that moves replicas off `emptied`, or else restores missing replicas. Nodes in `without` receive none. */
export function replicasStage(
  cluster: ResolvedCluster,
  without: string[] = [],
  emptied?: string[],
): PlanStage {
  const title = emptied
    ? { en: `Move replicas off ${emptied.join(', ')}`, zh: `迁出 ${emptied.join('、')} 上的副本` }
    : { en: 'Restore missing replicas', zh: '补齐缺少的副本' };
  const steps = placementsOf(cluster.spec, without).map((placement) => {
    const { zone } = placement;
    const from = nodesOf(cluster.spec, 'datanode')
      .filter((node) => !emptied || (emptied.includes(node.alias) && (!zone || node.zone === zone)))
      .map(({ alias }) => alias);
    const verb = emptied ? 'moveReplicas' : 'copyReplicas';
    const args: PlaceReplicasArgs = { ...controllersArgs(contextOf(cluster)), placement, from, verb };
    const step = clusterStep(placeReplicas, title, args, 24 * 60 * MINUTE);
    return zone ? { ...step, key: `${step.key}@${zone}`, title: { en: zone, zh: zone } } : step;
  });
  return stage('replicas', title, steps, 1);
}
