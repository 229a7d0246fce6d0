import 'server-only';
import { db } from '@/lib/platform/db/client';
import { parsePlan, planSteps } from '@/lib/runs/plan-schema';
import { getRunView } from '@/lib/runs/queries';
import type { RunStatus } from '@/lib/runs/view';
import { RecordLicenceArgs } from './args';
import type { ClusterLicences } from './view';

const OPEN: RunStatus[] = ['failed', 'cancelled', 'interrupted', 'paused'];

/** Returns a cluster's last licence replacement if it did not finish, with its licence and whether it can still be resumed. */
export async function failedReplacement(clusterId: string): Promise<ClusterLicences['broken']> {
  const last = await db().run.findFirst({
    where: { clusterId, kind: 'licence' },
    orderBy: { createdAt: 'desc' },
    select: { id: true, status: true, plan: true },
  });
  if (!last || !OPEN.includes(last.status as RunStatus)) return undefined;
  const record = planSteps(parsePlan(last.plan)).find(({ action }) => action === 'record-licence');
  const { canResume } = await getRunView(last.id);
  return { runId: last.id, licenceId: RecordLicenceArgs.parse(record?.args).licenceId, canResume };
}
