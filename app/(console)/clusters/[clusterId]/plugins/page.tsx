import type { Metadata } from 'next';
import { NodePluginsPanel } from '@/components/operations/plugins/node-plugins';
import { PastInstalls } from '@/components/operations/plugins/past-installs';
import { Uploads } from '@/components/operations/plugins/uploads';
import { can } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { listPluginFiles } from '@/lib/inventory/plugins/store';
import { pastInstalls } from '@/lib/operations/plugins/revert';

export const metadata: Metadata = { title: 'Plugins · 插件' };

export default async function PluginsPage({ params }: { params: Promise<{ clusterId: string }> }) {
  const user = await pageUser('viewer', params);
  const { clusterId } = await params;
  const mayOperate = hasRole(user.role, 'operator');
  const mayInstall = can(user.access, 'operator');
  return (
    <div className="flex flex-col gap-3">
      <NodePluginsPanel clusterId={clusterId} mayOperate={mayOperate} />
      {mayOperate ? (
        <Uploads clusterId={clusterId} files={await listPluginFiles(clusterId)} mayInstall={mayInstall} />
      ) : null}
      <PastInstalls clusterId={clusterId} installs={await pastInstalls(clusterId)} mayInstall={mayInstall} />
    </div>
  );
}
