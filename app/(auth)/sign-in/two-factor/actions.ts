'use server';

import { redirect } from 'next/navigation';
import type { ActionResult } from '@/lib/core/http/action-result';
import { publicError } from '@/lib/core/http/http';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { CodeInput, EnrolInput } from '@/lib/identity/sign-in/schemas';
import { endWaiting, enrolAtSignIn, takeSecondStep } from '@/lib/identity/sign-in/steps';

/** These actions have no session to check. The cookie of the first step identifies the user. */
async function attempt<T>(work: () => Promise<T>): Promise<ActionResult<T>> {
  try {
    return { ok: true, data: await work() };
  } catch (error) {
    return { ok: false, error: withRemedies(publicError(error)) };
  }
}

export async function secondStepAction(input: { code: string }): Promise<ActionResult<void>> {
  return attempt(() => takeSecondStep(CodeInput.parse(input).code));
}

export async function enrolAtSignInAction(input: EnrolInput): Promise<ActionResult<string[]>> {
  return attempt(() => enrolAtSignIn(EnrolInput.parse(input)));
}

export async function cancelSignInAction(): Promise<void> {
  await endWaiting();
  redirect('/sign-in');
}
