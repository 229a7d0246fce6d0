import 'server-only';
import { survey } from '@/lib/cluster/installations/sessions/survey';
import { allowRunRetry } from '@/lib/cluster/records/rejected-logins';
import { fullAccess } from '@/lib/core/access/access';
import { refusalOf } from '@/lib/core/errors/errors';
import { forRole } from '@/lib/core/findings/cannot-tell-findings';
import { tokensOf, wordFor } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { requireMaintenanceRole } from '@/lib/operations/maintenance/role';
import {
  type Consent,
  decide,
  examineWhole,
  type Operation,
  type Review,
  requireConsent,
  reviewOf,
  startExamined,
} from '@/lib/operations/operation';
import { maskedParameters } from '@/lib/operations/review/asked';
import { requireReach } from '@/lib/operations/review/reach';
import { auditedRefusal, refusalFor } from '@/lib/operations/review/refusal';
import { predictResumeOutcome } from '@/lib/operations/review/resume-outlook';
import { whyRefused } from '@/lib/platform/audit/denied';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { type Kind, operations } from '@/lib/registry/kinds';
import type { Clearance } from '@/lib/runs/guards';
import { requireRoleFor } from '@/lib/runs/guards';
import { outlineOf } from '@/lib/runs/outline';
import type { Plan } from '@/lib/runs/plan';
import { reviewResume } from '@/lib/runs/preflight';
import { noteOutdatedPlan } from '@/lib/runs/resumable';
import { remainingWork, resumeRun } from '@/lib/runs/resume';
import { auditRun } from '@/lib/runs/store';
import { resumeFindings } from '@/lib/safety/state-guard';
import type { Freeze } from './calendar';
import { planChanged } from './errors';
import { overriddenFreeze, stillApproved } from './guard';
import { impactOf } from './impact';
import { basisOf, choicesOf } from './review-basis';
import type { StoredReview } from './schemas';

/** What a user asks for: an operation, or resuming a run. */
export type Intent = { kind: Kind; input: unknown } | { kind: 'resume'; input: { runId: string } };

/** An intent as it would be carried out now. */
export interface ExaminedIntent {
  clusterId: string;
  /** The steps that would run. */
  plan: Plan;
  review: Review<unknown>;
  /** A hash of what the review rests on. */
  basis: string;
  /** An earlier approval covers it. */
  approved: boolean;
  /** The current freeze, if an earlier override covers it. */
  overridden?: Freeze | undefined;
  /** Returns what an approval covers, to be fingerprinted. Throws the first finding that blocks the plan. */
  work(): unknown;
  requireConsent(consent: Consent, actor: Actor): Promise<void>;
  start(actor: Actor, clearance: Clearance, also: (tx: Tx, runId: string) => Promise<void>): Promise<string>;
}

const all: Record<Kind, Operation<{ clusterId: string }, unknown, unknown>> = operations;

/** Every examination has its own id and time, so fingerprints are taken from a plan made with these. */
const FIXED = { id: '00000000-0000-4000-8000-000000000000', at: '2000-01-01T00:00:00.000Z' };

/** Blockers that do not pass: what the input names has changed or is gone. */
const OUTDATED = [
  'BACKUP-GONE',
  'CONFIG-CHANGED',
  'CONFIG-CONFLICT',
  'DEPLOY-PACKAGE-CHANGED',
  'LICENCE-CHANGED',
  'MAINTENANCE-HOST-GONE',
  'OPERATE-GONE',
  'PACKAGE-GONE',
  'PLUGIN-FILE-GONE',
  'REPAIR-CHANGED',
  'SETUP-BACK-CHANGED',
  'UPGRADE-CHANGED',
];

/** Parses an operation's input. Throws if it names something that the actor may not use. */
export async function reachedInput(kind: Kind, given: unknown, actor: Actor): Promise<{ clusterId: string }> {
  const input = all[kind].input.parse(given);
  await requireReach(actor.access ?? fullAccess, input, all[kind]);
  return input;
}

async function operationSubject(kind: Kind, given: unknown, actor: Actor): Promise<ExaminedIntent> {
  const operation = all[kind];
  const input = await reachedInput(kind, given, actor);
  const choices = await choicesOf(input.clusterId);
  const examined = await examineWhole(operation, input);
  // The operation's own role was checked with its reach. This is the role that its steps need.
  if (!operation.policy.role) requireRoleFor(examined.plan, actor);
  return {
    clusterId: input.clusterId,
    plan: examined.plan,
    review: reviewOf(operation, examined),
    basis: basisOf(choices, examined.summary?.handEdits),
    approved: false,
    work() {
      const blockers = examined.findings.filter(forbids);
      if (blockers.some(({ rule }) => OUTDATED.includes(rule))) throw planChanged();
      if (blockers.length > 0) throw refusalOf(blockers);
      return decide(operation, { ...examined.opCase, ...FIXED }).plan;
    },
    requireConsent: (consent, actor) => requireConsent(operation, examined, consent, actor),
    start: (actor, clearance, also) => startExamined(operation, examined, actor, { clearance, also }),
  };
}

async function resumeSubject(runId: string, user: Actor): Promise<ExaminedIntent> {
  const { clusterId, status, attempt, plan, whole, pending } = await remainingWork(runId);
  requireRoleFor(whole, user);
  const { name } = await db().cluster.findUniqueOrThrow({
    where: { id: clusterId },
    select: { name: true },
  });
  const choices = await choicesOf(clusterId);
  const refusals = await resumeFindings(clusterId, runId);
  const run = { clusterId, runId, plan: whole };
  const checked = refusals.length > 0 ? refusals : await reviewResume(run, pending);
  const blockers = checked.filter(forbids);
  const ahead = blockers.length > 0 ? undefined : await predictResumeOutcome(run, pending);
  const findings = [...checked, ...(ahead?.hazards ?? [])];
  await noteOutdatedPlan(runId, attempt, blockers);
  const word = wordFor(findings, name);
  const title = { en: `Resume “${plan.title.en}”`, zh: `继续执行“${plan.title.zh}”` };
  return {
    clusterId,
    plan: { ...plan, title },
    review: {
      findings,
      ...(blockers.length > 0 ? { stages: [] } : { summary: ahead?.summary, stages: outlineOf(plan) }),
      ...(word && { word }),
    },
    basis: basisOf(choices, ahead?.summary?.handEdits),
    // The approver has not seen the open findings.
    approved: findings.length === 0 && (await stillApproved(db(), runId, status)),
    overridden: await overriddenFreeze(db(), clusterId, runId, status),
    work() {
      if (blockers.length > 0) throw refusalOf(blockers);
      return { attempt, plan };
    },
    async requireConsent(consent, actor) {
      const shown = forRole(findings, actor.role);
      const refused = refusalFor(shown, consent, name);
      if (!refused) return;
      const details = whyRefused(auditedRefusal(refused, shown));
      await auditRun(db(), runId, { action: 'run.resume', outcome: 'refused', details }, actor);
      throw refused;
    },
    async start(actor, clearance, also) {
      await allowRunRetry(runId);
      await resumeRun({ runId, actor, accepted: tokensOf(findings), clearance, also });
      return runId;
    },
  };
}

/** As `examineIntent`, for an approver, who answers only for the request's own cluster. */
export function examineForCluster(intent: Intent, actor: Actor): Promise<ExaminedIntent> {
  return intent.kind === 'resume'
    ? survey(() => resumeSubject(intent.input.runId, actor))
    : operationSubject(intent.kind, intent.input, actor);
}

/** Checks and plans an intent within the actor's permissions. Changes nothing. */
export async function examineIntent(intent: Intent, actor: Actor): Promise<ExaminedIntent> {
  const subject = await examineForCluster(intent, actor);
  await requireMaintenanceRole(actor.access ?? fullAccess, subject.clusterId, subject.plan);
  return subject;
}

/** Returns an input without secrets, as pairs of name and value. */
export function parametersOf(input: unknown): StoredReview['parameters'] {
  return maskedParameters(input).map(([name, value]) => [
    name,
    typeof value === 'string' ? value : JSON.stringify(value),
  ]);
}

/** Returns what the approver needs to see. */
export function storedReview(
  { input }: Intent,
  { review, plan }: ExaminedIntent,
  estimateMs: number,
): StoredReview {
  // Operations that show file differences or consequences all use these two names.
  const { diffs = [], meaning } = (review.shown ?? {}) as Partial<StoredReview>;
  return {
    findings: review.findings,
    summary: review.summary,
    stages: review.stages,
    diffs,
    meaning,
    parameters: parametersOf(input),
    disruptive: impactOf(plan) === 'disruptive',
    isRoutine: impactOf(plan) === 'routine',
    estimateMs,
  };
}
