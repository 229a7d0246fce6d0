import 'server-only';
import { listCertificates } from '@/lib/cluster/records/certificates';
import { currentProblems } from '@/lib/cluster/records/connection-problems';
import { maintenanceOf } from '@/lib/cluster/records/maintenance';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import type { DriftItem } from '@/lib/cluster/revisions/types';
import { missingWork } from '@/lib/cluster/workloads/missing';
import { clocksOf } from '@/lib/inventory/hosts/clocks';
import { forNodes, ofMember } from '@/lib/inventory/hosts/node-address';
import { HostFacts } from '@/lib/inventory/hosts/probe/facts-schema';
import { lastDriftReport, lastStarts } from '@/lib/monitoring/last-known/reports';
import { probeResults } from '@/lib/monitoring/probes/results';
import { streamsOf } from '@/lib/monitoring/streams/store';
import { scheduleState } from '@/lib/operations/metadata-backup/schedule-state';
import { backupTroubles } from '@/lib/operations/metadata-backup/watch';
import { lastReplicaReport } from '@/lib/operations/replicas/health/check';
import { db } from '@/lib/platform/db/client';
import { expiresIn, sharedValue } from '@/lib/platform/db/shared-value';
import { offsiteStates } from '@/lib/table-backups/policies/offsite';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { datedHits } from './incidents/log-troubles';
import { endedRuns } from './observe/ended-runs';
import { failedJobsOf } from './observe/failed-jobs';
import type { Facts } from './observe/types';

const day = /^\d{4}-\d{2}-\d{2}$/;

/** Backups become overdue as time passes. Their deadlines are in hours. */
const BACKUPS_MS = 60_000;
/** Facts for a time further from the present are not shared. */
const PRESENT_MS = 5000;

const recordedFacts = sharedValue('alert-facts', async (clusterId) => {
  const cluster = await db().cluster.findUnique({
    where: { id: clusterId },
    select: {
      licence: { select: { expiration: true } },
      restartMarks: { select: { alias: true, since: true, waitingSince: true } },
      hosts: {
        select: { nodeAddress: true, host: { select: { address: true, nodeAddress: true, facts: true } } },
      },
    },
  });
  if (!cluster) return undefined;
  const { licence, restartMarks } = cluster;
  const hosts = cluster.hosts.map(ofMember).map(forNodes);
  const expires = licence?.expiration.replaceAll('.', '-');
  const facts = {
    ...(expires && day.test(expires) ? { licenceExpires: expires } : {}),
    olderLicences: await probeNote(clusterId, 'licences'),
    maintenance: await maintenanceOf(clusterId),
    certificates: await listCertificates(clusterId),
    backupTroubles: await backupTroubles(clusterId),
    missingWork: await missingWork(clusterId),
    restartMarks: restartMarks.map(({ alias, since, waitingSince }) => ({
      alias,
      since: (waitingSince ?? since).getTime(),
    })),
    hostMemory: Object.fromEntries(hosts.flatMap((host) => memoryOf(host))),
  };
  return { facts, addresses: hosts.map(({ address }) => address) };
});

type DatedFacts = Pick<Facts, 'lastRun' | 'earlierFailure' | 'backups' | 'offsite' | 'protection'>;

async function factsAt(clusterId: string, now: number): Promise<DatedFacts> {
  const protection = await protectionOf(clusterId, now);
  if (protection.inUse) expiresIn(BACKUPS_MS);
  const { lastRun, earlierFailure } = await endedRuns(clusterId, now);
  return {
    lastRun,
    earlierFailure,
    backups: await scheduleState(clusterId, now),
    offsite: protection.inUse ? await offsiteStates(clusterId) : [],
    protection,
  };
}

const presentFacts = sharedValue('dated-alert-facts', (clusterId) => factsAt(clusterId, Date.now()));

const storedFacts = sharedValue('stored-alert-facts', async (clusterId: string) => {
  const recorded = await recordedFacts(clusterId);
  if (!recorded) return undefined;
  const drift = await lastDriftReport(clusterId);
  const facts = {
    ...recorded.facts,
    ...(await presentFacts(clusterId)),
    ...(drift.checkedAt ? { drift: differences(drift.items) } : {}),
    connections: await currentProblems(clusterId),
    starts: (await lastStarts(clusterId)).starts,
    replicas: await lastReplicaReport(clusterId),
  };
  return { ...recorded, facts };
});

/** Returns a cluster's facts from the database and the last host check. Undefined if it was deleted. */
export async function readFacts(clusterId: string, now: number): Promise<Facts | undefined> {
  const stored = await storedFacts(clusterId);
  if (!stored) return undefined;
  const { facts, addresses } = stored;
  const isPresent = Math.abs(now - Date.now()) < PRESENT_MS;
  const failedJobs = failedJobsOf(clusterId);
  const logHits = await datedHits(clusterId);
  return {
    ...facts,
    ...(!isPresent && (await factsAt(clusterId, now))),
    streams: await streamsOf(clusterId),
    probes: probeResults(clusterId),
    ...(failedJobs && { failedJobs }),
    ...(logHits && { logHits }),
    clocks: clocksOf(addresses, now),
  };
}

function differences(items: DriftItem[]): string[] {
  return items.filter(({ ignored }) => !ignored).map(({ key, name }) => `${key} ${name}`);
}

function memoryOf({ address, facts }: { address: string; facts: unknown }): [string, number][] {
  const parsed = HostFacts.shape.memory.safeParse((facts as { memory?: unknown } | null)?.memory);
  return parsed.success ? [[address, parsed.data.totalBytes]] : [];
}
