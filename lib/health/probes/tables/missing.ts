// Tells a node that returned without its data from a drop. Hosts are asked only when something has gone.
import 'server-only';
import type { AlertKind } from '@/lib/alerts/checks/list';
import { controllersOf, dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { probeNote, type SeenData, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { hasMajority } from '@/lib/core/topology/majority';
import type { ProbeProblem } from '@/lib/monitoring/probes/results';
import { statusOf } from '@/lib/monitoring/status/status';
import { nextStart } from '@/lib/safety/next-start/next-start';
import { withSources } from '@/lib/safety/next-start/outside-run';
import type { Sources } from '@/lib/safety/next-start/sources';
import { runsDuring, type Span } from '../restarts';

const SHOWN = 20;

export interface Listing {
  at: number;
  databases: string[];
  /** Whether each data node that responded has partitions. */
  holds: Map<string, boolean>;
}

const hasLogin = ({ cluster }: Sources, node: NodeArgs): boolean =>
  cluster.installations.some(({ hostId, watchedOnly }) => hostId === node.hostId && !watchedOnly);

async function startOf(sources: Sources, node: NodeArgs, askedAt: number): Promise<Span | undefined> {
  if (hasLogin(sources, node)) {
    const process = await sources.processOf(node);
    return process && [askedAt - process.ageMs, Date.now() - process.ageMs];
  }
  const status = statusOf(sources.cluster.id)?.nodes.find(({ alias }) => alias === node.alias);
  return status?.witnessed ? [status.since, status.since] : undefined;
}

/** Returns the nodes that have started since, except in a run that succeeded: that run has asked about any loss. */
async function returned(
  sources: Sources,
  nodes: NodeArgs[],
  was: SeenData,
  askedAt: number,
): Promise<NodeArgs[]> {
  const found: NodeArgs[] = [];
  for (const node of nodes) {
    const span = await startOf(sources, node, askedAt);
    if (!was.empty.includes(node.alias) && (!span || span[1] < was.at)) continue;
    if (!span || !(await runsDuring(sources.cluster.id, span)).includes('succeeded')) found.push(node);
  }
  return found;
}

async function lacksFiles(sources: Sources, node: NodeArgs): Promise<boolean> {
  if (!hasLogin(sources, node)) return false;
  const { losses } = await nextStart(sources, { node, purpose: 'watch', changes: [] });
  return losses.some(({ known }) => known.essential);
}

async function emptyNodes(sources: Sources, was: SeenData, gone: string[], now?: Listing): Promise<string[]> {
  const askedAt = Date.now();
  const controllers = controllersOf(sources.cluster);
  const back = gone.length > 0 ? await returned(sources, controllers, was, askedAt) : [];
  // A Raft group keeps its metadata while a majority runs.
  const forgetful = hasMajority(back.length, controllers.length) ? back : [];
  if (now && forgetful.length > 0 && gone.length === was.databases.length)
    return forgetful.map(({ alias }) => alias);
  const bare = dataHoldersOf(sources.cluster).filter(
    ({ alias }) => was.holders.includes(alias) && !(now?.holds.get(alias) ?? !was.empty.includes(alias)),
  );
  const empty = new Set<string>();
  // Other nodes answer while a data node starts, so its process may be older than the last list.
  const unconfirmed = await returned(sources, bare, { ...was, at: 0 }, askedAt);
  for (const node of [...forgetful, ...unconfirmed])
    if (was.empty.includes(node.alias) || (await lacksFiles(sources, node))) empty.add(node.alias);
  return [...empty];
}

function problemOf(empty: string[], gone: string[], isRejected: boolean): ProbeProblem<AlertKind> {
  const message = {
    en: `After a restart, data is missing on ${empty.join(', ')}.${isRejected ? ' Deck’s password is rejected too, so the default password of admin may work again.' : ''}`,
    zh: `${empty.join('、')} 重启后缺少原有数据。${isRejected ? 'Deck 的密码也被拒绝，admin 的默认密码可能已重新生效。' : ''}`,
  };
  return {
    rule: 'databases-missing',
    subject: '',
    message,
    seen: gone.slice(0, SHOWN).join('\n'),
    names: empty,
  };
}

/** Pass no listing if the cluster rejects Deck's password: accounts are lost together with the databases. */
export async function missingData(cluster: ResolvedCluster, now?: Listing): Promise<ProbeProblem[]> {
  const was = await probeNote(cluster.id, 'data');
  const listed = new Set(now?.databases);
  const gone = was?.databases.filter((path) => !listed.has(path)) ?? [];
  const empty = was ? await withSources(cluster, (sources) => emptyNodes(sources, was, gone, now)) : [];
  if (was && empty.length > 0) {
    await saveProbeNote(cluster.id, 'data', { ...was, empty });
    return [problemOf(empty, gone, !now)];
  }
  if (now && (was || listed.size > 0)) {
    const holders = dataHoldersOf(cluster).flatMap(({ alias }) =>
      (now.holds.get(alias) ?? was?.holders.includes(alias)) ? alias : [],
    );
    await saveProbeNote(cluster.id, 'data', { at: now.at, databases: now.databases, holders, empty });
  }
  return [];
}
