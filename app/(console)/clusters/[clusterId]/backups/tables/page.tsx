import type { Metadata } from 'next';
import { PoliciesPanel } from '@/components/table-backups/backup/policies-panel';
import { ProtectionPanel } from '@/components/table-backups/backup/protection-panel';
import { hasRole } from '@/lib/core/access/roles';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { pageUser } from '@/lib/identity/auth/session';
import { protectionView } from '@/lib/table-backups/policies/view';
import { clusterOr404 } from '../../cluster';
import { FeatureGate } from '../../feature-gate';

export const metadata: Metadata = { title: 'Table backups · 库表备份' };

export default async function ProtectionPage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const { id } = await clusterOr404((await params).clusterId);
  const view = withRemedies(await protectionView(id));
  return (
    <div className="flex flex-col gap-3">
      <FeatureGate clusterId={id} feature="tableBackup" />
      <ProtectionPanel databases={view.databases} checkedAt={view.checkedAt} current={view.current} />
      <PoliciesPanel
        clusterId={id}
        policies={view.policies}
        choices={hasRole(user.role, 'administrator') ? view.choices : undefined}
        mayOperate={hasRole(user.role, 'operator')}
      />
    </div>
  );
}
