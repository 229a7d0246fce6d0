import { cache } from 'react';
import { sharedCluster } from '@/lib/page-data/cluster-values';
import { or404 } from '../../or-404';

/** Returns the cluster in the URL, which the caller must not change. Shows the "not found" page if it does not exist. */
export const clusterOr404 = cache((id: string) => or404(sharedCluster(id)));
