'use server';

import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { createMetricsToken, removeMetricsToken } from '@/lib/platform/settings/metrics-token';
import { StatusSettings, saveStatusSettings } from '@/lib/platform/settings/status';
import { asChange } from '../change';

export const saveStatusSettingsAction = defineAction(
  'administrator',
  StatusSettings,
  asChange(saveStatusSettings, '/settings/monitoring'),
  { exempt: 'deck-only' },
);

export const createMetricsTokenAction = defineAction(
  'administrator',
  z.object({}),
  async (_input, { actor }) => {
    const token = await createMetricsToken(actor);
    revalidatePath('/settings/monitoring');
    return token;
  },
  { exempt: 'deck-only' },
);

export const removeMetricsTokenAction = defineAction(
  'administrator',
  z.object({}),
  async (_input, { actor }) => {
    await removeMetricsToken(actor);
    revalidatePath('/settings/monitoring');
  },
  { exempt: 'deck-only' },
);
