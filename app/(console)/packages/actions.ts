'use server';

import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { deletePackage, registerDownload, registerImage } from '@/lib/inventory/packages/packages';
import { RegisterDownloadInput, RegisterImageInput } from '@/lib/inventory/packages/schemas';
import { asChange } from '../change';

const Id = z.object({ id: z.string() });

export const registerDownloadAction = defineAction(
  'operator',
  RegisterDownloadInput,
  asChange(registerDownload, '/packages'),
  { exempt: 'deck-only' },
);

export const registerImageAction = defineAction(
  'operator',
  RegisterImageInput,
  asChange(registerImage, '/packages'),
  { exempt: 'deck-only' },
);

export const deletePackageAction = defineAction(
  'operator',
  Id,
  async ({ id }, { actor }) => {
    await deletePackage(id, actor);
    revalidatePath('/packages');
  },
  { exempt: 'deck-only' },
);
