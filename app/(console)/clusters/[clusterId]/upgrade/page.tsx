import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps } from '../../../page-props';
import { UpgradeTask } from './upgrade-task';

export const metadata: Metadata = { title: 'Upgrade · 升级' };

export default async function UpgradePage({ params }: ClusterPageProps): Promise<ReactNode> {
  const user = await pageUser('viewer', params);
  return UpgradeTask({ ...(await params), user });
}
