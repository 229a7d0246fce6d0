'use server';

import { redirect } from 'next/navigation';
import { type ActionResult, actionResult } from '@/lib/core/http/action-result';
import { CodeInput, EnrolInput } from '@/lib/identity/sign-in/schemas';
import { endWaiting, enrolAtSignIn, takeSecondStep } from '@/lib/identity/sign-in/steps';

// These actions have no session to check. The cookie of the first step identifies the user.

export async function secondStepAction(input: { code: string }): Promise<ActionResult<void>> {
  return actionResult(async () => ({ data: await takeSecondStep(CodeInput.parse(input).code) }));
}

export async function enrolAtSignInAction(input: EnrolInput): Promise<ActionResult<string[]>> {
  return actionResult(async () => ({ data: await enrolAtSignIn(EnrolInput.parse(input)) }));
}

export async function cancelSignInAction(): Promise<void> {
  await endWaiting();
  redirect('/sign-in');
}
