// The last inspection of each cluster's containers. It is repeated when Deck starts, so it is not stored.
import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import type { Finding } from '@/lib/core/findings/finding';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { blockingRuns } from '@/lib/runs/transitions';
import { inspectContainers } from '@/lib/safety/next-start/containers/inspect';
import { isSeen, problemsOf } from './problems';

export interface ContainerHealth {
  /** Absent before the first inspection. */
  at?: number;
  findings: Finding[];
  unread: { subject: string; why: Text }[];
  /** The distinct images of the existing containers. */
  images: string[];
}

const reports = (): Map<string, ContainerHealth> => singleton('container-reports', () => new Map());

/** Contacts no host. */
export const containerReport = (clusterId: string): ContainerHealth =>
  reports().get(clusterId) ?? { findings: [], unread: [], images: [] };

export const changedImages = (clusterId: string): Finding[] =>
  containerReport(clusterId).findings.filter(({ rule }) => rule === 'CONTAINER-IMAGE');

async function check(clusterId: string): Promise<void> {
  const isBusy = async (): Promise<boolean> =>
    (await db().run.count({ where: { clusterId, ...blockingRuns } })) > 0;
  if (!(await resolveCluster(clusterId)).containerized || (await isBusy())) return;
  const at = Date.now();
  const all = await inspectContainers(clusterId);
  if (await isBusy()) return;
  const before = containerReport(clusterId).findings;
  const findings = all.flatMap((each) => {
    // A host or a Docker daemon that does not respond has fixed nothing.
    const known = before.filter(({ alias }) => alias === each.node.alias);
    if (!isSeen(each)) return known;
    const kept =
      each.error && !each.present ? known.filter(({ rule }) => rule === 'CONTAINER-DATA-INSIDE') : [];
    return [...kept, ...problemsOf(each)];
  });
  reports().set(clusterId, {
    at,
    findings,
    unread: all.flatMap((each) =>
      isSeen(each) ? [] : [{ subject: each.node.alias, why: each.unreachable.text }],
    ),
    images: [...new Set(all.filter(isSeen).flatMap(({ present }) => present?.image ?? []))],
  });
  if (JSON.stringify(findings) !== JSON.stringify(before)) announce(['health'], [clusterId]);
}

/** Updates the report, unless the cluster has no containers or a run is changing it. */
export const checkContainers = (clusterId: string): Promise<void> =>
  singleton('container-checks', keyedMutex)(clusterId, () => check(clusterId));
