// Keeps the lists of the boot guards up to date between runs. It writes no other file, and never reloads systemd.
import 'server-only';
import pMap from 'p-map';
import { syncGuardLists } from '@/lib/cluster/installations/launch/guard';
import type { GuardFile } from '@/lib/cluster/installations/process/systemd-guard';
import { toAppError } from '@/lib/core/errors/errors';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import { noteFault } from '@/lib/core/scheduler/faults';
import { type Job, startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import { about, scheduleActor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { activeStatuses } from '@/lib/runs/transitions';
import { onServiceHosts } from './boot-guard';

const TICK_MS = 15_000;
const CLUSTERS_AT_ONCE = 4;

interface State {
  queued: Set<string>;
  /** The clusters in which the last attempt could not write a list. */
  failed: Set<string>;
  job?: Job;
}

const state = (): State => singleton('guard-lists', (): State => ({ queued: new Set(), failed: new Set() }));

/** Asks the job to compare a cluster's lists with what Deck knows. */
export function queueGuardLists(clusterId: string): void {
  state().queued.add(clusterId);
  state().job?.runSoon();
}

export const hasUnwrittenList = (clusterId: string): boolean => state().failed.has(clusterId);

async function audited(
  cluster: { id: string; name: string },
  host: string,
  { path, content }: GuardFile,
  write: () => Promise<void>,
): Promise<void> {
  const details = { host, path, content };
  const id = await writeAudit(db(), scheduleActor, {
    action: 'cluster.update-boot-list',
    ...about('cluster', cluster.id, cluster.name),
    outcome: 'begun',
    details,
  });
  const error = await write().catch(toAppError);
  // A lost connection says nothing about the unit, and the list is compared again when the host is back.
  if (error && !isNoResponse(error.code)) state().failed.add(cluster.id);
  const data = error
    ? { outcome: 'failed', details: { ...details, code: error.code, reason: error.text.en } }
    : { outcome: 'ok' };
  await db().auditEntry.update({ where: { id }, data });
}

async function updateCluster(clusterId: string): Promise<void> {
  // After a restore, Deck's records may be older than the lists. A run may be moving data or removing the units.
  const where = { clusterId, status: { in: activeStatuses }, lane: 'exclusive' };
  if ((await isHeld('clean-up', clusterId)) || (await db().run.count({ where })) > 0) return;
  state().queued.delete(clusterId);
  state().failed.delete(clusterId);
  const cluster = await db().cluster.findUnique({
    where: { id: clusterId },
    select: { id: true, name: true },
  });
  if (!cluster) return;
  await onServiceHosts(clusterId, (ctx, nodes) =>
    syncGuardLists(ctx, nodes, (list, write) => audited(cluster, ctx.conn.address, list, write)),
  );
}

export async function updateGuardLists(): Promise<void> {
  await pMap([...state().queued], (id) => updateCluster(id).catch(noteFault), {
    concurrency: CLUSTERS_AT_ONCE,
  });
}

export function startGuardListJob(): void {
  state().job = startJob({
    name: 'boot-lists',
    title: {
      en: 'Update the directories that services check at boot',
      zh: '更新系统服务开机时检查的目录列表',
    },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    run: updateGuardLists,
  });
}
