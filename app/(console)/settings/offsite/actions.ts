'use server';

import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { scanTarget } from '@/lib/table-backups/offsite-storage/copies';
import { testTarget } from '@/lib/table-backups/offsite-storage/open-store';
import { TargetInput } from '@/lib/table-backups/offsite-storage/schemas';
import { deleteTarget, saveTarget } from '@/lib/table-backups/offsite-storage/targets';
import { asChange } from '../../change';

const page = '/settings/offsite';
const Id = z.object({ id: z.string() });

export const saveOffsiteTargetAction = defineAction(
  'administrator',
  TargetInput,
  asChange(saveTarget, page),
  { exempt: 'deck-only' },
);

export const testOffsiteTargetAction = defineAction('administrator', TargetInput, asChange(testTarget), {
  exempt: 'deck-only',
});

export const scanOffsiteTargetAction = defineAction('administrator', Id, asChange(scanTarget, page), {
  exempt: 'deck-only',
});

export const deleteOffsiteTargetAction = defineAction('administrator', Id, asChange(deleteTarget, page), {
  exempt: 'deck-only',
});
