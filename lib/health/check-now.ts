// Runs the existing checks again. Each stores its own result, as it does when its page or job starts it.
import 'server-only';
import { requireAccount, sampleFailedJobs } from '@/lib/alerts/observe/failed-jobs';
import { sampleLogLines } from '@/lib/alerts/observe/logs/log-lines';
import { checkCompatibility } from '@/lib/cluster/compatibility/check';
import { monitoredCluster } from '@/lib/cluster/records/resolve-cluster';
import { checkDrift } from '@/lib/cluster/revisions/drift';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { checkHosts } from '@/lib/inventory/hosts/check-hosts';
import { sampleClocks } from '@/lib/inventory/hosts/clocks';
import { renewLogins } from '@/lib/inventory/hosts/connections';
import { statusSummaries } from '@/lib/monitoring/status/status';
import { checkContainers } from '@/lib/operations/container-repair/report';
import { checkReplicas } from '@/lib/operations/replicas/health/check';
import { checkBoot } from '@/lib/operations/services/boot-check';
import { db } from '@/lib/platform/db/client';
import { isPausing } from '@/lib/protocols/dolphindb/scan-budget';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { compareSizes } from '@/lib/table-backups/policies/compare-sizes';
import { refreshDatabases } from '@/lib/table-backups/policies/known-databases';
import { isDue } from './checks';
import { readHealthFacts } from './facts';
import { sourcesOf } from './health';
import { inspectCluster, inspectionDue } from './inspection/inspect';
import { memoryOf } from './memory';
import { runProbe } from './probes/rounds';
import type { CheckName, CheckState } from './problem';

const RETRY_MS = 5 * 60_000;

async function checkClusterHosts(clusterId: string): Promise<void> {
  const hosts = await db().clusterHost.findMany({ where: { clusterId }, select: { hostId: true } });
  await checkHosts(hosts.map(({ hostId }) => hostId));
}

async function listDatabases(clusterId: string): Promise<void> {
  await requireAccount(clusterId);
  if (await refreshDatabases(clusterId)) return;
  throw new AppError('HEALTH-NO-DATABASES', {
    en: 'No node listed the databases.',
    zh: '没有节点返回数据库列表。',
    remedy: { en: 'Start the nodes that are down.', zh: '请启动已停止的节点。' },
  });
}

const checkBackups = (clusterId: string, full: boolean): Promise<void> =>
  listDatabases(clusterId).finally(() => (full ? compareSizes(clusterId) : undefined));

/** They run one at a time, so that a wrong password is tried once and not by all checks together. */
const runners = (
  full: boolean,
  onlyGaps: boolean,
): [CheckName, (clusterId: string) => Promise<unknown>][] => [
  ['containers', checkContainers],
  ['services', checkBoot],
  ['readiness', (id) => runProbe('readiness', id, true)],
  ['tables', (id) => runProbe('tables', id, true, full)],
  ['hosts', checkClusterHosts],
  ['clocks', (id) => sampleClocks([id])],
  ['configuration', (id) => checkDrift(id, monitoredCluster)],
  ['compatibility', checkCompatibility],
  ['backups', (id) => checkBackups(id, full)],
  ['replicas', (id) => checkReplicas(id, { full: false })],
  ['streams', (id) => sampleFailedJobs([id])],
  ['logs', (id) => sampleLogLines([id])],
  ['inspection', (id) => inspectCluster(id, { onlyGaps })],
];

async function runChecks(
  clusterId: string,
  isWanted: (check: CheckState) => boolean,
  full: boolean,
): Promise<void> {
  const memory = memoryOf(clusterId);
  if (full) await renewLogins(clusterId);
  const { checks } = sourcesOf(await readHealthFacts(clusterId, Date.now()));
  const onlyGaps = !full && (!memory.outdated.has('inspection') || isPausing(clusterId, 'inspection'));
  for (const [name, run] of runners(full, onlyGaps)) {
    if (!checks.some((check) => check.name === name && isWanted(check))) continue;
    if (name !== 'inspection' || !onlyGaps) memory.outdated.delete(name);
    try {
      await run(clusterId);
      memory.failures.delete(name);
    } catch (error) {
      noteFault(error);
      memory.failures.set(name, { at: Date.now(), why: toAppError(error).text });
    }
    memory.checksEnded++;
  }
}

function start(clusterId: string, isWanted: (check: CheckState) => boolean, full = false): Promise<void> {
  const memory = memoryOf(clusterId);
  memory.triedAt = Date.now();
  memory.running = sharingSessions(() => runChecks(clusterId, isWanted, full))
    .catch((err: unknown) => {
      noteFault(err);
      logger().warn({ err, clusterId }, 'the health checks failed');
    })
    .finally(() => {
      memory.running = undefined;
    });
  return memory.running;
}

/** Runs every check from the start, after those in progress, which may predate a fix. Never throws. */
export function checkNow(clusterId: string): Promise<void> {
  const memory = memoryOf(clusterId);
  memory.waiting ??= Promise.resolve(memory.running).then(() => {
    memory.waiting = undefined;
    return start(clusterId, () => true, true);
  });
  return memory.waiting;
}

export function isChecking(clusterId: string): boolean {
  const { running, waiting } = memoryOf(clusterId);
  return Boolean(running ?? waiting);
}

/** Results from the middle of a run would be wrong when it ends. */
function isChanging(clusterId: string): boolean {
  const run = statusSummaries().find((each) => each.clusterId === clusterId)?.activeRun;
  return Boolean(run && !run.background);
}

/** Runs the checks whose result is incomplete, after those in progress. Never throws. */
export async function checkGaps(clusterId: string): Promise<void> {
  const memory = memoryOf(clusterId);
  while (isChecking(clusterId)) await (memory.waiting ?? memory.running);
  const { triedAt } = memory;
  const checks = start(clusterId, ({ gaps }) => gaps.length > 0 && !isChanging(clusterId));
  // The checks that are due keep their turn.
  memory.triedAt = triedAt;
  await checks;
}

export const mayCheck = (clusterId: string): boolean =>
  Math.abs(Date.now() - memoryOf(clusterId).triedAt) > RETRY_MS &&
  !isChecking(clusterId) &&
  !isChanging(clusterId);

/** Runs the checks whose result is missing, incomplete or old. Never throws. */
export async function checkDue(clusterId: string): Promise<void> {
  if (!mayCheck(clusterId)) return;
  const { outdated, triedAt } = memoryOf(clusterId);
  await start(clusterId, (check) => {
    const { name } = check;
    if (isChanging(clusterId)) return false;
    const isFree = !isPausing(clusterId, name);
    if (isFree && outdated.has(name)) return true;
    // A run or a node's return resets `triedAt`.
    return (
      isDue(check, Date.now()) && (name === 'inspection' ? inspectionDue(clusterId, triedAt === 0) : isFree)
    );
  });
}
