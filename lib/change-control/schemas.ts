import { z } from 'zod';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import type { RoleName } from '@/lib/core/access/roles';
import type { Difference } from '@/lib/core/changes/differences';
import type { Finding } from '@/lib/core/findings/finding';
import { Moment } from '@/lib/core/input/dates';
import { ENVIRONMENTS } from '@/lib/core/names/cluster-environment';
import type { RemedyTarget } from '@/lib/core/remedies/target';
import type { Text } from '@/lib/core/text';
import type { PlanSummary, StageOutline } from '@/lib/runs/outline-view';
import type { Freeze } from './calendar';

const Sentence = z.object({ en: z.string(), zh: z.string() });
const Remedy = Sentence.extend({ targets: z.array(z.custom<RemedyTarget>()).optional() });

export const Consent = z.object({
  accepted: z
    .array(z.string().max(100_000))
    .max(100_000)
    .default([])
    .describe(
      'The `key` of each accepted result. A code alone accepts whatever is there at the time, except the permanent loss of rows.',
    ),
  word: z
    .string()
    .max(1000)
    .optional()
    .describe('The review’s `word`. It also accepts all routine findings.'),
  routine: z
    .boolean()
    .optional()
    .describe(
      'Accepts all findings that are marked `routine`. It accepts no hazard, and does not replace `word`.',
    ),
});

/** What a user may add when starting, resuming or approving a run. */
export const StartOptions = z.object({
  overrideReason: z
    .string()
    .trim()
    .min(1)
    .max(500)
    .optional()
    .describe(
      'Why the operation must start during a change freeze. Only administrators can override a freeze.',
    ),
  startAt: Moment.optional().describe('When to start the operation. The time can be at most 30 days ahead.'),
  note: z
    .string()
    .trim()
    .max(1000)
    .optional()
    .describe('Why you make the change, or a ticket number. It appears in the audit log.'),
});
export type StartOptions = z.infer<typeof StartOptions>;

/** What a start may add to its consent. */
export const Basis = z
  .string()
  .max(64)
  .optional()
  .describe(
    'The review’s `basis`. If you send it, Deck starts nothing when settings or hand edits have changed since that review.',
  );

/**
 * A button without a review of its own sets `ask`, and gets the review back if a finding needs a confirmation,
 * and instead of a freeze's rejection or a request.
 */
export const PageOptions = StartOptions.extend({
  ask: z.boolean().optional(),
  consent: Consent.optional(),
  basis: Basis,
});
export type PageOptions = z.infer<typeof PageOptions>;

/** A run has started, or a request is waiting for its approval or its start time. */
export type Started = { state: 'started'; runId: string } | { state: 'waiting'; requestId: string };

/** An approved setting has no run: it takes effect at once. */
export type Approved = Started | { state: 'applied'; requestId: string };

export const RequestState = z.enum([
  'pending',
  'scheduled',
  'started',
  'applied',
  'rejected',
  'withdrawn',
  'expired',
  'void',
  'missed',
  'blocked',
]);
export type RequestState = z.infer<typeof RequestState>;

export const RequestRef = z.object({ clusterId: z.string().max(64), id: z.string().max(64) });
export type RequestRef = z.infer<typeof RequestRef>;

export const RequestSummary = z.object({
  id: z.string(),
  clusterId: z.string(),
  clusterName: z.string(),
  environment: z.enum(ENVIRONMENTS).optional().describe('The cluster’s environment now, if it is set.'),
  operation: z
    .string()
    .describe(
      'The name of the requested operation, "resume" for a request to resume a run, or the name of a setting.',
    ),
  title: Sentence,
  state: RequestState,
  note: z.string(),
  requestedBy: z.string(),
  requestedById: z.string().nullable(),
  approvedBy: z.string().nullable(),
  approvedAt: z.string().nullable(),
  closedBy: z.string().nullable().describe('Who rejected or withdrew the request.'),
  comment: z.string().describe('The note of the user who approved or rejected the request.'),
  overrideReason: z.string().nullable(),
  overriddenBy: z.string().nullable().describe('The administrator who gave `overrideReason`.'),
  overrideUntil: z.string().nullable().describe('The end of the overridden freeze, if it is known.'),
  startAt: z.string().nullable(),
  expiresAt: z.string(),
  createdAt: z.string(),
  endedAt: z.string().nullable(),
  runId: z.string().nullable(),
  error: z.object({ code: z.string(), text: Sentence, remedy: Remedy.optional() }).nullable(),
});
export type RequestSummary = z.infer<typeof RequestSummary>;

/** What the requester saw, kept for the approver. */
export interface StoredReview {
  /** Absent for settings, and in requests of earlier versions. */
  summary?: PlanSummary | undefined;
  findings: Finding[];
  stages: StageOutline[];
  diffs: DocumentDiff[];
  /** The consequences, where the operation spells them out. */
  meaning?: Text[] | undefined;
  /** The operation's input without secrets, as pairs of name and value. */
  parameters: [string, string][];
  /** All that a setting's request changes. Absent in requests of earlier versions. */
  changes?: Difference[] | undefined;
  /** The role that the plan needs, if it is above the operator's. Absent in requests of earlier versions. */
  role?: RoleName | undefined;
  disruptive: boolean;
  /** The run needs no approval on any cluster. */
  isRoutine?: boolean;
  /** It changes a setting, so there is no plan. */
  isSetting?: boolean;
  estimateMs: number;
}

/** How change control applies to one plan and one user. */
export interface Control {
  approval: boolean;
  /** The current and coming freezes. Empty if the plan is not disruptive. */
  freezes: Freeze[];
  /** The parts of them in which the run would pause before a stop. */
  holding?: Freeze[];
  estimateMs: number;
  mayOverride: boolean;
}

/** How change control applies to the user who decides on a request. */
export interface ApproverControl extends Control {
  /** An override that this user adds needs a second user. */
  overrideWaits: boolean;
  /** The user who has added an override that waits for a second user. */
  overriderId?: string | undefined;
}

export interface RequestView extends RequestSummary {
  review: StoredReview;
}
