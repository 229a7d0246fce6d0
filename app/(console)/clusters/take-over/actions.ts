'use server';

import { z } from 'zod';
import { defineAction } from '@/lib/auth/action';
import { lookForClusters } from '@/lib/operations/take-over/look';
import { reviewTakeOver, TakeOverInput, takeOver } from '@/lib/operations/take-over/take-over';
import { lookView } from '@/lib/operations/take-over/view';
import { asChange } from '../../change';

/** What runs on hosts of the inventory; changes nothing there. */
export const lookForClustersAction = defineAction(
  'operator',
  TakeOverInput.pick({ hostIds: true }),
  async ({ hostIds }) => lookView(await lookForClusters(hostIds)),
);

/** Signs in to a cluster that was found and says what stands against taking it over; changes nothing. */
export const reviewTakeOverAction = defineAction('operator', TakeOverInput, reviewTakeOver);

/** Takes a running cluster over; gives the id of the run that records it on its hosts. */
export const takeOverAction = defineAction(
  'operator',
  TakeOverInput.extend({ accepted: z.array(z.string().max(100_000)).max(1000) }),
  asChange(takeOver),
);
