import { OpenAlertsView } from '@/components/alerts/open-alerts';
import { QueriesProvider } from '@/components/form/queries-provider';
import { openAlerts } from '@/lib/alerts/queries';
import { highestRole, visibleClusters } from '@/lib/core/access';
import { hasRole } from '@/lib/core/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { acknowledgeAlertAction } from './actions';

export default async function AlertsPage() {
  const user = await pageUser('viewer', 'any');
  return (
    <QueriesProvider>
      <OpenAlertsView
        initial={await openAlerts(visibleClusters(user.access))}
        mayAcknowledge={hasRole(highestRole(user.access), 'operator')}
        acknowledge={acknowledgeAlertAction}
      />
    </QueriesProvider>
  );
}
