import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { pageUser } from '@/lib/identity/auth/session';
import { UpgradeTask } from '../../upgrade-task';

export const metadata: Metadata = { title: 'Upgrade · 升级' };

interface Props {
  params: Promise<{ clusterId: string; runId: string }>;
}

export default async function UpgradeRunPage({ params }: Props): Promise<ReactNode> {
  const user = await pageUser('viewer', params);
  return UpgradeTask({ ...(await params), user });
}
