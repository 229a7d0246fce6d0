import { CoverageNotice } from '@/components/alerts/coverage-notice';
import { OpenAlertsView } from '@/components/alerts/open-alerts';
import { coverageGaps } from '@/lib/alerts/channels/coverage';
import { openIncidents } from '@/lib/alerts/incidents/queries';
import { can, highestRole, visibleClusters } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { pageUser } from '@/lib/identity/auth/session';

export default async function AlertsPage() {
  const user = await pageUser('viewer', 'any');
  return (
    <>
      <CoverageNotice
        gaps={await coverageGaps(user.access)}
        next={can(user.access, 'administrator') ? 'edit' : 'ask'}
      />
      <OpenAlertsView
        initial={await openIncidents(visibleClusters(user.access))}
        mayAcknowledge={hasRole(highestRole(user.access), 'operator')}
      />
    </>
  );
}
