import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { dequal } from 'dequal';
import { knownSteps } from '@/lib/cluster/records/known-steps';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { afresh } from '@/lib/core/async/answers';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import type { ConfigDocument } from '@/lib/core/config/document';
import { isAppError, messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { unparsedLines } from '@/lib/core/topology/unparsed';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { stepsOf } from '@/lib/runs/find-steps';
import { json } from '@/lib/runs/store';
import { storedPlan } from '@/lib/runs/stored-plan';
import { blockingRuns } from '@/lib/runs/transitions';
import { driftOf, keepIgnored } from './compare';
import { editedCopies } from './copies';
import { documentOf, GROUP_KEYS, isGroupKey } from './documents';
import { fileLocations } from './file-locations';
import { rememberRead } from './last-read';
import { type FileContent, readFiles } from './read-files';
import { type GroupContent, readGroup } from './read-group';
import { recordApplied } from './record';
import { refreshRestartMarks } from './restart-marks';
import { failUnappliedRevisions, lastApplied, revisionOf, type StoredRevision } from './store';
import type { DriftItem, DriftReport } from './types';

/** How long followers get to write a saved revision to their files. */
const FOLLOWER_LAG_MS = 5000;

/** Returns the result of the last comparison, without contacting any host. */
export async function driftReport(clusterId: string): Promise<DriftReport> {
  const row = await db().configDrift.findUnique({ where: { clusterId } });
  if (!row) return { items: [], problems: [] };
  return {
    checkedAt: row.checkedAt.toISOString(),
    items: row.items as unknown as DriftItem[],
    problems: row.problems as unknown as Text[],
  };
}

interface Compared {
  items: DriftItem[];
  problems: Text[];
  /** Files that could not be read everywhere. Their earlier drift is kept. */
  unread: Set<string>;
}

const MAX_LINES_NAMED = 10;

/** Returns what keeps a file from being compared in full: it cannot be read, or some of its lines cannot be parsed. */
function problemsIn({ key, host, path, text = '', problem }: FileContent): Text[] {
  if (problem) return [problem];
  return unparsedLines(key === 'cluster.nodes' ? 'nodes' : 'cluster', text)
    .slice(0, MAX_LINES_NAMED)
    .map(({ line, reason }) => ({
      en: `Cannot parse line ${line} of ${path} on ${host}: ${reason.en}.`,
      zh: `无法解析 ${host} 上 ${path} 的第 ${line} 行：${reason.zh}。`,
    }));
}

function documentsRead(files: FileContent[], group: GroupContent | undefined, ha: boolean): ConfigDocument[] {
  return [
    ...files.flatMap(({ key, text, encoding }) =>
      text === undefined || (ha && isGroupKey(key)) ? [] : [{ ...documentOf(key, text), encoding }],
    ),
    ...(group ? GROUP_KEYS.map((key) => documentOf(key, group.texts[key])) : []),
  ];
}

async function compare(cluster: ResolvedCluster, stored: StoredRevision): Promise<Compared> {
  const { ha } = cluster.spec;
  const problems: Text[] = [];
  const asked = ha
    ? readGroup(cluster).catch((error: unknown): undefined => {
        problems.push(messageAndRemedy(toAppError(error)));
        return undefined;
      })
    : Promise.resolve<GroupContent | undefined>(undefined);
  const [group, files] = await Promise.all([asked, readFiles(fileLocations(cluster.installations))]);
  if (group?.problem) problems.push(group.problem);
  problems.push(...files.flatMap(problemsIn));
  if (stored.status === 'applied') rememberRead(stored, documentsRead(files, group, ha));
  const edited = group ? await editedCopies(stored, files, group.texts) : [];
  const unread = new Set<string>();
  const items = stored.documents.flatMap(({ key, text }) => {
    if (group && isGroupKey(key))
      return driftOf({
        key,
        stored: text,
        group: group.texts[key],
        files: edited.filter((copy) => copy.key === key),
      });
    const own = files.filter((file) => file.key === key);
    if ((ha && isGroupKey(key)) || own.some(({ problem }) => problem)) {
      unread.add(key);
      return [];
    }
    return driftOf({
      key,
      stored: text,
      files: own.map(({ host, text: held = '' }) => ({ host, text: held })),
    });
  });
  return { items, problems: [...new Map(problems.map((each) => [each.en, each])).values()], unread };
}

/** Just after a save, a copy that differs from the Raft group may only be behind. */
async function compareSettled(cluster: ResolvedCluster, stored: StoredRevision): Promise<Compared> {
  const leftMs = Math.min((stored.appliedAt?.getTime() ?? 0) - Date.now(), 0) + FOLLOWER_LAG_MS;
  const found = await compare(cluster, stored);
  const mayLag = found.items.some((item) => isGroupKey(item.key) && item.group === item.stored);
  if (!cluster.spec.ha || !mayLag || leftMs <= 0) return found;
  await sleep(leftMs);
  return afresh(() => compare(cluster, stored));
}

/** A run interrupted between writing and recording has still changed the cluster. If the cluster has that run's content, its revision becomes the applied one. Returns the drift from that revision. */
async function recordIfWritten(
  clusterId: string,
  stored: StoredRevision,
  { items }: Compared,
): Promise<Compared | undefined> {
  if (items.length === 0) return undefined;
  await failUnappliedRevisions(clusterId);
  const row = await db().configRevision.findFirst({
    where: { clusterId, status: 'failed', number: { gt: stored.number } },
    orderBy: { number: 'desc' },
  });
  const run = row?.runId ? await db().run.findUnique({ where: { id: row.runId } }) : undefined;
  // A change that the leader rejected is not in effect, although the Raft group may hold it.
  const code = (run?.error as { code?: string } | null | undefined)?.code;
  if (!row || !run || code === 'CONFIG-REFUSED' || code === 'CONFIG-REFUSED-STANDS') return undefined;
  const written = revisionOf(row);
  const keys = new Set(written.changes.map(({ key }) => key));
  const found = await compare(await resolveCluster(clusterId), written);
  const isHeld = ![...found.unread, ...found.items.map(({ key }) => key)].some((key) => keys.has(key));
  if (!isHeld || !items.some(({ key }) => keys.has(key))) return undefined;
  const [record] = stepsOf(storedPlan(run), knownSteps.recordRevision);
  if (!record) return undefined;
  await recordApplied(row.id, record.args.restart);
  return found;
}

/**
 * Compares the last applied revision with the Raft group and every file on the hosts, then stores and returns the
 * differences. Also clears the restart marks of nodes that have restarted. While a run is active, it returns the
 * last report, because a partial change is not drift. Checks of one cluster run one at a time. Throws as
 * `lastApplied`.
 */
export function checkDrift(clusterId: string, resolve = resolveCluster): Promise<DriftReport> {
  return singleton('drift-checks', keyedMutex)(clusterId, () =>
    sharingSessions(() => check(clusterId, resolve)),
  );
}

async function check(clusterId: string, resolve: typeof resolveCluster): Promise<DriftReport> {
  if (await isBusy(clusterId)) return driftReport(clusterId);
  const stored = await lastApplied(clusterId);
  const found = await compareSettled(await resolve(clusterId), stored);
  // A run that started or finished during the comparison invalidates it.
  if ((await isBusy(clusterId)) || (await lastApplied(clusterId)).id !== stored.id)
    return driftReport(clusterId);
  await store(clusterId, (await recordIfWritten(clusterId, stored, found)) ?? found);
  await refreshRestartMarks(clusterId);
  return driftReport(clusterId);
}

async function isBusy(clusterId: string): Promise<boolean> {
  return (await db().run.count({ where: { clusterId, ...blockingRuns } })) > 0;
}

async function store(clusterId: string, { items, problems, unread }: Compared): Promise<void> {
  const isSame = await db().$transaction(async (tx) => {
    const row = await tx.configDrift.findUnique({ where: { clusterId } });
    const before = (row?.items ?? []) as unknown as DriftItem[];
    const kept = [...before.filter(({ key }) => unread.has(key)), ...keepIgnored(before, items)];
    const data = { checkedAt: new Date(), items: json(kept), problems: json(problems) };
    await tx.configDrift.upsert({ where: { clusterId }, create: { clusterId, ...data }, update: data });
    return dequal(before, JSON.parse(JSON.stringify(kept)));
  });
  if (!isSame) announce(['config'], [clusterId]);
}

/** Ignores entries until their value changes, and records who decided it. With `ignored` false, shows them again. */
export async function ignoreDrift(
  clusterId: string,
  entries: readonly { key: string; name: string }[],
  ignored: boolean,
  actor: Actor,
): Promise<DriftReport> {
  const chosen = new Set(entries.map(({ key, name }) => `${key}\n${name}`));
  const mark = { by: actor.userName, at: new Date().toISOString() };
  await db().$transaction(async (tx) => {
    const row = await tx.configDrift.findUniqueOrThrow({
      where: { clusterId },
      include: { cluster: { select: { name: true } } },
    });
    const items = (row.items as unknown as DriftItem[]).map((item) => {
      if (!chosen.has(`${item.key}\n${item.name}`)) return item;
      const { ignored: _, ...plain } = item;
      return ignored ? { ...plain, ignored: mark } : plain;
    });
    await tx.configDrift.update({ where: { clusterId }, data: { items: json(items) } });
    await writeAudit(tx, actor, {
      action: ignored ? 'config.drift-ignore' : 'config.drift-notice',
      ...about('cluster', clusterId, row.cluster.name),
      details: { entries: [...entries] },
    });
  });
  return driftReport(clusterId);
}

/** Returns whether an error only means that there is nothing to compare yet. */
export function isNotDeployed(error: unknown): boolean {
  return isAppError(error) && error.code === 'CONFIG-NOT-DEPLOYED';
}
