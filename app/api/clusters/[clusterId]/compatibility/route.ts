import { reportFile } from '@/lib/cluster/compatibility/download';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { defineRoute } from '@/lib/identity/auth/route';

/** The last compatibility report as a file. */
export const GET = defineRoute('viewer', OfCluster, async ({ clusterId }) => {
  const headers = {
    'Content-Type': 'application/json; charset=utf-8',
    'Content-Disposition': 'attachment; filename="deck-compatibility.json"',
  };
  return new Response(await reportFile(clusterId), { headers });
});
