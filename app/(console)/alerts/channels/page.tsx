import { ChannelsPanel } from '@/components/alerts/channels-panel';
import { CoverageNotice } from '@/components/alerts/coverage-notice';
import { listChannels } from '@/lib/alerts/channels/channels';
import { coverageGaps } from '@/lib/alerts/channels/coverage';
import { clusterNodes } from '@/lib/cluster/records/queries';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';

export default async function AlertChannelsPage() {
  const user = await pageUser('viewer');
  const mayEdit = hasRole(user.role, 'administrator');
  const rows = await listChannels();
  // They may be mobile numbers.
  if (!mayEdit) for (const { routing } of rows) routing.mentions = [];
  return (
    <>
      {rows.length > 0 ? <CoverageNotice gaps={await coverageGaps(user.access)} /> : null}
      <ChannelsPanel
        rows={rows}
        clusters={(await clusterNodes(user.access)).map(({ id, name }) => ({ id, name }))}
        mayEdit={mayEdit}
      />
    </>
  );
}
