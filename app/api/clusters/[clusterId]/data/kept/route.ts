import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';
import { keptTables } from '@/lib/table-backups/restore/list-kept';

/** The tables that restores have kept or left behind. */
export const GET = defineRoute('viewer', OfCluster, ({ clusterId }) => keptTables(clusterId));
