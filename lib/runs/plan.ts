import { z } from 'zod';

const Sentence = z.object({ en: z.string(), zh: z.string() });

/** What one step does, on one host (or on Deck's own machine when `host` is absent); plain JSON, so that a plan can be stored, shown and resumed. */
const PlanStep = z.object({
  /** Unique in the plan and stable between plans of the same intent, e.g. `start-controller@10.0.0.80`. */
  key: z.string().min(1),
  title: Sentence,
  /** Id of the host in the inventory. */
  hostId: z.string().optional(),
  /** Address of the host, for display. */
  host: z.string().optional(),
  /** Name in the action registry. */
  action: z.string(),
  /** Arguments of the action; never a login. Secrets in their config files are stored encrypted. */
  args: z.record(z.string(), z.unknown()),
  /** Deadline in ms after which the step fails. */
  timeoutMs: z.number().int().positive(),
});
export type PlanStep = z.infer<typeof PlanStep>;

const PlanStage = z.object({
  key: z.string().min(1),
  title: Sentence,
  /** Maximum number of concurrent steps; 1 = sequential. */
  parallelism: z.number().int().positive(),
  steps: z.array(PlanStep),
  /** The cluster is fully up after this stage, so a run may be paused or cancelled here. */
  pauseAfter: z.boolean().optional(),
  /** The run pauses when it first gets past this stage, so that the user chooses the time of what follows. */
  awaitsUser: z.boolean().optional(),
  /** If a step fails with one of these codes, the run leaves out the rest of the stage, and ends with a warning. */
  leaveOutOn: z.array(z.string()).optional(),
});
export type PlanStage = z.infer<typeof PlanStage>;

export const Plan = z.object({
  version: z.literal(1),
  kind: z.string(),
  title: Sentence,
  stages: z.array(PlanStage),
  /** True when the plan contains every stage of its operation, not only those of one wizard step. */
  complete: z.boolean().optional(),
});
export type Plan = z.infer<typeof Plan>;
