import type { LedNodesArgs } from '@/lib/cluster/installations/args';
import { portTaken } from '@/lib/cluster/installations/host-facts';
import { oneOfEach } from '@/lib/cluster/installations/paths';
import {
  findNode,
  mayBeNode,
  type ProcessScan,
  type ScannedProcess,
  unnamedIn,
} from '@/lib/cluster/installations/process/process-scan';
import {
  portOwners,
  processOf,
  type RunningProcess,
  runningIn,
  scanProcesses,
} from '@/lib/cluster/installations/process/processes';
import type { Running } from '@/lib/cluster/installations/process/running-nodes';
import {
  type Before,
  collectEvidence,
  type Failure,
  markOutputs,
  startError,
} from '@/lib/cluster/installations/process/start-failure';
import { hostOf } from '@/lib/cluster/installations/remote';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { adviceFor, diagnose } from '@/lib/core/diagnosis/diagnose';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { startNodes } from '@/lib/protocols/dolphindb/nodes';
import type { ActionContext } from '@/lib/runs/action';
import { calledOn, errorLine } from '@/lib/runs/log-words';
import { names } from '@/lib/state/wording';
import { offline } from './await-agents';
import { isServing } from './in-service';

/** Consecutive polls in which a node's process must be missing before it counts as exited. */
const MISSES = 3;
/** An agent forks a node at once, so the start request has failed if there is no process after this long. */
const NO_PROCESS_MS = 20_000;
/** A start request may be lost in a leader change. It is repeated no sooner than this. */
const REPEAT_MS = 5000;
/** After this long without a process, the node's output is read. */
const QUICK_END_MS = 3000;
/** A leader lists a node until it misses its heartbeats, which takes eight seconds by default. */
const STALE_MS = 60_000;

interface Order {
  sentAt: number;
  /** When the leader replied. */
  at: number;
  leader: string;
  /** The leader reported an error. */
  failed?: true;
  /** The leader still listed the node, so it may have ignored or refused the request. */
  early: boolean;
}

interface Watched {
  node: NodeArgs;
  process?: RunningProcess | undefined;
  ordered?: Order;
  before?: Before;
  /** It has had a process since the request. */
  seen: boolean;
  /** A process has started since the request that may be the node, but that only its answer can identify. */
  isUnnamed?: boolean;
  misses: number;
  isListed?: boolean;
  /** The leader has listed it as offline, so a later “online” is about a new heartbeat. */
  wasDropped?: boolean;
  isUp?: boolean;
}

/** For a node that the leader lists online: false while that entry may still be its previous process's. */
export async function isBack(ctx: ActionContext, { node, process }: Running): Promise<boolean> {
  return process.ageMs > STALE_MS || isServing(node, ctx.clusterId);
}

const groupByHost = (watched: Watched[]) => groupBy(watched, ({ node }) => node.hostId);

/** Returns the error for a leader that keeps failing `startDataNode`. Its automatic restart does not need that call. */
function startRefusal(aliases: string[], error: AppError): AppError {
  const { seen = error.text.en, cannotTell } = error.detail;
  if (!cannotTell && adviceFor(seen)) return error;
  const { en, zh } = names(aliases);
  // Any other error keeps its code, because it reports a fault, such as a lost agent, and ends once that is fixed.
  return new AppError(cannotTell ? 'START-REFUSED' : error.code, {
    en: `${en} did not start, because the leader’s startDataNode failed.`,
    zh: `${zh} 未能启动：leader 执行 startDataNode 失败。`,
    seen,
    remedy: {
      en: 'Fix what DolphinDB’s error names, check that the agent is running and that no firewall blocks its port, and resume the run. If the call keeps failing, let the leader start nodes by itself. On the Config page, set datanodeRestartLevel=OFFLINE and datanodeRestartInterval=30 (130 before version 2.00.9.4) in every controller.cfg, then restart the controllers. Until you undo this, the leader also starts nodes that you stop.',
      zh: '请排除 DolphinDB 报错所指的问题，确认代理节点在运行且其端口未被防火墙拦截，再继续任务。若该调用持续失败，可让 leader 自动启动节点：在“配置”页为每个 controller.cfg 设置 datanodeRestartLevel=OFFLINE 和 datanodeRestartInterval=30（2.00.9.4 之前的版本为 130），然后重启控制节点。撤销此设置之前，您停止的节点也会被 leader 拉起。',
      targets: ['page config', 'operation restart'],
    },
    cause: error,
  });
}

/** Starts nodes through the leader, each only while it has no process, and detects when one exits. */
export class NodeStarter {
  private readonly watched: Map<string, Watched>;
  private hasFailed = false;

  constructor(
    private readonly ctx: ActionContext,
    private readonly args: LedNodesArgs,
  ) {
    this.watched = new Map(args.nodes.map((node) => [node.alias, { node, seen: false, misses: 0 }]));
  }

  /** Starts the nodes that have no process, whatever the leader lists. Returns those that are not up yet. Throws if one has failed. */
  async advance(view: LeaderView): Promise<NodeArgs[]> {
    const unlisted = offline(view, this.args.nodes);
    for (const each of this.watched.values()) {
      each.isListed = !unlisted.includes(each.node);
      each.wasDropped ||= !each.isListed;
    }
    const watched = [...this.watched.values()].filter(({ isUp, isListed }) => !isUp || !isListed);
    await Promise.all([...groupByHost(watched)].map(([hostId, group]) => this.inspectAt(hostId, group)));
    const leader = view.leader?.alias ?? '';
    const due = watched.filter((each) => each.misses > 0 && this.isDue(each, leader));
    if (due.length > 0) await this.order(due, leader);
    return watched.flatMap(({ node, isUp }) => (isUp ? [] : node));
  }

  /** Throws the error for the first node that is still missing at the deadline. */
  async giveUp(pending: NodeArgs[]): Promise<never> {
    const [node] = pending;
    const each = node && this.watched.get(node.alias);
    if (!each) throw new Error('no node is missing');
    return this.fail(each, each.misses > 0 ? (each.seen ? 'gone' : 'not-started') : 'silent');
  }

  private isDue({ ordered, seen, isListed }: Watched, leader: string): boolean {
    if (seen) return false;
    if (!ordered) return true;
    const waited = performance.now() - ordered.at;
    if (ordered.early) return waited > (isListed ? NO_PROCESS_MS : QUICK_END_MS);
    return (ordered.failed || ordered.leader !== leader) && waited > REPEAT_MS;
  }

  private async inspectAt(hostId: string, group: Watched[]): Promise<void> {
    const remote = await hostOf(this.ctx, hostId);
    const nodes = group.map(({ node }) => node);
    for (const at of oneOfEach(nodes)) {
      const here = group.filter(({ node }) => node.dir === at.dir);
      const scan = await scanProcesses(
        remote,
        at,
        here.map(({ node }) => node),
      );
      for (const each of here) this.note(each, scan);
    }
    for (const each of group) await this.evaluate(each);
  }

  private note(each: Watched, scan: ProcessScan): void {
    const { node, ordered } = each;
    const process = findNode(runningIn(scan), node);
    const isNew = ({ ageMs }: ScannedProcess): boolean =>
      ordered !== undefined && ageMs < performance.now() - ordered.sentAt + QUICK_END_MS;
    each.isUnnamed = !process && unnamedIn(scan).some((other) => isNew(other) && mayBeNode(other, node));
    each.process = process;
    each.seen ||= Boolean(process && each.ordered);
    each.misses = process || each.isUnnamed ? 0 : each.misses + 1;
  }

  private async evaluate(each: Watched): Promise<void> {
    const { node, process, isListed, wasDropped } = each;
    each.isUp = Boolean(isListed && process && (wasDropped || (await isBack(this.ctx, { node, process }))));
    if (each.seen && each.misses >= MISSES) await this.fail(each, 'gone');
    const waited = each.ordered ? performance.now() - each.ordered.at : 0;
    if (each.seen || each.isUnnamed || waited < QUICK_END_MS) return;
    // A process that exited between two polls is detected by its output.
    if (waited > NO_PROCESS_MS && !each.ordered?.early) await this.fail(each, 'not-started');
    else if (each.misses > 0 && diagnose((await this.evidence(each)).output)) await this.fail(each, 'gone');
  }

  private async order(due: Watched[], leader: string): Promise<void> {
    await Promise.all([...groupByHost(due)].map(([hostId, group]) => this.prepare(hostId, group)));
    const aliases = due.map(({ node }) => node.alias);
    // A refusal of one node fails the request for all.
    const sentAt = performance.now();
    const order: Order = { sentAt, at: sentAt, leader, early: due.some(({ isListed }) => isListed) };
    for (const each of due) each.ordered = order;
    this.ctx.log(calledOn(`startDataNode(${JSON.stringify(aliases)})`, leader));
    try {
      await onLeaderInRun(this.ctx, this.args.clusterId, this.args.controllers, (session) =>
        startNodes(session, aliases),
      );
    } catch (error) {
      // The leader may have died partway through the request, or lost the agent of a host that has just rebooted.
      // Polling the hosts shows the outcome.
      if (isDdbError(error, 'DDB-UNKNOWN-FUNCTION')) throw startRefusal(aliases, error);
      if (!isDdbError(error, 'DDB-CLOSED', 'DDB-TIMEOUT', 'DDB-UNREACHABLE', 'DDB-ERROR')) throw error;
      if (error.code === 'DDB-ERROR' && !order.early) {
        if (this.hasFailed) throw startRefusal(aliases, error);
        this.hasFailed = true;
        order.failed = true;
      }
      this.ctx.log(errorLine(error), 'err');
    }
    // The agent's time limit starts now, so that a busy leader's slow reply does not count against it.
    order.at = performance.now();
  }

  /** Marks the logs, now that the previous processes have gone, and requires free ports. */
  private async prepare(hostId: string, group: Watched[]): Promise<void> {
    const remote = await hostOf(this.ctx, hostId);
    const before = await markOutputs(
      remote,
      group.map(({ node }) => node),
    );
    for (const each of group) each.before ??= before;
    const ports = group.map(({ node }) => node.port);
    const [owner] = await portOwners(remote, ports);
    const taken = group.find(({ node }) => node.port === owner?.port)?.node;
    if (!owner || !taken) return;
    // Something else, such as datanodeRestartInterval, may have just started the node.
    if (await processOf(remote, taken)) return;
    throw await portTaken(taken, owner);
  }

  private async evidence({ node, before }: Watched) {
    return collectEvidence(await hostOf(this.ctx, node.hostId), node, before);
  }

  private async fail(each: Watched, failure: Failure): Promise<never> {
    throw startError(each.node, failure, await this.evidence(each));
  }
}
