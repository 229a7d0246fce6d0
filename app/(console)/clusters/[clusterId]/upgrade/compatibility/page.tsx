import type { Metadata } from 'next';
import { CheckSummary } from '@/components/cluster/compatibility/check-summary';
import { FeatureTable, featureVerdict } from '@/components/cluster/compatibility/feature-table';
import { FunctionTable } from '@/components/cluster/compatibility/function-table';
import { QueryPanel } from '@/components/cluster/compatibility/query-panel';
import { ReaderPanel } from '@/components/cluster/compatibility/reader-panel';
import { WaiverPanel } from '@/components/cluster/compatibility/waiver-panel';
import { listWaivers } from '@/lib/change-control/waivers';
import { storedRow } from '@/lib/cluster/compatibility/check';
import { oldVersionFindings } from '@/lib/cluster/compatibility/findings';
import { hasRole } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps } from '../../../../page-props';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Compatibility · 兼容性' };

export default async function CompatibilityPage({ params }: ClusterPageProps) {
  const user = await pageUser('viewer', params);
  const { id, deployed } = await clusterOr404((await params).clusterId);
  if (!deployed) return null;
  const [stored, t] = await Promise.all([storedRow(id), getT()]);
  const queries = stored?.queries;
  const report = stored?.nodes.length ? stored : undefined;
  return (
    <>
      <CheckSummary
        clusterId={id}
        last={report && { checkedAt: report.checkedAt, nodes: report.nodes }}
        hasReport={Boolean(report ?? queries)}
        warnings={oldVersionFindings(report?.nodes.map(({ version }) => version) ?? [])}
        mayCheck={hasRole(user.role, 'operator')}
        verdict={report && featureVerdict(report)}
      >
        {report ? <FeatureTable report={report} t={t} /> : null}
        {report ? <FunctionTable report={report} t={t} /> : null}
      </CheckSummary>
      <WaiverPanel
        clusterId={id}
        waivers={await listWaivers(id)}
        mayRevoke={hasRole(user.role, 'administrator')}
      />
      <QueryPanel report={queries} t={t} />
      <ReaderPanel clusterId={id} tests={stored?.readers ?? []} mayTest={hasRole(user.role, 'operator')} />
    </>
  );
}
