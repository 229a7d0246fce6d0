import 'server-only';
import { dequal } from 'dequal/lite';
import { onOwnChange } from '@/lib/cluster/records/changes';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { onShutdown } from '@/lib/core/async/shutdown';
import { clusterSubjects } from '@/lib/core/changes/subjects';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { loadStatusSettings, statusSettings } from '@/lib/platform/settings/status';
import { stepStates } from '@/lib/runs/active-runs';
import { onRunEvent } from '@/lib/runs/events';
import { footprintOf } from '@/lib/runs/footprint';
import { getRunPlan } from '@/lib/runs/queries';
import { activeStatuses } from '@/lib/runs/transitions';
import { startHistory } from './history';
import { type AlertCounts, statusHub } from './hub';
import { type WatchedCluster, watchedClusters } from './inventory';
import { whenIdle } from './pace';
import { ClusterPoller } from './poller';
import { isNews, summarizeStatus } from './summary';

/** Picks up changes that raised no event, such as those of another process. */
const REFRESH_MS = 10_000;
const NUDGE_MS = 200;
/** With this many clusters or more, background polls take turns. */
const FLEET = 8;

const hub = () => statusHub();

function publishSummary(clusterId: string): void {
  const { pollers, summaries, alerts, activeRuns, events } = hub();
  const status = pollers.get(clusterId)?.status;
  if (!status) return;
  const after = summarizeStatus(status, alerts.byCluster[clusterId] ?? 0, activeRuns.get(clusterId));
  if (!isNews(summaries.get(clusterId), after)) return;
  summaries.set(clusterId, after);
  events.emit('summaries', [after], []);
}

function newPoller(cluster: WatchedCluster): ClusterPoller {
  return new ClusterPoller(cluster, {
    intervalMs: (watched) => 1000 * (watched ? statusSettings().watchedS : statusSettings().idleS),
    nextTurn: () => (hub().pollers.size >= FLEET ? whenIdle() : undefined),
    isChanging: () => Boolean(hub().activeRuns.get(cluster.id)?.away.length),
    changed: (status, before) => {
      hub().events.emit('status', status, before);
      publishSummary(status.clusterId);
    },
    confirmed: (status) => {
      hub().events.emit('confirmed', status);
      publishSummary(status.clusterId);
    },
  });
}

async function readClusters(): Promise<void> {
  const clusters = await watchedClusters();
  const { pollers, summaries, events } = hub();
  for (const cluster of clusters) {
    const known = pollers.get(cluster.id);
    if (known) known.update(cluster);
    else pollers.set(cluster.id, newPoller(cluster));
  }
  const present = new Set(clusters.map(({ id }) => id));
  const gone = [...pollers.keys()].filter((id) => !present.has(id));
  for (const id of gone) {
    pollers.get(id)?.stop();
    pollers.delete(id);
    summaries.delete(id);
  }
  if (gone.length > 0) events.emit('summaries', [], gone);
}

const inTurn = keyedMutex();
/** One at a time, so that an older result never replaces a newer one. */
const readRuns = (): Promise<void> => inTurn('runs', readActiveRuns);

async function readActiveRuns(): Promise<void> {
  const runs = await db().run.findMany({
    where: { status: { in: activeStatuses } },
    // Of overlapping runs, the last one is shown: the one that blocks the most.
    orderBy: { lane: 'asc' },
    select: {
      id: true,
      clusterId: true,
      lane: true,
      requestedBy: true,
      steps: stepStates,
    },
  });
  const planned = await Promise.all(runs.map(async (run) => ({ ...run, plan: await getRunPlan(run.id) })));
  const footprints = planned.map(({ clusterId, plan, steps }) => ({
    clusterId,
    away: footprintOf(plan, steps).absent,
  }));
  const before = hub().activeRuns;
  hub().activeRuns = new Map(
    planned.map(({ id, clusterId, requestedBy: by, plan, ...run }) => {
      // A start may run beside a long run.
      const away = footprints.flatMap((each) => (each.clusterId === clusterId ? each.away : []));
      return [
        clusterId,
        {
          id,
          title: plan.title,
          by,
          away,
          ...(['background', 'auxiliary'].includes(run.lane) && { background: true }),
        },
      ];
    }),
  );
  for (const [id, poller] of hub().pollers) {
    const [was, is] = [before, hub().activeRuns].map((active) => [active.get(id)?.id, active.get(id)?.away]);
    if (!dequal(was, is)) poller.nodesChanged();
    publishSummary(id);
  }
}

/** Shows how many alerts are open, in the header and beside each cluster. */
export function showAlerts(counts: AlertCounts): void {
  if (dequal(hub().alerts, counts)) return;
  hub().alerts = counts;
  hub().events.emit('alerts', counts);
  for (const id of hub().pollers.keys()) publishSummary(id);
}

/** Logs errors from a database read instead of throwing, because the next read follows soon. */
function quietly(work: () => Promise<void>): Promise<void> {
  return work().catch((err: unknown) => logger().error({ err }, 'reading data for the live status failed'));
}

async function tellRun(runId: string): Promise<void> {
  const run = await db().run.findUnique({ where: { id: runId }, select: { clusterId: true, status: true } });
  if (!run) return;
  await readRuns();
  if (activeStatuses.some((status) => status === run.status)) return;
  await readClusters();
  announce(clusterSubjects, [run.clusterId]);
}

/** Coalesces a run's rapid changes into one event. */
function followRuns(): () => void {
  const waiting = new Set<string>();
  return onRunEvent('*', ({ runId, what }) => {
    if ((what !== 'changed' && what !== 'step') || waiting.has(runId)) return;
    waiting.add(runId);
    setTimeout(() => {
      waiting.delete(runId);
      void quietly(() => tellRun(runId));
    }, NUDGE_MS);
  });
}

/** Polls every deployed cluster until shutdown. */
export async function startStatus(): Promise<void> {
  await loadStatusSettings();
  await Promise.all([readClusters(), readRuns()]);
  hub().started = true;
  const refresh = async () => {
    await readClusters();
    await readRuns();
    for (const poller of hub().pollers.values()) poller.errors.forEach(noteFault);
  };
  startJob({
    name: 'cluster-status',
    title: { en: 'Poll the clusters’ status', zh: '轮询集群状态' },
    firstMs: REFRESH_MS,
    everyMs: REFRESH_MS,
    run: refresh,
  });
  const own = onOwnChange({
    inventory: () => quietly(readClusters),
    facts: (clusterId) => hub().pollers.get(clusterId)?.forgetFacts(),
  });
  const ends = [startHistory(), followRuns(), own];
  onShutdown(() => {
    for (const end of ends) end();
    for (const poller of hub().pollers.values()) poller.stop();
  });
}
