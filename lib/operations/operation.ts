import 'server-only';
import { randomUUID } from 'node:crypto';
import { compatibilityFindings } from '@/lib/cluster/compatibility/check';
import { survey } from '@/lib/cluster/installations/sessions/survey';
import { freshState } from '@/lib/cluster/observe/fresh';
import { type Guesses, presuming } from '@/lib/cluster/observe/presume';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { withOwnCommands } from '@/lib/cluster/rollout/own-commands';
import { askingOnce } from '@/lib/core/async/answers';
import { refusalOf } from '@/lib/core/errors/errors';
import { forRole } from '@/lib/core/findings/cannot-tell-findings';
import { type Consent, tokensOf, wordFor } from '@/lib/core/findings/consent';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { renewLogins } from '@/lib/inventory/hosts/connections';
import { withUnstoredAddresses } from '@/lib/inventory/hosts/unstored-addresses';
import type { Actor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import { steadyNow } from '@/lib/platform/db/steady-clock';
import { auditRefused, type CreateRunInput, createRun } from '@/lib/runs/create';
import { outlineOf, previewOf } from '@/lib/runs/outline';
import type { PlanPreview, PlanSummary, StageOutline } from '@/lib/runs/outline-view';
import type { Plan } from '@/lib/runs/plan';
import { preflightPlan } from '@/lib/runs/preflight';
import type { ReviewContext } from '@/lib/runs/review-context';
import { recordServingNodes } from '@/lib/safety/keep-serving/recheck';
import { requireNotDestroyed, withRefusals } from '@/lib/safety/state-guard';
import { mayPreload } from '@/lib/safety/work-review/later-starts';
import { reviewWork } from '@/lib/safety/work-review/review';
import { requireSupport } from '@/lib/state/refusals/layout';
import type { Asked, Case, Operation, Prerequisites } from './definition';
import { arrivalFindings } from './review/arrivals';
import { auditedStart } from './review/asked';
import { blockedAgentFindings } from './review/blocked-agents';
import { downtimeFindings } from './review/downtime';
import { expectedDuration } from './review/duration';
import { waitingWorkFindings } from './review/ended-work';
import { withLayoutDowntime } from './review/layout-downtime';
import { lostAddressFindings, withPresentLabels } from './review/lost-address';
import type { Outlook } from './review/outlook';
import { predictOutcome } from './review/predict-outcome';
import { auditedRefusal, refusalFor } from './review/refusal';
import { unknownMemberFindings } from './review/unknown-members';
import { afterWaivers } from './review/waivers';
import { noLoginFindings } from './review/watched-only';

export type { Case, Consent, Operation, Prerequisites };

export interface Review<S> {
  /** Absent while there is a blocker. */
  summary?: PlanSummary;
  findings: Finding[];
  /** The word that the user must type to confirm. */
  word?: string;
  /** Empty while there is a blocker. */
  stages: StageOutline[];
  shown?: S;
}

/** An operation's case with its findings and plan. */
interface Examined<I, F> {
  opCase: Case<I, F>;
  findings: Finding[];
  word: string | undefined;
  plan: Plan;
  summary?: PlanSummary | undefined;
}

/** Validates a case and plans it. The plan has no stages while there is a blocker. Pure. */
export function decide<I extends Asked, F, S>(
  operation: Operation<I, F, S>,
  opCase: Case<I, F>,
): { findings: Finding[]; plan: Plan } {
  const evaluated = operation.validate(opCase);
  const requested = evaluated.some(forbids) ? [] : operation.plan(opCase);
  const withoutLogin = operation.checksLogins ? [] : noLoginFindings(opCase.cluster, requested);
  const findings = [...evaluated, ...withoutLogin];
  const stages = withoutLogin.length > 0 ? [] : withOwnCommands(requested, opCase.cluster.decisions);
  const plan: Plan = { version: 1, kind: operation.kind, title: operation.title(opCase), stages };
  return { findings, plan: operation.complete?.(opCase) ? { ...plan, complete: true } : plan };
}

async function examine<I extends Asked, F, S>(operation: Operation<I, F, S>, input: I, guesses?: Guesses) {
  const cluster = await resolveCluster(input.clusterId);
  await requireNotDestroyed(cluster.id, operation.kind);
  requireSupport(operation.name ?? operation.kind, cluster);
  await renewLogins(cluster.id);
  const at = steadyNow().toISOString();
  const located = await operation.locate?.(cluster, input);
  const views: ReviewContext['views'] = new Map();
  const state = await freshState(cluster, { views, guesses });
  const context = { state, views };
  const facts = await operation.gatherFacts(cluster, input, context, located);
  const opCase = { id: randomUUID(), at, cluster, state, input, facts };
  const decided = decide(operation, opCase);
  const first = decided.plan.stages.length > 0 ? await operation.prerequisites?.(opCase) : undefined;
  const gate = first ?? { findings: [], stages: [] };
  const findings = [...decided.findings, ...gate.findings];
  const stages = gate.findings.some(forbids) ? [] : [...gate.stages, ...decided.plan.stages];
  const plan = { ...decided.plan, stages };
  return { opCase, findings, word: wordFor(findings, cluster.name), plan, context };
}

/** These checks do not depend on each other, so they run together. */
async function checkPlan<I extends Asked, F, S>(
  operation: Operation<I, F, S>,
  opCase: Case<I, F>,
  plan: Plan,
  known: Finding[],
  context: ReviewContext,
): Promise<{ findings: Finding[]; summary: PlanSummary; outlook: Outlook }> {
  const { cluster } = opCase;
  const next = operation.nextConfig?.(opCase);
  const [predicted, onHosts, asRecorded, duration, ended, agents] = await Promise.all([
    predictOutcome(opCase, plan, { known, target: operation.leaves?.(opCase) }),
    preflightPlan(cluster.id, plan, context),
    reviewWork(cluster, plan, context, { next }),
    expectedDuration(cluster.id, plan),
    waitingWorkFindings(cluster.id, plan),
    blockedAgentFindings(cluster, opCase.state, plan),
  ]);
  const seen = predicted.summary.handEdits?.map((edit) => JSON.stringify(edit)) ?? [];
  // A hand edit may be the only thing that preloads plugins.
  const isNew = mayPreload(cluster, { seen }) && !mayPreload(cluster, { next });
  const ofWork = isNew ? await reviewWork(cluster, plan, context, { next, seen }) : asRecorded;
  const arrivals = await arrivalFindings(cluster, predicted.after, plan);
  const downtime = downtimeFindings(cluster, predicted.outlook, known, operation.asksForOutage?.(opCase));
  return {
    findings: [...arrivals, ...downtime, ...onHosts, ...ofWork, ...ended, ...agents, ...predicted.notes],
    summary: { ...predicted.summary, ...(duration && { duration }) },
    outlook: predicted.outlook,
  };
}

/** Like `examine`, then checks the whole plan against the operation table, the server's capabilities, what its steps need from the hosts, and the work on the nodes that it stops. */
async function examinePlan<I extends Asked, F, S>(
  operation: Operation<I, F, S>,
  input: I,
  guesses?: Guesses,
): Promise<Examined<I, F>> {
  const { context, ...examined } = await examine(operation, input, guesses);
  const { plan } = examined;
  const request = { operation: operation.name ?? operation.kind, input };
  const { state } = examined.opCase;
  const findings = [
    ...withRefusals(state, request, examined),
    ...unknownMemberFindings(state, plan),
    ...lostAddressFindings(state, plan),
  ];
  if (findings.some(forbids)) return { ...examined, findings, plan: { ...plan, stages: [] } };
  const before = await compatibilityFindings(input.clusterId, plan);
  const checked = before.some(forbids)
    ? undefined
    : await checkPlan(operation, examined.opCase, plan, findings, context);
  const more = [...before, ...(checked?.findings ?? [])];
  const { cluster } = examined.opCase;
  const found = await afterWaivers(cluster, [
    ...more.filter(forbids),
    ...findings,
    ...more.filter((each) => !forbids(each)),
  ]);
  const all = checked ? withLayoutDowntime(cluster, checked.outlook, found) : found;
  const stages = more.some(forbids) ? [] : plan.stages;
  return {
    ...examined,
    summary: checked?.summary,
    findings: all,
    word: wordFor(all, cluster.name),
    plan: withPresentLabels(state, { ...plan, stages }),
  };
}

/** Runs one review, which may include a dry run. */
export const reviewing = <T>(work: () => Promise<T>): Promise<T> =>
  withUnstoredAddresses(() => askingOnce(work));

/** Returns an operation's case with all findings of its review. It waits only once for a host that does not respond. */
export const examineWhole = <I extends Asked, F, S>(
  operation: Operation<I, F, S>,
  input: I,
): Promise<Examined<I, F>> =>
  reviewing(() => survey(() => presuming((guesses) => examinePlan(operation, input, guesses))));

/** Returns what an operation would do, or what blocks it. Read-only. Throws the errors of `resolveCluster` and `gatherFacts`. */
export async function review<I extends Asked, F, S>(
  operation: Operation<I, F, S>,
  input: I,
): Promise<Review<S>> {
  return reviewOf(operation, await examineWhole(operation, input));
}

/** Returns the review that the user sees for an examined operation. Pure. */
export function reviewOf<I extends Asked, F, S>(
  operation: Operation<I, F, S>,
  { opCase, findings, word, plan, summary }: Examined<I, F>,
): Review<S> {
  const shown = operation.show?.(opCase);
  const own = summary && !findings.some(forbids) && (operation.summary?.(opCase, findings) ?? {});
  const opening = own && { summary: { ...summary, ...(own.interrupts && { clients: undefined }), ...own } };
  return { ...opening, findings, stages: outlineOf(plan), ...(word && { word }), ...(shown && { shown }) };
}

function requireUnblockedPlan<I, F>({ findings, plan }: Examined<I, F>): Plan {
  const against = findings.filter(forbids);
  if (against.length > 0) throw refusalOf(against);
  return plan;
}

/** Returns an operation's plan. Throws with the rule of the first blocking finding. */
export async function planOf<I extends Asked, F, S>(operation: Operation<I, F, S>, input: I): Promise<Plan> {
  return requireUnblockedPlan(await reviewing(() => survey(() => examine(operation, input))));
}

/** Returns the dry run: what every step would do now. Throws for any finding that blocks the review. */
export async function dryRun<I extends Asked, F, S>(
  operation: Operation<I, F, S>,
  input: I,
): Promise<PlanPreview> {
  return reviewing(async () =>
    previewOf(input.clusterId, requireUnblockedPlan(await examineWhole(operation, input))),
  );
}

/** If a finding is blocking or unaccepted, audits the rejection and throws with that finding's rule. */
export async function requireConsent<I extends Asked, F, S>(
  { kind }: Operation<I, F, S>,
  { opCase, findings, plan }: Examined<I, F>,
  consent: Consent,
  actor: Actor,
): Promise<void> {
  const shown = forRole(findings, actor.role);
  const refused = refusalFor(shown, consent, opCase.cluster.name);
  if (!refused) return;
  const asked = auditedStart(opCase.input);
  const why = auditedRefusal(refused, shown);
  await auditRefused({ clusterId: opCase.cluster.id, kind, plan, actor, asked }, opCase.cluster.name, why);
  throw refused;
}

/**
 * Starts the run of an operation that has passed `requireConsent`, and returns its id. Throws the errors of
 * `createRun`.
 */
export function startExamined<I extends Asked, F, S>(
  { kind, record, show }: Operation<I, F, S>,
  { opCase, plan, findings }: Examined<I, F>,
  actor: Actor,
  { clearance, also }: Pick<CreateRunInput, 'clearance' | 'also'> = {},
): Promise<string> {
  const rows = async (tx: Tx, id: string) => {
    await record?.(tx, opCase, { id, actor });
    await recordServingNodes(tx, id, plan, opCase.state);
    await also?.(tx, id);
  };
  const accepted = tokensOf(findings);
  const asked = auditedStart(opCase.input, show?.(opCase));
  return createRun({
    clusterId: opCase.cluster.id,
    kind,
    plan,
    accepted,
    actor,
    asked,
    clearance,
    also: rows,
  });
}

/** Reviews again, starts the run and returns its id. For Deck's own jobs: users go through `startOperation`, which can also wait for approval. */
export async function begin<I extends Asked, F, S>(
  operation: Operation<I, F, S>,
  input: I,
  consent: Consent,
  actor: Actor,
): Promise<string> {
  const examined = await examineWhole(operation, input);
  await requireConsent(operation, examined, consent, actor);
  return startExamined(operation, examined, actor);
}
