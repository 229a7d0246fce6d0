import 'server-only';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { onShutdown } from '@/lib/core/async/shutdown';
import { logger } from '@/lib/core/logger';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { sampleClocks, watchForJumps } from '@/lib/inventory/hosts/clocks';
import { loadExpectations, noteRun } from '@/lib/monitoring/last-known/planned-stops';
import { showAlerts } from '@/lib/monitoring/status/manager';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { SWEEP_MS } from '@/lib/monitoring/streams/pace';
import { startOpenDraftJob } from '@/lib/operations/deploy/attempts/public-password';
import { onRunEvent } from '@/lib/runs/events';
import { enabledChannelHealth, requireWorkingChannels } from './channels/channel-health';
import { holdChannels } from './channels/held-channels';
import type { AlertKind } from './checks/list';
import { DeckEvaluator } from './deck-evaluator';
import { deliverDue } from './delivery/deliver';
import { queueFollowUps } from './delivery/follow-ups';
import { Evaluator } from './evaluator';
import { onAlertsChange, onNudge } from './events';
import { openAlertCounts } from './incidents/queries';
import { pruneAlerts, releaseWithheld } from './incidents/store';
import { sampleFailedJobs } from './observe/failed-jobs';
import { sampleLogLines } from './observe/logs/log-lines';
import { listPatterns } from './observe/logs/log-patterns';
import { currentRules } from './rules/rules';

/** The evaluator's sources of cluster status. */
export interface AlertSources {
  /** Ids of the clusters that are watched. */
  clusterIds: () => string[];
  statusOf: (clusterId: string) => ClusterStatus | undefined;
  onStatusChange: (listener: (status: ClusterStatus, before?: ClusterStatus) => void) => unknown;
}

/** Delays expire without a status change, so clusters are also evaluated at this interval. */
const tickMs = 5000;
/** Hosts and clusters that are down each use up their timeouts. */
const samplingMs = 2 * 3_600_000;
const clockMs = 10 * 60_000;
/** A jump of Deck's own clock is compared with the hosts this soon. */
const jumpMs = 15_000;
const logsMs = 60_000;
const pruneMs = 24 * 3_600_000;

const stateOf = ({ source, leader, nodes }: ClusterStatus): string =>
  `${source} ${leader?.alias} ${nodes.map(({ health, unconfirmed }) => (unconfirmed ? `${health}?` : health))}`;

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
      // Yields, so that a long queue does not block requests.
      if (waiting.size > 0) await setImmediate();
    }
    running = false;
  };
  return (key) => {
    waiting.add(key);
    if (!running) void turn();
  };
}

/** Evaluates a cluster when a node or the leader changes state, and all clusters every 5 s. */
async function startEvaluation({ clusterIds, statusOf, onStatusChange }: AlertSources): Promise<void> {
  const evaluator = new Evaluator(statusOf);
  await evaluator.load();
  const waiting = new Set<string>();
  let allDueAt = 0;
  const job = startJob({
    name: 'alert-rules',
    title: { en: 'Evaluate alert rules', zh: '评估告警规则' },
    firstMs: 0,
    everyMs: tickMs,
    run: async (round) => {
      if (performance.now() >= allDueAt) {
        allDueAt = performance.now() + tickMs;
        await evaluator.dropDestroyed();
        for (const clusterId of clusterIds()) waiting.add(clusterId);
      } else round.skip();
      // Clusters that change meanwhile wait for the next round, so that every round ends.
      for (const clusterId of [...waiting]) {
        waiting.delete(clusterId);
        await evaluator.evaluate(clusterId);
        await setImmediate();
      }
      round.nextIn(allDueAt - performance.now());
    },
  });
  // Metrics change with every poll. The tick is soon enough for them.
  onStatusChange((status, before) => {
    if (stateOf(status) === (before && stateOf(before))) return;
    waiting.add(status.clusterId);
    job.runSoon();
  });
}

function startDelivery(): void {
  const job = startJob({
    name: 'alert-delivery',
    title: { en: 'Send alerts and messages', zh: '发送告警和通知' },
    firstMs: 0,
    everyMs: tickMs,
    run: async (round) => {
      await round.waitBriefly(deliverDue(new Date()));
      await releaseWithheld(new Date());
      await queueFollowUps(new Date());
      await requireWorkingChannels();
    },
    isUsed: async () => (await enabledChannelHealth()).length > 0,
  });
  // A timer for each nudge, because the job keeps only its earliest start.
  onNudge((inMs) => void setTimeout(inMs + 100, undefined, { ref: false }).then(() => job.runSoon()));
}

const isRuleOn = async (kind: AlertKind): Promise<boolean> =>
  (await currentRules()).some((rule) => rule.kind === kind && rule.enabled);

function startSampling({ clusterIds }: AlertSources): void {
  const hasJumped = watchForJumps();
  let clocksDueAt = 0;
  startJob({
    name: 'host-clocks',
    title: { en: 'Compare the hosts’ clocks', zh: '比对主机时钟' },
    firstMs: 60_000,
    everyMs: jumpMs,
    hangsAfterMs: samplingMs,
    run: async (round) => {
      if (!hasJumped() && performance.now() < clocksDueAt) return round.skip();
      clocksDueAt = performance.now() + clockMs;
      await sampleClocks(clusterIds());
    },
  });
  startJob({
    name: 'failed-jobs',
    title: { en: 'Check DolphinDB jobs and find new streams', zh: '检查 DolphinDB 作业并发现新的订阅' },
    firstMs: 60_000,
    everyMs: SWEEP_MS,
    hangsAfterMs: samplingMs,
    run: () => sampleFailedJobs(clusterIds()),
  });
  startJob({
    name: 'log-patterns',
    title: { en: 'Scan logs for patterns', zh: '扫描日志内容' },
    firstMs: logsMs,
    everyMs: logsMs,
    hangsAfterMs: samplingMs,
    run: () => sampleLogLines(clusterIds()),
    isUsed: async () => (await isRuleOn('log-line')) && (await listPatterns()).some(({ enabled }) => enabled),
  });
}

/** Starts alert evaluation and delivery. Call once at boot. */
export async function startAlerts(sources: AlertSources): Promise<void> {
  await holdChannels();
  await loadExpectations();
  await startEvaluation(sources);
  const note = gathered((runId) => noteRun(runId, Date.now()));
  onRunEvent('*', ({ runId, what }) => {
    if (what === 'changed' || what === 'step') note(runId);
  });
  const count = gathered(async () => showAlerts(await openAlertCounts()));
  onShutdown(onAlertsChange(() => count('all')));
  const deck = new DeckEvaluator();
  startJob({
    name: 'deck-alerts',
    title: { en: 'Watch Deck’s own jobs', zh: '监控 Deck 自身的作业' },
    firstMs: 0,
    everyMs: tickMs,
    run: async () => {
      // Another process may have changed the alerts.
      count('all');
      await deck.evaluate();
    },
  });
  startOpenDraftJob();
  startDelivery();
  startSampling(sources);
  startJob({
    name: 'alert-retention',
    title: { en: 'Delete old alerts', zh: '清理旧告警' },
    firstMs: clockMs,
    everyMs: pruneMs,
    run: () => pruneAlerts(new Date()),
  });
}
