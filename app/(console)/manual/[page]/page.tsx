import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { getLocale } from '@/lib/core/i18n/locale';
import { movedTo } from '@/lib/entry/manual/moved-pages';
import { pageUser } from '@/lib/identity/auth/session';
import { ManualPage } from '../manual-page';

export const metadata: Metadata = { title: 'Manual · 手册' };

export default async function ManualRoute({
  params,
}: {
  params: Promise<{ page: string }>;
}): Promise<ReactNode> {
  await pageUser('viewer', 'any');
  const { page } = await params;
  const address = movedTo(page, await getLocale());
  if (address) redirect(address);
  return <ManualPage page={page} />;
}
