'use server';

// The only server actions. They have no session to check, and the first two also work before a page's script has loaded.
import { redirect } from 'next/navigation';
import { type PublicError, publicError } from '@/lib/core/http/http';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { show } from '@/lib/core/show';
import { createFirstAdministrator } from '@/lib/identity/auth/create-user';
import { requestAddress } from '@/lib/identity/auth/session';
import { requireSafeName } from '@/lib/identity/auth/setup-name';
import { needsSetupToken, requireSetupToken } from '@/lib/identity/auth/setup-token';
import { CodeInput, EnrolInput } from '@/lib/identity/sign-in/schemas';
import { SignInInput, signIn } from '@/lib/identity/sign-in/sign-in';
import { enrolAtSignIn, takeSecondStep } from '@/lib/identity/sign-in/steps';
import { auditingRefusal } from '@/lib/platform/audit/denied';

interface AuthFormState {
  error?: PublicError;
  username?: string;
}

/** Next would hide the message of an error that an action throws. */
const failure = (error: unknown): { error: PublicError } => ({ error: withRemedies(publicError(error)) });

/** Runs `work` and redirects to the page it returns. An action can receive any input, not only its form's fields. */
async function attempt(
  form: unknown,
  work: (input: SignInInput, fields: FormData) => Promise<string>,
): Promise<AuthFormState> {
  const fields = form instanceof FormData ? form : new FormData();
  const input = {
    username: String(fields.get('username') ?? ''),
    password: String(fields.get('password') ?? ''),
  };
  let next: string;
  try {
    next = await work(input, fields);
  } catch (error) {
    return { ...failure(error), username: input.username };
  }
  redirect(next);
}

export async function signInAction(_state: AuthFormState, form: FormData): Promise<AuthFormState> {
  return attempt(form, (input, fields) => signIn(SignInInput.parse(input), fields.get('back')));
}

export async function setupAction(_state: AuthFormState, form: FormData): Promise<AuthFormState> {
  return attempt(form, async (input, fields) => {
    // All visitors share one name, and so one limit on audit entries.
    const visitor = { userName: 'setup page', address: await requestAddress() };
    const record = {
      action: 'user.create-first',
      objectType: 'user',
      objectName: show(input.username),
    } as const;
    await auditingRefusal(visitor, record, async () => {
      // The token already blocks cross-site requests, whichever host name Deck was opened under.
      if (needsSetupToken()) requireSetupToken(fields.get('token'));
      else await requireSafeName();
      await createFirstAdministrator(input);
    });
    return signIn(input);
  });
}

/** Takes the second step, or with a `ticket` sets it up and returns the recovery codes. The first step's cookie names the user. */
export async function secondStepAction(
  input: { code: string } | EnrolInput,
): Promise<{ codes: string[] } | { error: PublicError }> {
  try {
    const { code } = CodeInput.parse(input);
    if ('ticket' in input) return { codes: await enrolAtSignIn(EnrolInput.parse(input)) };
    await takeSecondStep(code);
    return { codes: [] };
  } catch (error) {
    return failure(error);
  }
}
