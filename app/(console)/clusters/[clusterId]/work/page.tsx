import type { Metadata } from 'next';
import { ActivityView } from '@/components/workspace/jobs/activity-view';
import { WorkloadView } from '@/components/workspace/workload/workload-view';
import { seesAllScripts } from '@/lib/cluster/records/query-access';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { clusterOr404 } from '../cluster';
import { FeatureGate, isEnabled } from '../feature-gate';

export const metadata: Metadata = { title: 'Jobs & sessions · 作业与会话' };

export default async function WorkPage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  const isOperator = hasRole(user.role, 'operator');
  const seesScripts = await seesAllScripts(id, user.role);
  const mayEnd = isOperator && (await isEnabled(id, 'endWork'));
  return (
    <div className="flex flex-col gap-3">
      <WorkloadView clusterId={id} isOperator={isOperator} seesScripts={seesScripts} />
      <FeatureGate clusterId={id} feature="work">
        <FeatureGate clusterId={id} feature="endWork" />
        <ActivityView clusterId={id} mayEnd={mayEnd} mayReadOutput={seesScripts} />
      </FeatureGate>
    </div>
  );
}
