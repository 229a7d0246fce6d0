'use server';

import { z } from 'zod';
import { createSilence, endSilence, SilenceInput } from '@/lib/alerts/rules/silences';
import { defineAction } from '@/lib/identity/auth/action';
import { asChange } from '../../change';

const page = '/alerts/silences';

// Without a cluster, a silence covers all of them and needs the Deck-wide role.
export const createSilenceAction = defineAction('operator', SilenceInput, asChange(createSilence, page), {
  exempt: 'deck-only',
});

export const endSilenceAction = defineAction(
  'operator',
  SilenceInput.pick({ clusterId: true }).extend({ id: z.string() }),
  asChange(endSilence, page),
  { exempt: 'deck-only' },
);
