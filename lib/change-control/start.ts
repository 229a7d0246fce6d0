import 'server-only';
import { readEnvironment } from '@/lib/cluster/records/environment';
import { isAppError } from '@/lib/core/errors/errors';
import { forRole } from '@/lib/core/findings/cannot-tell-findings';
import { isCovered } from '@/lib/core/findings/consent';
import { forbids, isQuestion } from '@/lib/core/findings/finding';
import type { Environment } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import type { Consent, Review } from '@/lib/operations/operation';
import { ENDS_WORK } from '@/lib/operations/review/ended-work';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Kind } from '@/lib/registry/kinds';
import { auditRefused } from '@/lib/runs/create';
import type { RunKind } from '@/lib/state/operation-table';
import { freezeAt } from './calendar';
import { controlFindings, controlOf, estimateMs, needsApproval } from './control';
import { frozen } from './errors';
import { type ExaminedIntent, examineIntent, type Intent } from './intent';
import { requireBasis } from './review-basis';
import { rulesOf } from './rules';
import type { Control, PageOptions, Started, StartOptions } from './schemas';
import { insertRequest } from './store';
import { blockingFreeze, overrideOf, startTimeOf } from './timing';

/** Stores more rows in the transaction that stores the run or the request. */
type Also = (tx: Tx, started: Started) => Promise<void>;

export type ControlledReview = Review<unknown> & {
  title: Text;
  /** Only shown: no token, basis or stored request depends on it. */
  environment?: Environment | undefined;
  control: Control;
  basis?: string;
  /** The cluster's id, if the user may waive its checks. */
  waivesOn?: string;
};

export type PageOutcome =
  | Started
  | { state: 'held'; clusterId: string; review: ControlledReview; needsConsent?: true };

export async function reviewSubject(
  subject: ExaminedIntent,
  actor: Actor,
  at = new Date(),
): Promise<ControlledReview> {
  const rules = await rulesOf(subject.clusterId);
  const control = await controlOf(rules, subject, actor);
  const more = controlFindings(control, at.getTime(), rules.timeZone);
  const { review, plan } = subject;
  return {
    ...review,
    findings: [...forRole(review.findings, actor.role), ...more],
    title: plan.title,
    environment: await readEnvironment(subject.clusterId),
    basis: subject.basis,
    control,
    ...(actor.role === 'administrator' && { waivesOn: subject.clusterId }),
  };
}

/** Reviews an operation or a resume, including freezes and approval at `startAt` (default: now). Changes nothing. */
export async function reviewOperation(
  { startAt, ...intent }: Intent & Pick<StartOptions, 'startAt'>,
  actor: Actor,
): Promise<ControlledReview> {
  const at = startTimeOf(startAt);
  return reviewSubject(await examineIntent(intent, actor), actor, at);
}

/** Decides whether a run must wait, and rejects early what a freeze would block. `changeGuard` makes the final decision. */
export async function termsOf(subject: ExaminedIntent, options: StartOptions, actor: Actor) {
  const { clusterId, plan } = subject;
  const startAt = startTimeOf(options.startAt);
  const rules = await rulesOf(clusterId);
  const approval = needsApproval(rules, subject);
  const freeze = blockingFreeze(rules, subject, startAt);
  try {
    const override = await overrideOf(clusterId, freeze, options.overrideReason, actor);
    // An approver can still choose a later time.
    if (freeze && !override && !approval) throw frozen(freeze, rules.timeZone);
    return { needsApproval: approval, startAt, override };
  } catch (error) {
    const { name } = await db().cluster.findUniqueOrThrow({
      where: { id: clusterId },
      select: { name: true },
    });
    if (isAppError(error))
      await auditRefused({ clusterId, kind: plan.kind as RunKind, plan, actor }, name, error);
    throw error;
  }
}

/** A blocker says more than that the review is out of date. */
function requireCurrent({ review, basis }: ExaminedIntent, reviewed: string | undefined): void {
  if (!review.findings.some(forbids)) requireBasis(basis, reviewed);
}

interface Confirmed {
  intent: Intent;
  subject: ExaminedIntent;
}

type Given = StartOptions & Pick<PageOptions, 'basis'>;

async function confirmed(intent: Intent, consent: Consent, actor: Actor, basis?: string): Promise<Confirmed> {
  const subject = await examineIntent(intent, actor);
  requireCurrent(subject, basis);
  await subject.requireConsent(consent, actor);
  return { intent, subject };
}

export async function start(
  it: Confirmed,
  options: StartOptions,
  user: Actor,
  also?: Also,
): Promise<Started> {
  const { subject, intent } = it;
  // Some operations also take the note in their input.
  const { note = '' } = intent.input as { note?: string };
  const actor = { ...user, note: user.note || note };
  const terms = await termsOf(subject, options, actor);
  if (!terms.needsApproval && !terms.startAt) {
    const started = (runId: string): Started => ({ runId, state: 'started' });
    return started(
      await subject.start(actor, { override: terms.override }, async (tx, id) => also?.(tx, started(id))),
    );
  }
  const request = {
    ...it,
    ...terms,
    note: actor.note,
    estimateMs: await estimateMs(subject),
  };
  return db().$transaction(async (tx) => {
    const waiting: Started = { requestId: await insertRequest(tx, request, actor), state: 'waiting' };
    await also?.(tx, waiting);
    return waiting;
  });
}

/** Starts an operation's run, or stores a request that waits for approval or its start time. The caller checks the operator role. */
export async function startOperation(
  { kind, input, consent, basis, ...options }: { kind: Kind; input: unknown; consent: Consent } & Given,
  actor: Actor,
  also?: Also,
): Promise<Started> {
  return start(await confirmed({ kind, input }, consent, actor, basis), options, actor, also);
}

/** As `startOperation`, for resuming a run. Only the remaining steps count. */
export async function resumeOperation(
  {
    runId,
    consent = { accepted: [] },
    basis,
    ...options
  }: { runId: string; consent?: Consent | undefined } & Given,
  actor: Actor,
  also?: Also,
): Promise<Started> {
  return start(
    await confirmed({ kind: 'resume', input: { runId } }, consent, actor, basis),
    options,
    actor,
    also,
  );
}

/** As `startOperation` and `resumeOperation`, for pages. See `PageOptions`. */
export async function startFromPage(
  intent: Intent,
  { ask, basis, consent = { accepted: [] }, ...options }: PageOptions,
  actor: Actor,
): Promise<PageOutcome> {
  const subject = await examineIntent(intent, actor);
  const { clusterId } = subject;
  const { findings, word, summary } = subject.review;
  const isOpen = findings.filter(isQuestion).some((each) => !isCovered(each, consent, word));
  const isUnseen =
    basis === undefined
      ? summary?.handEdits?.some(({ adopted }) => adopted) || findings.some(({ rule }) => rule === ENDS_WORK)
      : basis !== subject.basis;
  if (ask && (isOpen || isUnseen) && !findings.some(forbids))
    return { state: 'held', clusterId, review: await reviewSubject(subject, actor), needsConsent: true };
  requireCurrent(subject, basis);
  await subject.requireConsent(consent, actor);
  const review = ask && (await reviewSubject(subject, actor));
  if (review && (review.control.approval || freezeAt(review.control.freezes, Date.now())))
    return { state: 'held', clusterId, review };
  return start({ intent, subject }, options, actor);
}
