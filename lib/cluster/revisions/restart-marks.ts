import 'server-only';
import pMap from 'p-map';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { sameValue } from '@/lib/core/config/same-value';
import { groupBy } from '@/lib/core/group-by';
import { db } from '@/lib/platform/db/client';
import { runningValue } from '@/lib/protocols/dolphindb/dynamic-config';
import { json } from '@/lib/runs/store';
import { overrideOf } from './overrides';
import { startsOn } from './process-starts';
import { readOverrides } from './read-overrides';
import { openSettings } from './restart-needs';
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
async function stillOpen(clusterId: string, node: NodeArgs, open: OpenSetting[]): Promise<OpenSetting[]> {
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
async function settle(clusterId: string, nodes: NodeArgs[]): Promise<void> {
  const marks = await db().restartMark.findMany({ where: { clusterId, startedWith: { not: null } } });
  if (marks.length === 0) return;
  const from = Math.min(...marks.map(({ startedWith }) => startedWith ?? 0));
  const rows = await db().configRevision.findMany({
    where: { clusterId, status: 'applied', number: { gte: from } },
    orderBy: { number: 'asc' },
  });
  const revisions = rows.map(revisionOf);
  const overrides = await readOverrides(nodes);
  const evaluate = async ({ alias, startedWith, revision }: (typeof marks)[number]) => {
    const node = nodes.find((each) => each.alias === alias);
    const since = revisions.filter(({ number }) => number >= (startedWith ?? 0));
    // If that revision is no longer stored, there is nothing to compare with.
    if (!node || since[0]?.number !== startedWith) return;
    const texts = since.map(({ documents }) => documents);
    const changed = openSettings(texts, alias).filter(({ name }) => !overrideOf(overrides, alias, name));
    const open = await stillOpen(clusterId, node, changed);
    // Keep the mark if a newer revision has set it again.
    const where = { clusterId, alias, revision };
    if (open.length === 0) await db().restartMark.deleteMany({ where });
    else await db().restartMark.updateMany({ where, data: { open: json(open) } });
  };
  await pMap(marks, evaluate, { concurrency: PARALLEL });
}

/**
 * Clears the marks of nodes that have restarted since, according to their hosts, or that already run with all the
 * new settings. A node that does not respond keeps its mark.
 */
export async function refreshRestartMarks(clusterId: string): Promise<void> {
  const marked = new Set((await restartMarks(clusterId)).map(({ alias }) => alias));
  if (marked.size === 0) return;
  const { installations } = await resolveCluster(clusterId);
  const nodes = installations.flatMap(nodesIn).filter(({ alias }) => marked.has(alias));
  // A node that left the cluster needs no restart.
  const known = new Set(nodes.map(({ alias }) => alias));
  await db().restartMark.deleteMany({ where: { clusterId, alias: { notIn: [...known] } } });
  await Promise.allSettled(
    [...groupBy(nodes, ({ hostId }) => hostId)].map(async ([hostId, own]) => {
      for (const [alias, startedAt] of await startsOn(hostId, own))
        await clearRestartMarks(clusterId, alias, startedAt);
    }),
  );
  await settle(clusterId, nodes);
}
