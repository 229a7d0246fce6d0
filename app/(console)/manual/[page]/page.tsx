import type { Metadata } from 'next';
import type { ReactNode } from 'react';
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
  return <ManualPage page={page} />;
}
