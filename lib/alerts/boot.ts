import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { logger } from '@/lib/logger';
import { onRunEvent } from '@/lib/runs/events';
import { onShutdown } from '@/lib/shutdown';
import { showAlerts } from '@/lib/status/manager';
import type { ClusterStatus } from '@/lib/status/types';
import { sampleClocks } from './clocks';
import { deliverDue } from './deliver';
import { Evaluator } from './evaluator';
import { onAlertsChange, onNudge } from './events';
import { sampleFailedJobs } from './failed-jobs';
import { sampleLogLines } from './log-lines';
import { loadExpectations, noteRun } from './planned-stops';
import { openAlertCounts } from './queries';
import { pruneAlerts, releaseWithheld } from './store';

/** The evaluator's sources of cluster status. */
export interface AlertSources {
  /** Ids of the clusters that are watched. */
  clusterIds: () => string[];
  statusOf: (clusterId: string) => ClusterStatus | undefined;
  onStatusChange: (listener: (status: ClusterStatus, before?: ClusterStatus) => void) => unknown;
}

/** Delays expire without a status change, so clusters are also evaluated at this interval. */
const tickMs = 5000;
const clockMs = 10 * 60_000;
const jobsMs = 5 * 60_000;
const logsMs = 60_000;
const pruneMs = 24 * 3_600_000;

const stateOf = ({ source, leader, nodes }: ClusterStatus): string =>
  `${source} ${leader?.alias} ${nodes.map(({ health }) => health)}`;

const quietly = (work: Promise<unknown>) =>
  work.catch((err: unknown) => logger().error({ err }, 'a background alert task failed'));

/** Runs `work` for each queued key, one at a time. A call during a run queues one more. */
function gathered(work: (key: string) => Promise<void>): (key: string) => void {
  const waiting = new Set<string>();
  let running = false;
  const turn = async () => {
    running = true;
    for (const key of waiting) {
      waiting.delete(key);
      await quietly(work(key));
      // Yields between clusters, so that a large fleet does not block requests.
      if (waiting.size > 0) await setImmediate();
    }
    running = false;
  };
  return (key) => {
    waiting.add(key);
    if (!running) void turn();
  };
}

/** Starts alert evaluation (when a node or the leader changes state, and every 5 s) and delivery. Call once at boot. */
export async function startAlerts({ clusterIds, statusOf, onStatusChange }: AlertSources): Promise<void> {
  const evaluator = new Evaluator(statusOf);
  await loadExpectations();
  await evaluator.load();
  const evaluate = gathered((clusterId) => evaluator.evaluate(clusterId));
  // Metrics change with every poll. The tick is soon enough for them.
  onStatusChange(
    (status, before) => stateOf(status) !== (before && stateOf(before)) && evaluate(status.clusterId),
  );
  const note = gathered((runId) => noteRun(runId, Date.now()));
  onRunEvent('*', ({ runId, what }) => {
    if (what === 'changed') note(runId);
  });
  const count = gathered(async () => showAlerts(await openAlertCounts()));
  const end = onAlertsChange(() => count('all'));
  const deliver = () => void quietly(deliverDue(new Date()));
  onNudge((inMs) => setTimeout(deliver, inMs + 100).unref());
  const tick = () => {
    clusterIds().forEach(evaluate);
    // Another process may have changed them.
    count('all');
    void quietly(releaseWithheld(new Date()));
    deliver();
  };
  const compareClocks = () => void quietly(sampleClocks(clusterIds()));
  const askForJobs = () => void quietly(sampleFailedJobs(clusterIds()));
  const readLogs = () => void quietly(sampleLogLines(clusterIds()));
  const prune = () => void quietly(pruneAlerts(new Date()));
  const timers = [
    setInterval(tick, tickMs),
    setInterval(compareClocks, clockMs),
    setInterval(askForJobs, jobsMs),
    setInterval(readLogs, logsMs),
    setInterval(prune, pruneMs),
  ];
  timers.push(setTimeout(compareClocks, 60_000), setTimeout(askForJobs, 60_000), setTimeout(tick, 0));
  onShutdown(() => {
    timers.forEach(clearTimeout);
    end();
  });
}
