import { unstable_isUnrecognizedActionError } from 'next/navigation';
import { updated } from '@/lib/core/http/updated';
import { secondStepAction } from '@/lib/page-data/sign-in-actions';

/** Sends the second step of a sign-in, and returns the recovery codes of a set-up. Throws as a request does. */
export async function takeStep(input: Parameters<typeof secondStepAction>[0]): Promise<string[]> {
  const result = await secondStepAction(input).catch((thrown) => {
    if (unstable_isUnrecognizedActionError(thrown)) return { error: updated };
    throw thrown;
  });
  if ('error' in result) throw Object.assign(new Error(result.error.code), { shown: result.error });
  return result.codes;
}
