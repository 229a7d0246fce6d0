import 'server-only';
import { dequal } from 'dequal';
import pMap from 'p-map';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { agentsOf, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { sameValue } from '@/lib/core/config/same-value';
import { groupBy } from '@/lib/core/group-by';
import { db } from '@/lib/platform/db/client';
import { runningValue } from '@/lib/protocols/dolphindb/dynamic-config';
import { json } from '@/lib/runs/store';
import { type SettingDoubt, settingDoubts, unanswered } from './confirm-settings';
import { overrideOf } from './overrides';
import { startsOn } from './process-starts';
import { readOverrides } from './read-overrides';
import { openSettings, type SettingChange, settingChanges } from './restart-needs';
import { revisionOf } from './store';
import type { OpenSetting, RestartMarkView } from './types';

const ASK_MS = 5000;
const PARALLEL = 16;

/** Returns the nodes of a cluster that need a restart, and why. */
export async function restartMarks(clusterId: string): Promise<RestartMarkView[]> {
  const marks = await db().restartMark.findMany({ where: { clusterId }, orderBy: { alias: 'asc' } });
  return marks.map(({ alias, revision, since, open }) => ({
    alias,
    revision,
    since: since.toISOString(),
    open: (open ?? []) as unknown as OpenSetting[],
  }));
}

/** Clears the mark of a node that started at `startedAt` (monotonic time), unless its configuration changed after that. */
export async function clearRestartMarks(clusterId: string, alias: string, startedAt: Date): Promise<void> {
  await db().restartMark.deleteMany({ where: { clusterId, alias, since: { lte: startedAt } } });
}

/** Returns the settings that a running node does not have yet, or all of them if it does not respond. */
async function settingsNotInEffect(
  clusterId: string,
  node: NodeArgs,
  open: OpenSetting[],
): Promise<OpenSetting[]> {
  if (!open.some(({ online }) => online !== undefined)) return open;
  try {
    const account = await consoleAccount(clusterId, [node]);
    return await onNode(node, account, ASK_MS, async (session) => {
      const left: OpenSetting[] = [];
      for (const setting of open) {
        const { name, online } = setting;
        const options = { timeoutMs: ASK_MS };
        const isSet = online !== undefined && sameValue(await runningValue(session, name, options), online);
        if (!isSet) left.push(setting);
      }
      return left;
    });
  } catch {
    return open;
  }
}

/** Compares the running settings of marked nodes with the last revision, and clears the marks of those that match. */
export async function clearSatisfiedMarks(clusterId: string, nodes: NodeArgs[]): Promise<void> {
  const marks = (await marksOf(clusterId, nodes)).filter(({ startedWith }) => startedWith !== null);
  if (marks.length === 0) return;
  const from = Math.min(...marks.map(({ startedWith }) => startedWith ?? 0));
  const rows = await db().configRevision.findMany({
    where: { clusterId, status: 'applied', number: { gte: from } },
    orderBy: { number: 'asc' },
  });
  const revisions = rows.map(revisionOf);
  const overrides = await readOverrides(nodes);
  const evaluate = async ({ alias, startedWith, revision, open: before }: (typeof marks)[number]) => {
    const node = nodes.find((each) => each.alias === alias);
    const since = revisions.filter(({ number }) => number >= (startedWith ?? 0));
    // If that revision is no longer stored, there is nothing to compare with.
    if (!node || since[0]?.number !== startedWith) return;
    const texts = since.map(({ documents }) => documents);
    const changed = openSettings(texts, alias).filter(({ name }) => !overrideOf(overrides, alias, name));
    const open = await settingsNotInEffect(clusterId, node, changed);
    // Keep the mark if a newer revision has set it again.
    const where = { clusterId, alias, revision };
    if (open.length === 0) await db().restartMark.deleteMany({ where });
    // Write only a real change, because every write makes open reviews out of date.
    else if (!dequal(before, JSON.parse(JSON.stringify(open))))
      await db().restartMark.updateMany({ where, data: { open: json(open) } });
  };
  await pMap(marks, evaluate, { concurrency: PARALLEL });
}

type Mark = { clusterId: string; alias: string; startedWith: number | null };

const marksOf = (clusterId: string, nodes: NodeArgs[]) =>
  db().restartMark.findMany({
    where: { clusterId, alias: { in: nodes.map(({ alias }) => alias) } },
    orderBy: { alias: 'asc' },
  });

/** Returns the settings that a mark waits for, if the revision that its node started with is known. */
async function changesOf({ clusterId, alias, startedWith }: Mark): Promise<SettingChange[]> {
  if (startedWith === null) return [];
  const where = { clusterId, status: 'applied' };
  const first = await db().configRevision.findFirst({ where: { ...where, number: startedWith } });
  const last = await db().configRevision.findFirst({ where, orderBy: { number: 'desc' } });
  return first && last ? settingChanges(revisionOf(first).documents, revisionOf(last).documents, alias) : [];
}

/** Returns whether an agent would still pass an old enableHTTPS on to the nodes that it starts. */
export async function agentsMustGoFirst(cluster: ResolvedCluster): Promise<boolean> {
  const changes = await Promise.all((await marksOf(cluster.id, agentsOf(cluster))).map(changesOf));
  return changes.flat().some(({ name }) => name === 'enableHTTPS');
}

/**
 * Queries those of these nodes that have restarted since they were marked, and returns the settings that they do not
 * confirm. A node keeps its mark if it still has an old value, or if it or its host does not respond.
 */
export async function confirmRestarts(cluster: ResolvedCluster, nodes: NodeArgs[]): Promise<SettingDoubt[]> {
  const marks = new Map((await marksOf(cluster.id, nodes)).map((mark) => [mark.alias, mark]));
  const confirm = async (node: NodeArgs, startedAt: Date | undefined): Promise<SettingDoubt[]> => {
    const mark = marks.get(node.alias);
    if (!mark || !startedAt || startedAt < mark.since) return [];
    const doubts = await settingDoubts(cluster, node, await changesOf(mark));
    if (doubts.every(({ verdict }) => verdict === 'other'))
      await clearRestartMarks(cluster.id, node.alias, startedAt);
    return doubts;
  };
  const onHost = async ([hostId, own]: [string, NodeArgs[]]): Promise<SettingDoubt[][]> => {
    const starts = await startsOn(hostId, own).catch(() => undefined);
    if (starts) return Promise.all(own.map((node) => confirm(node, starts.get(node.alias))));
    const unseen = own.flatMap(({ alias }) => marks.get(alias) ?? []);
    return Promise.all(unseen.map(async (mark) => unanswered(mark.alias, await changesOf(mark))));
  };
  const marked = nodes.filter(({ alias }) => marks.has(alias));
  return (
    await pMap(
      groupBy(marked, ({ hostId }) => hostId),
      onHost,
      { concurrency: PARALLEL },
    )
  ).flat(2);
}

/** Clears the marks of nodes that run with the new settings, after a restart or without one. */
export async function refreshRestartMarks(clusterId: string): Promise<void> {
  const marked = new Set((await restartMarks(clusterId)).map(({ alias }) => alias));
  if (marked.size === 0) return;
  const cluster = await resolveCluster(clusterId);
  const nodes = cluster.installations.flatMap(nodesIn).filter(({ alias }) => marked.has(alias));
  // A node that left the cluster needs no restart.
  const known = new Set(nodes.map(({ alias }) => alias));
  await db().restartMark.deleteMany({ where: { clusterId, alias: { notIn: [...known] } } });
  await confirmRestarts(cluster, nodes);
  await clearSatisfiedMarks(clusterId, nodes);
}
