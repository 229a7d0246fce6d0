import type { Metadata } from 'next';
import { z } from 'zod';
import { ReportsPage } from '@/components/health/reports/reports-page';
import { hasRole } from '@/lib/core/access/roles';
import { reportsView } from '@/lib/health/reports/queries';
import { pageUser } from '@/lib/identity/auth/session';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Health reports · 健康报告' };

const PageNumber = z.coerce.number().int().min(0).max(1000).catch(0);

interface Props {
  params: Promise<{ clusterId: string }>;
  searchParams: Promise<{ page?: string }>;
}

export default async function Page({ params, searchParams }: Props) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  return (
    <ReportsPage
      view={await reportsView(id, user.access, PageNumber.parse((await searchParams).page))}
      mayCreate={hasRole(user.role, 'operator')}
      maySchedule={hasRole(user.role, 'administrator')}
    />
  );
}
