import 'server-only';
import { specOf } from '@/lib/cluster/records/resolve-cluster';
import { holdsData, isLaunched } from '@/lib/core/topology/roles';
import { statusHub } from '@/lib/monitoring/status/hub';
import { thresholdOf } from '@/lib/operations/replicas/disk-capacity';
import { lastReplicaReport } from '@/lib/operations/replicas/health/check';
import { currentGroups, isSettled, isTooOld } from '@/lib/operations/replicas/health/groups';
import { coldShortCount } from '@/lib/operations/replicas/health/summary';
import type { BootReport } from '@/lib/operations/services/boot-check';
import { db } from '@/lib/platform/db/client';
import { memoryInput, sharedValue } from '@/lib/platform/db/shared-value';
import type { ClusterState } from '@/lib/state/types';
import type { Stored } from './observations';
import { lastBootReport, lastStarts, openOutages } from './reports';

const NOT_AT_BOOT = ['SERVICES-NOT-AT-BOOT', 'SERVICES-BOOT-UNKNOWN'];

function startAtBoot({ nodes }: ClusterState, report: BootReport | undefined): string[] {
  if (!report) return [];
  const others = report.findings.flatMap(({ rule, alias }) => (NOT_AT_BOOT.includes(rule) ? alias : []));
  return nodes.flatMap((node) => (isLaunched(node) && !others.includes(node.alias) ? node.alias : []));
}

const lastRun = sharedValue('last-run', async (clusterId: string): Promise<Stored['lastRun']> => {
  const run = await db().run.findFirst({
    where: { clusterId, lane: { in: ['exclusive', 'urgent'] }, endedAt: { lte: new Date() } },
    orderBy: { endedAt: 'desc' },
    select: { endedAt: true, status: true },
  });
  return run?.endedAt ? { endedAt: run.endedAt.getTime(), succeeded: run.status === 'succeeded' } : undefined;
});

const thresholdsOf = sharedValue('volume-thresholds', async (id: string): Promise<Stored['thresholds']> => {
  const spec = await specOf({ id });
  return new Map(spec?.nodes.filter(holdsData).map(({ alias }) => [alias, thresholdOf(spec, alias)]));
});

export async function readStored(recorded: ClusterState): Promise<Stored> {
  const { clusterId, nodes } = recorded;
  const { boots, starts } = await lastStarts(clusterId);
  const report = await lastReplicaReport(clusterId);
  memoryInput(() => report && isTooOld(report, Date.now()));
  return {
    boots,
    versions: new Map(starts.map(({ alias, version }) => [alias, version])),
    startedAt: new Map(starts.map(({ alias, startedAt }) => [alias, startedAt])),
    restartedAt: new Map(
      starts.flatMap(({ alias, startedAt, restarts }) =>
        restarts.some((at) => at >= startedAt) ? [[alias, startedAt] as const] : [],
      ),
    ),
    absentSince: new Map(
      (await openOutages(clusterId))?.flatMap(({ from, waiting }) => waiting.map((alias) => [alias, from])),
    ),
    replicas:
      report &&
      currentGroups(
        report,
        nodes.filter(holdsData).map(({ alias }) => alias),
        Date.now(),
      ),
    replicaCheck: report && { at: report.checkedAt ?? 0, isSettled: isSettled(report) },
    hasBadReplicas: report?.problems.some(({ kind, cold }) => !cold && kind !== 'lost' && kind !== 'missing'),
    areReplicasUntold: report?.untold !== undefined,
    coldShort: report?.cold && coldShortCount(report),
    startAtBoot: startAtBoot(recorded, await lastBootReport(clusterId)),
    restartsWorkers: memoryInput(
      () => statusHub().pollers.get(clusterId)?.inventory.restartsWorkers ?? false,
    ),
    thresholds: await thresholdsOf(clusterId),
    lastRun: await lastRun(clusterId),
  };
}
