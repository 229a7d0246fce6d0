'use server';

import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { ChangeOwnPasswordInput, changeOwnPassword } from '@/lib/identity/auth/change-own-password';
import { createUser } from '@/lib/identity/auth/create-user';
import { CreateUserInput, UpdateUserInput } from '@/lib/identity/auth/schemas';
import { deleteUser, updateUser } from '@/lib/identity/auth/update-user';
import { saveAddresses } from '@/lib/inventory/hosts/allowed-addresses';
import { CredentialInput, SaveAddressesInput } from '@/lib/inventory/hosts/credential-schemas';
import { createCredential, deleteCredential, updateCredential } from '@/lib/inventory/hosts/credentials';
import {
  DownloadBase,
  ImageRepository,
  saveDownloadBase,
  saveImageRepository,
} from '@/lib/platform/settings/settings';
import { asChange } from '../change';

const page = '/settings';
const Id = z.object({ id: z.string() });

export const createCredentialAction = defineAction(
  'administrator',
  CredentialInput,
  asChange(createCredential, page),
  { exempt: 'deck-only' },
);

export const updateCredentialAction = defineAction(
  'administrator',
  z.object({ id: z.string(), credential: CredentialInput }),
  async ({ id, credential }, { actor }) => {
    await updateCredential(id, credential, actor);
    revalidatePath(page);
  },
  { exempt: 'deck-only' },
);

export const saveAddressesAction = defineAction(
  'administrator',
  SaveAddressesInput,
  asChange(saveAddresses, page),
  { exempt: 'deck-only' },
);

export const deleteCredentialAction = defineAction(
  'administrator',
  Id,
  async ({ id }, { actor }) => {
    await deleteCredential(id, actor);
    revalidatePath(page);
  },
  { exempt: 'deck-only' },
);

export const createUserAction = defineAction(
  'administrator',
  CreateUserInput,
  async (input, { actor }) => {
    await createUser(input, actor);
    revalidatePath(`${page}/users`);
  },
  { exempt: 'deck-only' },
);

export const updateUserAction = defineAction(
  'administrator',
  UpdateUserInput,
  async (input, { actor }) => {
    await updateUser(input, actor);
    revalidatePath(`${page}/users`);
  },
  { exempt: 'deck-only' },
);

export const deleteUserAction = defineAction(
  'administrator',
  Id,
  async ({ id }, { actor }) => {
    await deleteUser(id, actor);
    revalidatePath(`${page}/users`);
  },
  { exempt: 'deck-only' },
);

export const saveDownloadBaseAction = defineAction(
  'administrator',
  z.object({ base: DownloadBase, images: ImageRepository }),
  async ({ base, images }, { actor }) => {
    await saveDownloadBase(base, actor);
    await saveImageRepository(images, actor);
    revalidatePath(`${page}/general`);
  },
  { exempt: 'deck-only' },
);

export const changeOwnPasswordAction = defineAction(
  'viewer',
  ChangeOwnPasswordInput,
  (input, { user, actor }) => changeOwnPassword(user.id, input, actor),
  { on: 'any', exempt: 'deck-only' },
);
