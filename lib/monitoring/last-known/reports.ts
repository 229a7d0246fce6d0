// The stored results of periodic checks. Each is shared by itself, so that a new result costs one query.
import 'server-only';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import { driftReport } from '@/lib/cluster/revisions/drift';
import type { BootReport } from '@/lib/operations/services/boot-check';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';

export const lastDriftReport = sharedValue('last-drift-report', driftReport);

export const lastBootReport = sharedValue('last-boot-report', async (clusterId: string) => {
  const row = await db().serviceCheck.findUnique({ where: { clusterId } });
  return row?.report as BootReport | undefined;
});

export const openOutages = sharedValue('open-outages', async (clusterId: string) =>
  (await probeNote(clusterId, 'outages'))?.filter(({ to }) => to === undefined),
);

export const lastStarts = sharedValue('last-starts', async (clusterId: string) => {
  const [boots = [], starts = []] = await Promise.all([
    probeNote(clusterId, 'boots'),
    probeNote(clusterId, 'starts'),
  ]);
  return { boots, starts };
});
