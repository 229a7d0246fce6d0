'use server';

import { revalidatePath } from 'next/cache';
import { ConfirmInput, confirmHeld } from '@/lib/continuity/restore/confirm';
import { defineAction } from '@/lib/identity/auth/action';

export const confirmHeldAction = defineAction(
  'administrator',
  ConfirmInput,
  async (input, { actor }) => {
    await confirmHeld(input, actor);
    // The banner is in the layout.
    revalidatePath('/', 'layout');
  },
  { exempt: 'deck-only' },
);
