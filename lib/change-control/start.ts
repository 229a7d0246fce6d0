import 'server-only';
import type { Actor } from '@/lib/audit/write';
import { db, type Tx } from '@/lib/db/client';
import { isAppError } from '@/lib/errors';
import type { Kind } from '@/lib/operations/kinds';
import type { Consent, Review } from '@/lib/operations/operation';
import type { RunKind } from '@/lib/run-kind';
import { auditRefused } from '@/lib/runs/create';
import type { Text } from '@/lib/text';
import { controlFindings, controlOf, needsApproval } from './control';
import { frozen } from './errors';
import { rulesOf } from './rules';
import type { Control, Started, StartOptions } from './schemas';
import { insertRequest } from './store';
import { examineIntent, type Intent, type Subject } from './subject';
import { blockingFreeze, overrideOf, startTimeOf } from './timing';

/** Stores more rows in the transaction that stores the run or the request. */
type Also = (tx: Tx, started: Started) => Promise<void>;

export type ControlledReview = Review<unknown> & { title: Text; control: Control };

/** Reviews an operation or a resume, including freezes and approval at `startAt` (default: now). Changes nothing. */
export async function reviewOperation(
  { startAt, ...intent }: Intent & Pick<StartOptions, 'startAt'>,
  actor: Actor,
): Promise<ControlledReview> {
  const at = startTimeOf(startAt);
  const subject = await examineIntent(intent);
  const rules = await rulesOf(subject.clusterId);
  const control = await controlOf(rules, subject, actor);
  const more = controlFindings(control, at?.getTime() ?? Date.now(), rules.timeZone);
  const { review, plan } = subject;
  return { ...review, findings: [...review.findings, ...more], title: plan.title, control };
}

/** Decides whether a run must wait, and rejects early what a freeze would block. `changeGuard` has the last word. */
async function termsOf(subject: Subject, options: StartOptions, actor: Actor) {
  const { clusterId, plan } = subject;
  const startAt = startTimeOf(options.startAt);
  const rules = await rulesOf(clusterId);
  const approval = needsApproval(rules, subject);
  const freeze = blockingFreeze(rules, plan, startAt);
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

async function start(
  intent: Intent,
  consent: Consent,
  options: StartOptions,
  actor: Actor,
  also?: Also,
): Promise<Started> {
  const subject = await examineIntent(intent);
  await subject.requireConsent(consent, actor);
  const terms = await termsOf(subject, options, actor);
  if (!terms.needsApproval && !terms.startAt) {
    const started = (runId: string): Started => ({ state: 'started', runId });
    return started(
      await subject.start(actor, { override: terms.override }, async (tx, id) => also?.(tx, started(id))),
    );
  }
  return db().$transaction(async (tx) => {
    const request = { intent, consent, subject, ...terms, note: options.note ?? '' };
    const waiting: Started = { state: 'waiting', requestId: await insertRequest(tx, request, actor) };
    await also?.(tx, waiting);
    return waiting;
  });
}

/** The one way for users to start an operation: starts its run, or stores a request that waits for approval or its start time. The caller checks the operator role. */
export function startOperation(
  { kind, input, consent, ...options }: { kind: Kind; input: unknown; consent: Consent } & StartOptions,
  actor: Actor,
  also?: Also,
): Promise<Started> {
  return start({ kind, input }, consent, options, actor, also);
}

/** As `startOperation`, for resuming a run. Only the remaining steps count. */
export function resumeOperation(
  { runId, ...options }: { runId: string } & StartOptions,
  actor: Actor,
  also?: Also,
): Promise<Started> {
  return start({ kind: 'resume', input: { runId } }, { accepted: [] }, options, actor, also);
}
