import { OpenAlertsView } from '@/components/alerts/open-alerts';
import { QueriesProvider } from '@/components/form/queries-provider';
import { highestRole, visibleClusters } from '@/lib/access';
import { openAlerts } from '@/lib/alerts/queries';
import { pageUser } from '@/lib/auth/session';
import { hasRole } from '@/lib/roles';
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
