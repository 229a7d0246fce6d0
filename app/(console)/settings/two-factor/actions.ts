'use server';

import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { CodeInput, EnrolInput } from '@/lib/identity/sign-in/schemas';
import { enrol, offerAuthenticator, renewRecoveryCodes } from '@/lib/identity/sign-in/two-factor/enrol';
import { turnOffTwoFactor } from '@/lib/identity/sign-in/two-factor/remove';

const anyUser = { on: 'any', exempt: 'deck-only' } as const;

async function changed<T>(change: Promise<T>): Promise<T> {
  const result = await change;
  revalidatePath('/settings/two-factor');
  return result;
}

export const offerAuthenticatorAction = defineAction(
  'viewer',
  z.object({}),
  async (_, { user }) => offerAuthenticator(user),
  anyUser,
);

export const enrolAuthenticatorAction = defineAction(
  'viewer',
  EnrolInput,
  (input, { user, actor }) => changed(enrol(user, input, actor)),
  anyUser,
);

export const renewRecoveryCodesAction = defineAction(
  'viewer',
  CodeInput,
  ({ code }, { user, actor }) => changed(renewRecoveryCodes(user.id, code, actor)),
  anyUser,
);

export const turnOffTwoFactorAction = defineAction(
  'viewer',
  CodeInput,
  ({ code }, { user, actor }) => changed(turnOffTwoFactor(user.id, code, actor)),
  anyUser,
);
