'use server';

import { z } from 'zod';
import { Consent, PageOptions } from '@/lib/change-control/schemas';
import { reviewOperation, startFromPage } from '@/lib/change-control/start';
import { defineAction } from '@/lib/identity/auth/action';
import { dryRun, type Operation } from '@/lib/operations/operation';
import { consoleReview } from '@/lib/operations/review/console-word';
import { requireReach } from '@/lib/operations/review/reach';
import { type Kind, operations } from '@/lib/registry/kinds';

const all: Record<Kind, Operation<{ clusterId: string }, unknown, unknown>> = operations;
const Asked = z.object({
  kind: z.enum(Object.keys(all) as Kind[]),
  input: z.looseObject({ clusterId: z.string() }),
});
const onCluster = { on: ({ input }: z.infer<typeof Asked>) => input.clusterId };

/** Returns what an operation would do, or what blocks it. Changes nothing. */
export const reviewOperationAction = defineAction(
  'operator',
  Asked,
  async (asked, { actor }) => consoleReview(asked, await reviewOperation(asked, actor)),
  { ...onCluster, exempt: 'reads' },
);

/** Dry-runs an operation. Inspects the hosts and changes nothing. */
export const dryRunOperationAction = defineAction(
  'operator',
  Asked,
  async ({ kind, input }, { user }) => {
    const parsed = all[kind].input.parse(input);
    await requireReach(user.access, parsed, all[kind]);
    return dryRun(all[kind], parsed);
  },
  { ...onCluster, exempt: 'reads' },
);

/** Starts an operation's run, or stores a request for it. */
export const beginOperationAction = defineAction(
  'operator',
  Asked.extend({ ...PageOptions.shape, consent: Consent }),
  ({ kind, input, ...options }, { actor }) => startFromPage({ kind, input }, options, actor),
  { ...onCluster, exempt: 'request' },
);
