import 'server-only';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { refusalOf, toAppError } from '@/lib/core/errors/errors';
import { type Finding, forbids, isQuestion } from '@/lib/core/findings/finding';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import { checksBefore, type RunHooksFactory } from '@/lib/runs/hooks';
import { errorLine } from '@/lib/runs/log-words';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { declaredImpact } from '@/lib/runs/registry';
import { openFindings, type RuleContext, type SafetyRule } from '@/lib/runs/rules';
import { baselineHooks, beforeStages, lastObserved } from './baseline';
import { otherControllers } from './findings';
import { type JobsByNode, jobsLost, jobsName, readJobs } from './jobs';
import { olderPasswordFindings } from './older-password';
import { comparePresent, type LeaderSnapshot, restName, runningAmong } from './present';
import { type RewindPoint, rewindPointOf } from './rewind-point';
import { startAgain } from './start-again';
import {
  afterDataStops,
  rewinds,
  type StopWindow,
  starts,
  stepsIn,
  stoppedNodes,
  stops,
  stopsData,
  takesDown,
  windowBefore,
} from './stop-window';
import { Unknowns } from './unknown';

/** A rehearsal first creates the state that it later leaves. */
const changesFirst = ({ earlier }: StopWindow): boolean => stepsIn(earlier).some(starts);

/** If a run ended among its stops, nothing shows that the nodes stayed down, so each resume confirms the loss again. */
async function askedAgain(
  { runId }: RuleContext,
  target: RewindPoint,
  findings: Finding[],
): Promise<Finding[]> {
  if (!runId || (await observation(runId, restName(target)))) return findings;
  const keys = stepsIn(target.window.stages)
    .filter(stopsData)
    .map(({ key }) => key);
  const where = { id: runId, steps: { some: { key: { in: keys }, attempt: { gt: 0 } } } };
  const run = await db().run.findFirst({ where, select: { attempt: true } });
  if (!run) return findings;
  return findings.map((each) =>
    isQuestion(each) && each.accept === 'word'
      ? { ...each, covers: [...(each.covers ?? []), `attempt ${run.attempt}`] }
      : each,
  );
}

async function jobFindings(ctx: RuleContext, target: RewindPoint): Promise<Finding[]> {
  if (!target.metadata || !target.restores || !target.maySignIn) return [];
  const before = await lastObserved<JobsByNode>(ctx.clusterId, jobsName(target.backupId));
  if (!before) return [];
  // The review of the nodes' work reports those that do not list their jobs (WORK-UNKNOWN).
  return jobsLost(before, (await new Unknowns(ctx).attempt('jobs', readJobs(ctx.clusterId))) ?? []);
}

async function review(ctx: RuleContext): Promise<Finding[]> {
  const window = ctx.pending.some(rewinds) && windowBefore(ctx.plan, rewinds);
  const isPending = ({ key }: PlanStep): boolean => ctx.pending.some((step) => step.key === key);
  if (!window || (changesFirst(window) && stepsIn(window.earlier).some(isPending))) return [];
  const target = await rewindPointOf(ctx, ctx.plan, window);
  const blockers = otherControllers(target);
  if (blockers.length > 0) return blockers;
  const { findings } = await comparePresent(ctx, target, stepsIn(window.stages).filter(isPending));
  return [
    ...(await jobFindings(ctx, target)),
    ...(await askedAgain(ctx, target, findings)),
    ...(target.metadata && target.takenAt ? await olderPasswordFindings(ctx.clusterId, target.takenAt) : []),
  ];
}

/** Compares before anything is disturbed, when the data nodes have stopped, and when all have. */
const compareHooks: RunHooksFactory = (plan, hasBegun, wasDone) => {
  const window = windowBefore(plan, rewinds);
  const isOpen = ({ key }: PlanStep): boolean => !wasDone(key);
  const next = plan.stages.find(({ steps }) => steps.filter(rewinds).some(isOpen));
  if (!window || !next) return undefined;
  const { earlier, stages } = window;
  const disrupts = ({ steps }: PlanStage): boolean =>
    steps.some((step) => declaredImpact(step) === 'disruptive');
  const first = stages.find(({ steps }) => steps.some(isOpen));
  const checked = [
    ...(changesFirst(window) ? [] : earlier.filter(disrupts)),
    first,
    ...afterDataStops(window),
    stages[stages.findLastIndex(({ steps }) => steps.some(stops)) + 1],
    next,
  ].filter((stage) => stage !== undefined);
  let target: RewindPoint | undefined;
  let reading: LeaderSnapshot | undefined;
  /** The nodes to start again if the run halts before the cluster is at rest. */
  let serving: NodeArgs[] = [];

  const title = {
    en: 'Going back undoes no more than you accepted.',
    zh: '回退所撤销的内容未超出已确认的范围。',
  };
  return beforeStages(checked, title, async (ctx, stage) => {
    target ??= await rewindPointOf(ctx, plan, window);
    const ahead = stages.filter((each) => plan.stages.indexOf(each) >= plan.stages.indexOf(stage));
    const present = await comparePresent(ctx, target, stepsIn(ahead).filter(isOpen), reading);
    const open = await openFindings(ctx.runId, [...otherControllers(target), ...present.findings]);
    if (open.length > 0) {
      if (serving.some(holdsMetadata) && !open.some(forbids))
        await startAgain(ctx, stepsIn(stages).filter(takesDown), serving).catch((error: unknown) =>
          ctx.log(errorLine(toAppError(error)), 'err'),
        );
      throw refusalOf(open);
    }
    reading = present.reading;
    if (present.atRest) {
      serving = [];
      await saveObservation(ctx.runId, restName(target), present.atRest);
    } else if (stage === first && !next.steps.some(({ key }) => hasBegun(key))) {
      serving = await runningAmong(ctx, plan, stoppedNodes(stepsIn(stages)), new Unknowns(ctx));
    }
  });
};

/** Before a plan puts older metadata or configuration back, names what that would undo and requires consent to it. */
export const rewindRule: SafetyRule = {
  name: 'rewind',
  review,
  hooks(...attempt) {
    const both = [compareHooks, baselineHooks].flatMap((hooks) => hooks(...attempt) ?? []);
    return { before: (step) => checksBefore(both, step) };
  },
};
