import { z } from 'zod';
import type { ControlledReview } from '@/lib/change-control/start';
import { ClusterEnvironment } from '@/lib/cluster/records/schemas';
import { forbids } from '@/lib/core/findings/finding';
import { withKeys } from '../finding-keys';
import { DiffLine, Finding, named, PlanSummary, Problem, Stage, Text } from '../schemas';

export const Review = named(
  'Review',
  z.object({
    title: Text,
    environment: ClusterEnvironment.optional().describe('The cluster’s environment, if it is set.'),
    summary: PlanSummary.optional(),
    blocked: z
      .boolean()
      .describe(
        'True if a check found a problem that blocks the operation. You cannot override such a problem by confirming it.',
      ),
    findings: z.array(
      Finding.extend({
        fix: z.string().optional().describe('For a joining host: pass it to `fixDraftHost`.'),
        key: z
          .string()
          .describe(
            'Identifies this check result. To accept the result and proceed, add the key to the `consent.accepted` list when you start the operation. It is refused once what it covers has changed.',
          ),
        flag: z
          .string()
          .optional()
          .describe('The value for `--accept`: the `key`, or the code alone if nothing depends on the data.'),
        fingerprint: z
          .string()
          .optional()
          .describe(
            'If data is deleted: the digest in the `key`. Send that key even if the result is routine.',
          ),
      }),
    ),
    word: z
      .string()
      .optional()
      .describe(
        'A confirmation word. If this field is present, send its value as `consent.word` when you start the operation.',
      ),
    basis: z
      .string()
      .optional()
      .describe(
        'Send it as `basis` when you start the operation, to be refused if this review is out of date.',
      ),
    needsApproval: z.boolean().describe('True if a second user must approve the run before it starts.'),
    stages: z
      .array(Stage)
      .describe('The stages of the operation’s plan. The list is empty if the operation cannot be planned.'),
    details: z
      .unknown()
      .optional()
      .describe(
        'Extra details that the web console shows for this operation. The structure of this field may change.',
      ),
  }),
);
export type Review = z.infer<typeof Review>;

export const reviewBody = (review: ControlledReview): Review => ({
  ...review,
  blocked: review.findings.some(forbids),
  findings: review.findings.map(withKeys),
  needsApproval: review.control.approval,
  details: review.shown,
});

export const DryRun = named(
  'DryRun',
  z.object({
    steps: z.array(
      z.object({
        key: z.string(),
        stageKey: z.string(),
        title: Text,
        host: z.string().optional(),
        state: z.enum(['done', 'needed', 'refused', 'unknown']),
        why: Problem.optional(),
        checks: z
          .array(Text)
          .describe(
            'The safety checks before this step. Those that recur in a stage are written out only for its first step.',
          ),
        commands: z.array(z.string()),
        files: z.array(
          z.object({
            path: z.string(),
            state: z.enum(['new', 'same', 'changed', 'unknown']),
            lines: z.array(DiffLine),
          }),
        ),
      }),
    ),
    finalChecks: z.array(Text).describe('The safety checks after the last step.'),
  }),
);
export type DryRun = z.infer<typeof DryRun>;

export const ReviewedDryRun = named(
  'ReviewedDryRun',
  DryRun.extend({ review: Review.optional().describe('Present if you asked for it.') }),
);

export const OperationInfo = z.object({
  name: z.string(),
  summary: z.string(),
  input: z.record(z.string(), z.unknown()).describe('The JSON Schema of the operation’s input.'),
  notes: z.string().optional().describe('What the fields mean.'),
  example: z.record(z.string(), z.unknown()).describe('A valid input.'),
});
export type OperationInfo = z.infer<typeof OperationInfo>;
