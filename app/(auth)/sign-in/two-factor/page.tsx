import type { Metadata } from 'next';
import { headers } from 'next/headers';
import { redirect } from 'next/navigation';
import { SecondStep } from '@/components/identity/sign-in/second-step';
import { returnUrl } from '@/lib/identity/auth/return-url';
import { currentUser } from '@/lib/identity/auth/session';
import { waitingUser } from '@/lib/identity/sign-in/steps';
import { offerAuthenticator } from '@/lib/identity/sign-in/two-factor/enrol';

export const metadata: Metadata = { title: 'Two-factor sign-in · 双重认证' };

export default async function SecondStepPage({
  searchParams,
}: {
  searchParams: Promise<{ back?: unknown }>;
}) {
  const back = returnUrl((await searchParams).back);
  const user = await waitingUser();
  // The page must stay open to show the recovery codes. Next re-renders it during the action that starts the
  // session, and that request has no session cookie yet.
  const stays = user || (await headers()).has('next-action') || (await currentUser());
  if (!stays) redirect(`/sign-in?back=${encodeURIComponent(back)}`);
  return (
    <SecondStep
      back={back}
      name={user?.name}
      offer={user && !user.isEnrolled ? offerAuthenticator(user) : undefined}
    />
  );
}
