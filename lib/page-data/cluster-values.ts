// What a cluster's pages show from the database, shared until it is written. Guards and operations cannot import this.
import 'server-only';
import { countOpenRequests } from '@/lib/change-control/queries';
import { storedReport } from '@/lib/cluster/compatibility/check';
import { hasPublishedPassword } from '@/lib/cluster/records/console-account';
import { isDeployedByDeck } from '@/lib/operations/destroy/remains';
import { shownCluster } from '@/lib/operations/shared/mask-secrets';
import { sharedValue } from '@/lib/platform/db/shared-value';

export const sharedCluster = sharedValue('page-cluster', shownCluster);
export const compatibilityReport = sharedValue('page-compatibility', storedReport);
export const offersDestroy = sharedValue('page-offers-destroy', isDeployedByDeck);
export const offersNewPassword = sharedValue('page-offers-password', hasPublishedPassword);
export const openRequests = sharedValue('page-open-requests', countOpenRequests);
