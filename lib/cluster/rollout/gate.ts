import { askControllers, onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { poll } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { watchBacklog } from '@/lib/core/async/progress';
import { AppError } from '@/lib/core/errors/errors';
import { counted, type Text } from '@/lib/core/text';
import { hasMajority } from '@/lib/core/topology/majority';
import { namesOf } from '@/lib/core/topology/nodes';
import { isStandalone } from '@/lib/core/topology/roles';
import { unreadableReply } from '@/lib/protocols/dolphindb/cannot-tell';
import type { ChunkState } from '@/lib/protocols/dolphindb/chunks';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { isInContact, type LeaderView } from '@/lib/protocols/dolphindb/leader';
import { SLOW_MS } from '@/lib/protocols/dolphindb/scan-time';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';
import { errorLine, inOneLine } from '@/lib/runs/log-words';
import { waiversOf } from '@/lib/runs/waivers';
import type { RoundArgs } from './args';
import { durationOf, keepScan, membershipKey, type Scan, takeScan } from './last-scan';
import { noteRecovered } from './recovered';
import { bestTally, openTasks } from './replica-evidence';

type GateArgs = Pick<RoundArgs, 'clusterId' | 'controllers' | 'confirmed'> & {
  /** Nodes that will stop together; empty to check only the cluster. */
  leaving: NodeArgs[];
  /** No node that holds data stops, so the state of the chunks does not matter. */
  quorumOnly?: boolean;
};

interface Observation {
  open: boolean;
  /** All required controllers respond, and one is the leader. */
  led: boolean;
  /** Too many controllers are down to elect a leader. */
  lost: boolean;
  /** The observed state, as one line for the run's log. */
  seen: Text;
  chunks?: ChunkState;
  scan?: Scan;
  /** The only blocker is chunks with no replica on any other node, which waiting cannot fix. */
  onlyLastReplicas?: boolean;
  /** Every data node is online, and those that stay hold every chunk. */
  covered?: boolean;
}

const POLL_EVERY_MS = 1000;
/** The gate must be open for this many polls in a row, because the leader notices a lagging replica only after its node has reported. */
const STEADY_POLLS = 3;
const LOG_AGAIN_MS = 30_000;
/** Longer than an election or a brief network outage. After this, a lost majority fails any wait, and a missing leader fails a wait for data. */
const NO_LEADER_MS = 45_000;
/** Long enough for replicas being written, and for nodes to report theirs to a new leader. Waiting longer does not help data with no other replica. */
const LAST_REPLICA_MS = 120_000;
/** Errors caused by an election or a leader that just went down. */
const TRANSIENT = [
  'DDB-UNREACHABLE',
  'DDB-TIMEOUT',
  'DDB-CLOSED',
  'DDB-NOT-LEADER',
  'DDB-NOT-READY',
] as const;

interface Data {
  scan: Scan;
  recovering: number;
  /** The leader forgets the replicas of these nodes until they are back, so any of them may hold another. */
  offline: string[];
}

function askData(ctx: ActionContext, args: GateArgs, view: LeaderView, earlier?: Scan): Promise<Data> {
  const offline = view.nodes.flatMap(({ alias, role, online }) =>
    role !== 'datanode' || online || args.leaving.some((node) => node.alias === alias) ? [] : alias,
  );
  const ask = async (session: DdbSession): Promise<Data> => {
    const began = performance.now();
    const tally = earlier?.tally ?? (await bestTally(ctx, session, view, args.leaving));
    const scan = earlier ?? { view, tally, began, ended: performance.now() };
    return { scan, offline, recovering: await openTasks(ctx, session) };
  };
  return onLeaderInRun(ctx, args.clusterId, args.controllers, ask, view.leader);
}

const changedSeen: Text = {
  en: 'the leader or the online nodes changed during the check',
  zh: '检查期间 leader 或在线节点发生了变化',
};

const serverSeen = (isUp: boolean): Text =>
  isUp
    ? { en: 'the server is up', zh: '节点在线' }
    : { en: 'the server does not respond', zh: '节点没有响应' };

function quorumStatus({ controllers, leaving }: GateArgs, view: LeaderView) {
  const ha = controllers.length > 1;
  const up = view.controllers.filter(isInContact).length;
  const cutOff = controllers.filter((_, at) => view.controllers[at]?.cutOff);
  const away = new Set(leaving.map(({ alias }) => alias));
  const others = controllers.filter(({ alias }, at) => away.has(alias) || isInContact(view.controllers[at]));
  const leader = view.leader?.alias ?? view.leader?.host;
  return {
    ok: others.length === controllers.length && (view.leader !== null || !ha),
    lost: ha && !hasMajority(up, controllers.length),
    seen: isStandalone({ nodes: controllers })
      ? serverSeen(up > 0)
      : inOneLine([
          {
            en: `${up} of ${controllers.length} controllers up, ${leader ? `leader ${leader}` : 'no leader'}`,
            zh: `控制节点在线 ${up}/${controllers.length}，${leader ? `leader 为 ${leader}` : '没有 leader'}`,
          },
          ...cutOff.map(({ alias }) => ({
            en: `${alias} is cut off from the others`,
            zh: `${alias} 与其他控制节点失去联系`,
          })),
        ]),
  };
}

function lastReplicaStatus(
  { leaving, confirmed }: GateArgs,
  lone: number | undefined,
): { ok: boolean; seen: Text[] } {
  if (lone === undefined) return { ok: true, seen: [] };
  const data = namesOf(leaving.filter(({ role }) => role === 'datanode'));
  if (lone === 0) {
    const en = `every chunk of ${data} has another online replica`;
    return { ok: true, seen: [{ en, zh: `${data} 的所有分区均有其他在线副本` }] };
  }
  const seen = {
    en: `${counted(lone, 'chunk')} only on ${data}${confirmed ? ' (accepted)' : ''}`,
    zh: `${lone} 个分区仅存于 ${data}${confirmed ? '（已接受）' : ''}`,
  };
  return { ok: confirmed, seen: [seen] };
}

async function inspectAt(ctx: ActionContext, args: GateArgs, isLast: boolean): Promise<Observation> {
  const view = await askControllers(args.controllers);
  const earlier = takeScan(ctx, args.leaving, view, isLast);
  const quorum = quorumStatus(args, view);
  if (!view.leader || args.quorumOnly)
    return { open: quorum.ok, led: quorum.ok, lost: quorum.lost, seen: quorum.seen };
  // The review checked the leader's list of nodes, but an upgraded controller may have become the leader since.
  if (view.untold && args.leaving.length > 0 && !(await waiversOf(ctx)).has('members'))
    throw unreadableReply('getClusterPerf', view.untold.seen ?? '');
  try {
    const began = performance.now();
    const { scan, recovering, offline } = await askData(ctx, args, view, earlier);
    const tookMs = performance.now() - began;
    if (tookMs >= SLOW_MS && membershipKey(await askControllers(args.controllers)) !== membershipKey(view))
      return { open: false, led: quorum.ok, lost: quorum.lost, seen: changedSeen };
    const { chunks, incomplete } = scan.tally;
    const [lone] = scan.tally.lone;
    const replicas = lastReplicaStatus(args, lone);
    const complete = incomplete === 0 && recovering === 0;
    const seen = [
      {
        en: `${incomplete} of ${chunks} chunks recovering`,
        zh: `${chunks} 个 chunk 中有 ${incomplete} 个正在恢复`,
      },
      { en: `${recovering} recovery tasks`, zh: `${recovering} 个恢复任务` },
      quorum.seen,
      ...replicas.seen,
      ...(replicas.ok ? [] : offline.map((alias) => ({ en: `${alias} is offline`, zh: `${alias} 离线` }))),
    ];
    return {
      open: quorum.ok && complete && replicas.ok,
      led: quorum.ok,
      lost: quorum.lost,
      seen: inOneLine(seen),
      chunks: { chunks, incomplete, recovering },
      scan,
      covered: lone === 0 && offline.length === 0,
      onlyLastReplicas: quorum.ok && complete && !replicas.ok && offline.length === 0,
    };
  } catch (error) {
    ctx.signal.throwIfAborted();
    if (!isDdbError(error, ...TRANSIENT)) throw error;
    const seen = inOneLine([quorum.seen, errorLine(error)]);
    return { open: false, led: quorum.ok, lost: quorum.lost, seen };
  }
}

function withStalledWrites(seen: Text, stalled: string[]): Text {
  const some = stalled.slice(0, 3).join(', ');
  const en = `waiting for the transactions on ${counted(stalled.length, 'chunk')} to finish: ${some}`;
  return inOneLine([seen, { en, zh: `等待 ${stalled.length} 个分区上的事务结束：${some}` }]);
}

function closedError({ leaving }: GateArgs, seen: Text): AppError {
  const what = leaving.length
    ? {
        en: `The conditions for safely stopping ${namesOf(leaving)} were not met within the time limit.`,
        zh: `在规定时间内未能满足安全停止 ${namesOf(leaving, 'zh')} 的条件。`,
      }
    : {
        en: 'Deck timed out while waiting for the cluster’s replicas to finish recovering.',
        zh: '等待集群的副本恢复完成时超时。',
      };
  return new AppError('ROLLING-GATE', {
    ...what,
    seen: seen.en,
    remedy: {
      en: 'Start the cluster to bring back any stopped nodes. Nodes that are already running are not affected. If a controller is cut off, repair the network between the hosts. Wait until data recovery and any long transactions have finished, then resume this run.',
      zh: '请启动集群，使已停止的节点恢复运行（运行中的节点不受影响）。若有控制节点失去联系，请修复主机之间的网络。待数据恢复完成、长事务结束后，再继续执行此任务。',
    },
  });
}

function lastReplicaError({ leaving }: GateArgs, seen: Text): AppError {
  const data = namesOf(leaving.filter(({ role }) => role === 'datanode'));
  return new AppError('ROLLING-LAST-REPLICA', {
    en: `Some data is stored only on ${data}, so stopping ${data} would make that data unavailable. Waiting will not help, because the cluster is not creating another replica of that data.`,
    zh: `部分数据仅存于 ${data}，停止 ${data} 会导致这些数据无法读写。集群并未在为这些数据创建其他副本，继续等待无法解决问题。`,
    seen: seen.en,
    remedy: {
      en: 'Add a second replica of the affected data, then resume the run. That is not possible for data in cold storage. If this run is an upgrade, you can roll it back instead. If it is a rolling restart, you can start a new one for the remaining nodes on the Overview tab. Its review lets you accept that the affected data will be temporarily unavailable.',
      zh: '请为这些数据增加副本后继续执行（冷存储中的数据无法增加副本）。若本任务是升级，也可以回退；若是滚动重启，且可以接受这些数据暂时无法读写，也可在“概览”页对剩余节点重新发起滚动重启，并输入确认文字。',
      targets: ['operation rolling-restart aliases'],
    },
  });
}

/** Throws when waiting cannot help: the controllers' majority stays down, no leader appears during a wait for data, or the data has no other replica. */
class GateTimer {
  private ledAt = performance.now();
  private majorityAt = performance.now();
  private waitMayHelpAt = performance.now();

  constructor(private readonly args: GateArgs) {}

  record({ led, lost, onlyLastReplicas, seen }: Observation): void {
    const now = performance.now();
    if (led) this.ledAt = now;
    if (!lost) this.majorityAt = now;
    if (!onlyLastReplicas) this.waitMayHelpAt = now;
    const ledFor = this.args.leaving.length === 0 ? this.ledAt : this.majorityAt;
    if (now - ledFor > NO_LEADER_MS) throw closedError(this.args, seen);
    if (now - this.waitMayHelpAt > LAST_REPLICA_MS) throw lastReplicaError(this.args, seen);
  }
}

/** Waits until the nodes can stop: all other controllers in contact, a leader, no recovery, another good replica of their data, and the transactions open at that moment finished. Later transactions do not count, or an ingesting cluster would never pass. Throws ROLLING-GATE (early if the majority is lost), and ROLLING-LAST-REPLICA once only unreplicated data blocks it. */
export async function awaitGate(
  ctx: ActionContext,
  args: GateArgs,
  until: number,
  checks = STEADY_POLLS,
): Promise<void> {
  let steady = 0;
  let logged = { seen: { en: '', zh: '' }, at: 0 };
  let stalled: string[] = [];
  const timer = new GateTimer(args);
  const noteLeft = watchBacklog();
  const open = await poll(
    ctx,
    until,
    async () => {
      const began = performance.now();
      const found = await inspectAt(ctx, args, checks === 1);
      const { chunks, scan } = found;
      const tookMs = Math.max(performance.now() - began, scan ? durationOf(scan) : 0);
      // If polls are slow, two are enough, because they span more time than all the quick ones would.
      const needed = tookMs > checks * POLL_EVERY_MS ? Math.min(checks, 2) : checks;
      steady = found.open ? steady + 1 : 0;
      const writes = scan?.tally.writes ?? [];
      // One poll cannot tell a write from a stuck transaction, so the gate waits for the writes of its first open poll.
      stalled = steady === 1 && checks > 1 ? writes : stalled.filter((each) => writes.includes(each));
      const observed =
        steady >= needed && stalled.length > 0
          ? { ...found, seen: withStalledWrites(found.seen, stalled) }
          : found;
      if (chunks) ctx.progress(chunks.chunks - chunks.incomplete, chunks.chunks, 'chunks');
      // A chunk may be listed as complete while a task still copies it.
      if (chunks) noteLeft(chunks.incomplete + chunks.recovering);
      if (observed.seen.en !== logged.seen.en || performance.now() - logged.at > LOG_AGAIN_MS) {
        logged = { seen: observed.seen, at: performance.now() };
        ctx.log(observed.seen);
      }
      timer.record(observed);
      if (steady < needed || stalled.length > 0) return undefined;
      if (found.covered) noteRecovered(args.clusterId);
      if (scan && checks > 1) keepScan(ctx, args.leaving, scan);
      return true;
    },
    POLL_EVERY_MS,
  );
  if (!open) throw closedError(args, logged.seen);
}
