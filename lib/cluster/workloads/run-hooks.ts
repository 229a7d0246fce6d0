import type { Text } from '@/lib/core/text';
import { losesRows, notePausedLosses } from './paused-losses';
import 'server-only';
import pMap from 'p-map';
import { collectEvidence, startError } from '@/lib/cluster/installations/process/start-failure';
import { hostOf } from '@/lib/cluster/installations/remote';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { isAccepted, tokenOf, tokensOf } from '@/lib/core/findings/consent';
import { type Finding, isQuestion } from '@/lib/core/findings/finding';
import { accept, acceptedFor } from '@/lib/runs/accepted';
import type { ActionContext } from '@/lib/runs/action';
import type { Check, Hook, RunHooks, RunHooksFactory } from '@/lib/runs/hooks';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { compareNode, missingError } from './after-start';
import { awaitGroup } from './await-groups';
import { prepareStop, recordInventory } from './before-stop';
import { type Downtime, downtimesOf, startedBefore } from './downtimes';
import { unknownFindings } from './findings';
import { missingWork, recheckNodes } from './missing';
import { groupsOf, type WorkGroup } from './quorum';
import { NODES_AT_ONCE } from './read';
import type { Workload } from './types';
import { joined } from './words';

/** Returns what a review says about the work of nodes that are to stop. */
export type WorkFindings = (cluster: ResolvedCluster, works: Workload[]) => Promise<Finding[]>;

const LISTED: Text = {
  en: 'Deck lists the streams, jobs and plugins that the stop affects.',
  zh: 'Deck 清点受停止影响的流数据、作业和插件。',
};
const BACK: Text = { en: 'Streams, jobs and plugins are back.', zh: '流数据、作业和插件已恢复。' };

const pauseKey = ({ alias }: { alias: string }): string => tokenOf({ rule: 'WORK-PAUSED', alias });

function appeared(findings: Finding[]): AppError {
  const list = joined(findings.flatMap(({ message, remedy }) => (remedy ? [message, remedy] : message)));
  return new AppError('WORK-NEW', {
    en: `Deck paused the run before a stop, because it found work that the review did not show.\n${list.en}`,
    zh: `发现了确认操作时未列出的业务，Deck 已在停止节点前暂停任务。\n${list.zh}`,
    remedy: {
      en: 'Follow the advice above first: “Resume” accepts all of this and stops the node, and asks again only if rows would be lost. After a configuration change, start the operation again instead.',
      zh: '请先按上述建议处理：点击“继续”即表示接受全部影响并停止节点，仅在会丢失数据时再次询问。若修改了配置，请重新发起操作。',
      targets: ['POST /runs/{runId}/resume'],
    },
  });
}

/** Takes an inventory before each downtime of one attempt, and compares it before the next round and at the end. */
class WorkHooks implements RunHooks {
  readonly after: Check | undefined;
  private readonly downtimes: Downtime[];
  /** The steps of a downtime share one preparation. */
  private readonly checks = new Map<PlanStep, Check>();
  private readonly compared = new Set<string>();
  private readonly unread: Workload[] = [];
  private readonly groups = new Map<string, WorkGroup>();

  constructor(
    private readonly plan: Plan,
    private readonly hasBegun: (stepKey: string) => boolean,
    private readonly findingsOf: WorkFindings,
  ) {
    this.downtimes = downtimesOf(plan);
    for (const downtime of this.downtimes.filter(({ nodes }) => nodes.length > 0)) {
      const prepare: Check = { title: LISTED, run: (ctx) => this.beforeStop(ctx, downtime) };
      for (const step of downtime.steps) this.checks.set(step, prepare);
    }
    const started = startedBefore(plan);
    this.after = started.length > 0 ? { title: BACK, run: (ctx) => this.atEnd(ctx, started) } : undefined;
  }

  before(step: PlanStep): Check[] {
    const round = this.downtimes.findIndex(({ gate }) => gate === step);
    // Before the first round, no work has had to come back.
    if (round >= 0) return [{ title: round > 0 ? BACK : null, run: (ctx) => this.beforeRound(ctx, step) }];
    return [this.checks.get(step) ?? []].flat();
  }

  private async atEnd(ctx: ActionContext, started: NodeArgs[]): ReturnType<Hook> {
    const behind = await this.awaitReturned(ctx, started);
    if (behind) ctx.log(behind.text, 'err');
    // The engine's own final check reports a node that is gone.
    await this.compare(ctx, started);
    const nodes = (await resolveCluster(ctx.clusterId)).installations.flatMap(nodesIn);
    await recheckNodes(ctx.clusterId, started, nodes);
    const rows = (await missingWork(ctx.clusterId)).filter((row) =>
      started.some(({ alias }) => alias === row.alias),
    );
    if (rows.length > 0) return missingError(rows, false);
    return behind ?? (this.unread.length > 0 ? refusalOf(unknownFindings(this.unread)) : undefined);
  }

  /** HA tables return from the Raft log, which can take long, so this comes before the comparison. */
  private async awaitReturned(ctx: ActionContext, started: NodeArgs[]): ReturnType<Hook> {
    for (const [key, group] of this.groups) {
      const nodes = (await resolveCluster(ctx.clusterId)).installations.flatMap(nodesIn);
      const members = nodes.filter(({ alias }) => group.members.includes(alias));
      const others = group.members.filter((member) => !started.some(({ alias }) => alias === member));
      const problem = await awaitGroup(ctx, group, members, others);
      if (problem) return problem;
      this.groups.delete(key);
    }
    return undefined;
  }

  /** Compares each node once. Returns those without a process. */
  private async compare(ctx: ActionContext, started: NodeArgs[]): Promise<NodeArgs[]> {
    const accepted = await acceptedFor(ctx.runId);
    const due = started.filter(
      (node) => !this.compared.has(node.alias) && !accepted.includes(pauseKey(node)),
    );
    const nodes = (await resolveCluster(ctx.clusterId)).installations.flatMap(nodesIn);
    const runs = await pMap(due, (node) => compareNode(ctx, node, nodes), { concurrency: NODES_AT_ONCE });
    for (const { alias } of due) this.compared.add(alias);
    return due.filter((_, at) => !runs[at]);
  }

  private async beforeRound(ctx: ActionContext, gate: PlanStep): ReturnType<Hook> {
    const started = startedBefore(this.plan, gate);
    if (started.length === 0) return undefined;
    const behind = await this.awaitReturned(ctx, started);
    if (behind) throw behind;
    const [gone] = await this.compare(ctx, started);
    if (gone) throw startError(gone, 'gone', await collectEvidence(await hostOf(ctx, gone.hostId), gone));
    const accepted = await acceptedFor(ctx.runId);
    const rows = (await missingWork(ctx.clusterId)).filter(
      (row) =>
        row.isNew && !accepted.includes(pauseKey(row)) && started.some(({ alias }) => alias === row.alias),
    );
    if (rows.length === 0) return undefined;
    await accept(ctx.runId, rows.map(pauseKey));
    return missingError(rows, true);
  }

  private async beforeStop(ctx: ActionContext, downtime: Downtime): ReturnType<Hook> {
    const cluster = await resolveCluster(ctx.clusterId);
    const works = await prepareStop(ctx, cluster, downtime);
    // Any later downtime of a plan that is not rolling is in the middle of a change.
    const isStable = downtime.gate !== undefined || downtime === this.downtimes[0];
    if (isStable && !downtime.steps.some(({ key }) => this.hasBegun(key))) {
      const accepted = await acceptedFor(ctx.runId);
      const open = (await this.findingsOf(cluster, works)).filter(
        (each) => isQuestion(each) && !isAccepted(each, accepted),
      );
      if (open.length > 0) {
        await accept(ctx.runId, tokensOf(open.filter((each) => !losesRows(each))));
        if (open.some(losesRows)) await notePausedLosses(ctx.runId, open.filter(losesRows));
        return appeared(open);
      }
      this.unread.push(
        ...works.filter(
          ({ problem, state, node }) => problem && state !== 'down' && node.role !== 'controller',
        ),
      );
    }
    for (const { message } of unknownFindings(works)) ctx.log(message, 'err');
    for (const { alias } of downtime.nodes) this.compared.delete(alias);
    for (const group of groupsOf(works, cluster.spec))
      this.groups.set(`${group.parameter} ${group.id}`, group);
    await recordInventory(ctx, works, cluster.installations.flatMap(nodesIn));
    return undefined;
  }
}

export const workHooks =
  (findingsOf: WorkFindings): RunHooksFactory =>
  (plan, hasBegun) =>
    new WorkHooks(plan, hasBegun, findingsOf);
