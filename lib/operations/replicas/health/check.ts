import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireFeature } from '@/lib/cluster/compatibility/check';
import { monitoredCluster } from '@/lib/cluster/records/resolve-cluster';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { isOfFailedReader } from '@/lib/protocols/dolphindb/reader-gate';
import {
  countStranded,
  listedGroups,
  type Suspect,
  suspectChunks,
  unsettledChunks,
} from '@/lib/protocols/dolphindb/replicas';
import { budgeted } from '@/lib/protocols/dolphindb/scan-budget';
import { scansSlowly } from '@/lib/protocols/dolphindb/scans';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { tableSizes } from '@/lib/protocols/dolphindb/table-backups';
import { tabletSums } from '@/lib/protocols/dolphindb/tables';
import { json } from '@/lib/runs/store';
import { requireCapability } from '@/lib/state/refusals/layout';
import { listedDataNodes } from './data-nodes';
import { failedReport, unchecked } from './flagged';
import { areWhole, covers } from './groups';
import {
  MAX_CHUNKS,
  noteUntold,
  type OnUntold,
  onDataNodes,
  onStorageLeader,
  problemsIn,
  type Storage,
  storageOf,
  takeSnapshot,
} from './snapshot';
import { confirm, isOutdated, problemCount } from './summary';
import type { NodeShare, ReplicaReport, ReplicaView } from './types';

const MINUTE = 60_000;
const EVERY_MS = 5 * MINUTE;
const COMPARE_EVERY_MS = 24 * 60 * MINUTE;
/** Longer than a commit takes to reach the leader and every replica. */
const RECHECK_MS = 3000;
/** With more suspects than this, one script cannot name them all, and every chunk is read. */
const MAX_SUSPECTS = 2000;

/** Returns the last check of a cluster's replicas. */
export async function storedReplicaReport(clusterId: string): Promise<ReplicaReport | undefined> {
  const row = await db().replicaCheck.findUnique({ where: { clusterId }, select: { report: true } });
  return row?.report as ReplicaReport | undefined;
}

/** The same, shared by jobs and pages. */
export const lastReplicaReport = sharedValue('last-replica-report', storedReplicaReport);

async function measureNodes(
  storage: Storage,
  stopped: string[],
  isLarge: boolean,
  onUntold: OnUntold,
): Promise<NodeShare[]> {
  const sums = await onDataNodes(
    storage,
    stopped,
    (session): Promise<{ bytes: number; partitions: number }[]> =>
      isLarge ? tableSizes(session, undefined, { timeoutMs: 2 * MINUTE }) : tabletSums(session),
    onUntold,
  );
  return storage.dataNodes.map(({ alias }) => {
    const zone = storage.placements.find(({ groups }) =>
      groups.flat().some((node) => node.alias === alias),
    )?.zone;
    const total = (of: 'bytes' | 'partitions') => sums.get(alias)?.reduce((sum, table) => sum + table[of], 0);
    return { alias, zone, bytes: total('bytes'), chunks: total('partitions') };
  });
}

/** Following a chunk costs further scans, so a write counts only if the previous check saw the same one. */
function withoutNewWrites(clusterId: string, suspects: Suspect[]): Suspect[] {
  const seen = singleton('replica-writes', () => new Map<string, Set<string>>());
  const keyOf = ({ id, version }: Suspect): string => `${id} ${version}`;
  const before = seen.get(clusterId);
  seen.set(clusterId, new Set(suspects.map(keyOf)));
  return suspects.filter((each) => !each.isWritten || before?.has(keyOf(each)));
}

/** Returns nothing if the list may lack the replicas of an offline node. */
const readGroups = (storage: Storage): Promise<ReplicaReport['groups']> =>
  onStorageLeader(storage, async (session) => {
    const groups = await listedGroups(session);
    const { stopped } = await listedDataNodes(session, storage);
    return stopped.length === 0 || areWhole(groups, storage.placements, stopped) ? groups : undefined;
  });

async function readStranded(storage: Storage, stopped: string[]): Promise<ReplicaReport['stranded']> {
  if (stopped.length === 0) return undefined;
  const online = storage.dataNodes.flatMap(({ alias }) => (stopped.includes(alias) ? [] : alias));
  return {
    holders: stopped,
    chunks: await onStorageLeader(storage, (session) => countStranded(session, online)),
  };
}

async function inspect(storage: Storage, before: ReplicaReport, full: boolean): Promise<ReplicaReport> {
  const {
    chunks,
    stopped,
    unknown,
    suspects: listed,
    isSlow,
  } = await onStorageLeader(storage, async (session) => ({
    ...(await listedDataNodes(session, storage)),
    ...(await suspectChunks(session, storage.placements, MAX_SUSPECTS + 1)),
    isSlow: scansSlowly(session.site),
  }));
  const untold: unknown[] = [];
  const onUntold: OnUntold = (error) => untold.push(error);
  const isLarge = isSlow || chunks > MAX_CHUNKS;
  const local = await onDataNodes(storage, stopped, (session) =>
    unsettledChunks(session, MAX_SUSPECTS + 1).catch((error: unknown) => noteUntold(error, onUntold) ?? []),
  );
  const aliases = storage.dataNodes.map(({ alias }) => alias);
  const offline = aliases.filter((alias) => !local.has(alias));
  const isBack =
    before.offline.length + (before.unknown?.length ?? 0) > 0 && offline.length + unknown.length === 0;
  const hasOtherNodes = aliases.join() !== before.nodes.map(({ alias }) => alias).join();
  const compare =
    full ||
    before.untold !== undefined ||
    isBack ||
    hasOtherNodes ||
    isOutdated(before, chunks) ||
    Date.now() - (before.comparedAt ?? 0) > COMPARE_EVERY_MS;
  const earlier = [...before.problems, ...before.watched];
  const found = [...listed, ...[...local.values()].flat()];
  const followed = isLarge ? withoutNewWrites(storage.clusterId, found) : found;
  const suspects = new Set([...earlier, ...followed].map(({ id }) => id));
  const read = async (ids: string[], all: boolean) => {
    if (chunks <= MAX_CHUNKS && (all || ids.length > MAX_SUSPECTS))
      return problemsIn(storage, await takeSnapshot(storage, undefined, onUntold));
    return ids.length > 0
      ? problemsIn(storage, await takeSnapshot(storage, ids.slice(0, MAX_SUSPECTS), onUntold))
      : [];
  };
  // Problems that the last report could not list may be visible only to a full comparison.
  const first = await read([...suspects], compare || problemCount(before) > before.problems.length);
  if (first.length > 0) await sleep(RECHECK_MS);
  const second = await read(
    first.map(({ id }) => id),
    false,
  );
  const now = Date.now();
  const confirmed = confirm(first, second, earlier, now);
  const hasMoved =
    compare ||
    problemCount(confirmed) !== problemCount(before) ||
    !covers(before.groups ?? [], chunks) ||
    (!isLarge && chunks !== before.chunks);
  // A run may have emptied a node that is now offline.
  const groups = full || (hasMoved && stopped.length === 0) ? await readGroups(storage) : undefined;
  const nodes = compare ? await measureNodes(storage, stopped, isLarge, onUntold) : before.nodes;
  return {
    checkedAt: now,
    comparedAt: compare ? now : before.comparedAt,
    comparedChunks: compare ? chunks : before.comparedChunks,
    chunks,
    offline,
    unknown,
    nodes,
    ...(untold.length > 0 && { untold: toAppError(untold[0]).text }),
    ...(untold.some(isOfFailedReader) && { isWithdrawn: true }),
    groups: groups ?? before.groups,
    stranded: await readStranded(storage, stopped),
    ...confirmed,
  };
}

async function checkAndStore(clusterId: string, full: boolean): Promise<ReplicaReport> {
  const cluster = await monitoredCluster(clusterId);
  requireCapability(cluster.spec, 'replicas');
  const storage = storageOf(cluster);
  const before = (await lastReplicaReport(clusterId)) ?? unchecked;
  const report = await requireFeature(clusterId, 'replicaHealth')
    .then(() => budgeted(clusterId, 'replicas', () => sharingSessions(() => inspect(storage, before, full))))
    .catch((error: unknown) => failedReport(storage, before, error));
  // A few problems are cheap to recheck often, so that their alert is raised and cleared quickly.
  const count = problemCount(report);
  const isFollowed =
    !report.failure && report.problems.some(({ cold }) => !cold) && count === report.problems.length;
  const data = { report: json(report), dueAt: new Date(Date.now() + (isFollowed ? MINUTE : EVERY_MS)) };
  await db().replicaCheck.upsert({ where: { clusterId }, create: { clusterId, ...data }, update: data });
  return report;
}

const checks = () =>
  singleton('replica-checks', () => ({ withLock: keyedMutex(), pending: new Map<string, number>() }));

/**
 * Checks a cluster's replicas and stores the report. Checks of one cluster run one at a time. A `full` check
 * compares every replica and measures the nodes; the others do so once a day, and when the running data nodes have
 * changed or much was loaded or dropped. If the cluster does not respond, the report has `failure`. Throws NOT-FOUND.
 */
export async function checkReplicas(clusterId: string, { full }: { full: boolean }): Promise<ReplicaReport> {
  const { withLock, pending } = checks();
  pending.set(clusterId, (pending.get(clusterId) ?? 0) + 1);
  try {
    return await withLock(clusterId, () => checkAndStore(clusterId, full));
  } finally {
    pending.set(clusterId, (pending.get(clusterId) ?? 1) - 1);
  }
}

/** Returns the last report for the page. A cluster without one is checked first. Throws NOT-FOUND. */
export async function replicaView(clusterId: string): Promise<ReplicaView> {
  const {
    watched: _,
    groups: __,
    stranded: ___,
    ...report
  } = (await storedReplicaReport(clusterId)) ?? (await checkReplicas(clusterId, { full: false }));
  return { ...report, checking: (checks().pending.get(clusterId) ?? 0) > 0 };
}
