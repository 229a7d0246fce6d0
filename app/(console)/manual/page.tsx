import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import type { ReactNode } from 'react';
import { getLocale } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { manualPageFor } from '@/lib/manual/page-for';
import type { SearchProps } from '../page-props';
import { ManualPage } from './manual-page';

export const metadata: Metadata = { title: 'Manual · 手册' };

/** The table of contents. With `?for=PATH`, redirects to the manual page for that console page. */
export default async function ManualContents({ searchParams }: SearchProps): Promise<ReactNode> {
  await pageUser('viewer', 'any');
  const address = manualPageFor(String((await searchParams).for ?? ''), await getLocale());
  if (address) redirect(address);
  return <ManualPage />;
}
