import { z } from 'zod';
import { tidyZone } from '@/lib/core/format/offset-zone';
import { zoneProblem } from '@/lib/core/format/typed-zone';
import { isZone } from '@/lib/core/format/zones';

const TimeOfDay = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'Enter a time such as 09:30.');

const holdsRuns = z
  .boolean()
  .optional()
  .describe(
    'Also pauses a running operation before it next stops a node. If you omit it, a freeze keeps the setting of the one that it replaces, and a new freeze does not hold runs.',
  );

const FreezeWindow = z.object({
  /** The days on which the window begins: 1 is Monday, 7 is Sunday. */
  days: z.array(z.number().int().min(1).max(7)).min(1).max(7),
  from: TimeOfDay,
  /** On the next day if it is not later than `from`. */
  to: TimeOfDay,
  holdsRuns,
});
export type FreezeWindow = z.infer<typeof FreezeWindow>;

const FreezeException = z
  .object({
    /** `open`: no weekly window begins on these days. `frozen`: these days are frozen from midnight to midnight. */
    kind: z.enum(['open', 'frozen']),
    from: z.iso.date(),
    /** The last day, inclusive. */
    to: z.iso.date(),
    note: z.string().trim().max(200),
    holdsRuns,
  })
  .refine(({ from, to }) => from <= to, { path: ['to'], error: 'The last day is before the first day.' });
export type FreezeException = z.infer<typeof FreezeException>;

/** The change control settings of one cluster. */
export const ChangeRules = z.object({
  approval: z.boolean(),
  /** Also blocks changes that are not runs, such as scripts, while runs are frozen or need approval. */
  lockDirect: z.boolean(),
  timeZone: z.string().max(100).refine(isZone, 'Enter a time zone such as Asia/Shanghai.'),
  windows: z.array(FreezeWindow).max(20),
  exceptions: z.array(FreezeException).max(200),
});
export type ChangeRules = z.infer<typeof ChangeRules>;

/** Stricter than the stored zone, which may be an ambiguous one that an older version accepted. */
const TypedZone = z
  .string()
  .max(100)
  .overwrite(tidyZone)
  .refine((zone) => !zoneProblem(zone), { error: ({ input }) => zoneProblem(String(input))?.en });

export const SaveRulesInput = ChangeRules.extend({ clusterId: z.string().max(64), timeZone: TypedZone });
export type SaveRulesInput = z.infer<typeof SaveRulesInput>;

export const UnlockInput = z.object({
  clusterId: z.string().max(64),
  /** Null locks the cluster again. */
  reason: z.string().trim().min(1).max(500).nullable(),
});
export type UnlockInput = z.infer<typeof UnlockInput>;
