import 'server-only';
import { setMaxListeners } from 'node:events';
import pMap from 'p-map';
import { askingOnce } from '@/lib/core/async/answers';
import { type AppError, findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { distinctFindings } from '@/lib/core/findings/merge-findings';
import { groupBy } from '@/lib/core/group-by';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { ActionContext, Needs } from './action';
import { runRedactor } from './connections';
import { productDeps, type RunDeps, reviewDeps } from './deps';
import { unmetNeeds } from './needs';
import { oversizedFiles } from './oversized-files';
import type { Plan, PlanStep } from './plan';
import { planSteps } from './plan-schema';
import { PreviewHosts } from './preview-hosts';
import { bindStep, checkBeforeResume, effectsOf } from './registry';
import type { ReviewContext } from './review-context';
import { openFindings, ruleFindings } from './rules';
import { awaitWithGrace, stopScope } from './stop';

const HOSTS_AT_ONCE = 20;
const STEPS_AT_ONCE = 6;
const REVIEW_MS = 120_000;
const GRACE_MS = 1000;

type Context = Omit<ActionContext, 'step'>;

/** The checks of one host. Steps on the whole cluster have no host. */
interface HostChecks {
  hostId: string | undefined;
  steps: PlanStep[];
  needs: Needs[];
}

function checksByHost(steps: PlanStep[], stops: boolean): HostChecks[] {
  // The plan itself creates the directories on these hosts.
  const bare = steps.filter((step) => effectsOf(step).reinstalls.length > 0).map(({ hostId }) => hostId);
  const needs = steps.flatMap((step) => {
    const own = bindStep(step).needs();
    // A plan that stops nodes checks every host first, because an unreachable one would leave the nodes down.
    const all = stops && step.hostId ? [{}, ...own] : own;
    return all.map(({ hostId = step.hostId, ...need }: Needs) => ({
      ...need,
      hostId,
      ...(bare.includes(hostId) && { writable: [] }),
    }));
  });
  const needsOf = groupBy(needs, ({ hostId }) => hostId);
  const stepsOf = groupBy(steps, ({ hostId }) => hostId);
  return [...new Set([...stepsOf.keys(), ...needsOf.keys()])].map((hostId) => ({
    hostId,
    steps: stepsOf.get(hostId) ?? [],
    needs: needsOf.get(hostId) ?? [],
  }));
}

/** A host that does not respond is waited for only once. */
function connectingOnce(connect: Context['connect']): Context['connect'] {
  const connections = new Map<string, Promise<HostConnection>>();
  return (hostId) => {
    const connection = connections.get(hostId) ?? connect(hostId);
    connections.set(hostId, connection);
    return connection;
  };
}

const stopsOrStarts = (step: PlanStep): boolean =>
  effectsOf(step).stops.length + effectsOf(step).starts.length > 0;

async function checkHost(ctx: Context, plan: Plan, { hostId, steps, needs }: HostChecks): Promise<Finding[]> {
  const found = new Map<PlanStep, Finding[]>();
  const check = async (step: PlanStep): Promise<void> => {
    found.set(step, (await bindStep(step).preflight?.({ ...ctx, step, plan })) ?? []);
  };
  const conn = hostId && needs.length > 0 ? await ctx.connect(hostId) : undefined;
  const [unmet] = await Promise.all([
    conn ? unmetNeeds(conn, needs, ctx.signal) : [],
    pMap(steps.filter(stopsOrStarts), check, { concurrency: STEPS_AT_ONCE }),
  ]);
  // The other checks run one at a time. They look for processes that use a directory, and would find each other.
  for (const step of steps) if (!stopsOrStarts(step)) await check(step);
  return [...unmet, ...steps.flatMap((step) => found.get(step) ?? [])];
}

/** For a run that stops nothing, an unchecked host is only a warning: the run may still succeed on the other hosts. */
function unchecked(error: AppError, host: string | undefined, stops: boolean): Finding {
  return { ...findingOf(error), severity: stops ? 'error' : 'warning', ...(host && { host }) };
}

/** Checks what these steps of a plan need from their hosts. Changes nothing. */
export async function preflight(base: Context, plan: Plan, steps: PlanStep[]): Promise<Finding[]> {
  const ctx = { ...base, connect: connectingOnce(base.connect) };
  const stops = steps.some((step) => effectsOf(step).stops.length > 0);
  const found = await askingOnce(() =>
    pMap(
      checksByHost(steps, stops),
      (checks) =>
        checkHost(ctx, plan, checks).catch((error: unknown) => {
          ctx.signal.throwIfAborted();
          if (!isAppError(error)) throw error;
          return [unchecked(error, checks.steps[0]?.host, stops)];
        }),
      { concurrency: HOSTS_AT_ONCE },
    ),
  );
  return distinctFindings(found.flat());
}

/** Runs the preflight check and the safety rules for a plan that has no run yet. */
export function preflightPlan(clusterId: string, plan: Plan, context?: ReviewContext): Promise<Finding[]> {
  const steps = planSteps(plan);
  // One after the other, or the preflight check would mistake the rules' commands for other users of the files.
  return checkOutsideRun({ clusterId, runId: '', plan }, reviewDeps(), async (ctx) => [
    ...oversizedFiles(steps),
    ...(await preflight(ctx, plan, steps)),
    ...(await hazards(ctx, plan, steps, context)),
  ]);
}

/** Returns what blocks the remaining steps of a run, and their hazards that nobody has accepted yet. */
export function reviewResume(
  run: Reviewed,
  pending: PlanStep[],
  deps: RunDeps = productDeps(),
): Promise<Finding[]> {
  return checkOutsideRun(run, deps, async (ctx) => {
    const found: Finding[] = [];
    for (const step of pending) found.push(...(await checkBeforeResume({ ...ctx, step, plan: run.plan })));
    return openFindings(run.runId, [...found, ...(await hazards(ctx, run.plan, pending))]);
  });
}

async function hazards(
  ctx: Context,
  plan: Plan,
  pending: PlanStep[],
  context?: ReviewContext,
): Promise<Finding[]> {
  const step = pending[0] ?? planSteps(plan).at(-1);
  return step ? ruleFindings({ ...ctx, step, plan, pending, context }) : [];
}

interface Reviewed {
  clusterId: string;
  runId: string;
  plan: Plan;
}

/** Runs a check outside a run, over connections of its own. */
async function checkOutsideRun(
  { clusterId, runId, plan }: Reviewed,
  deps: RunDeps,
  check: (ctx: Context) => Promise<Finding[]>,
): Promise<Finding[]> {
  const over = new AbortController();
  const scope = stopScope(over.signal, REVIEW_MS);
  const { signal } = scope;
  setMaxListeners(0, signal);
  const hosts = new PreviewHosts(deps, signal, planSteps(plan));
  const ctx: Context = {
    runId,
    clusterId,
    signal,
    log: () => undefined,
    progress: () => undefined,
    connect: (hostId) => hosts.get(hostId, signal),
  };
  try {
    const found = await awaitWithGrace(
      scope.run(() => askingOnce(() => check(ctx))),
      signal,
      GRACE_MS,
    );
    const redact = runRedactor([], [], plan);
    return found.map((each) => (each.seen ? { ...each, seen: redact(hosts.redact(each.seen)) } : each));
  } finally {
    // Abort first, because releasing a shared connection does not stop the commands on it.
    over.abort();
    scope.end();
    hosts.close();
  }
}
