import { signOut } from '@/lib/identity/auth/sign-out';
import { endWaiting } from '@/lib/identity/sign-in/steps';
import { seeOther } from '../see-other';

/** Ends the session, or a sign-in that waits for its second step. Unlike an action, a route serves the tabs of any build. */
export async function POST(): Promise<Response> {
  await endWaiting();
  await signOut();
  return seeOther('/sign-in');
}
