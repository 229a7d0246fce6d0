import 'server-only';
import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configKeyOf, GROUP_KEYS, isGroupKey } from '@/lib/cluster/revisions/documents';
import { ownedFiles } from '@/lib/cluster/revisions/file-locations';
import { handEditsIn } from '@/lib/cluster/revisions/hand-edits';
import { lastRead } from '@/lib/cluster/revisions/last-read';
import { readFiles } from '@/lib/cluster/revisions/read-files';
import { readGroup } from '@/lib/cluster/revisions/read-group';
import type { StoredRevision } from '@/lib/cluster/revisions/store';
import type { HandEdit } from '@/lib/runs/outline-view';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { isRunning } from '@/lib/state/condition';
import type { Unfinished } from '@/lib/state/types';
import { recordRevision } from '../configure/record-revision';
import type { Outlook } from './outlook';
import { writtenTexts } from './planned-config';

/** Unfinished operations of these kinds have changed no config file, so a difference is still a hand edit. */
const KEEP_CONFIG_FILES: Unfinished['kind'][] = ['open-upgrade', 'upgrade', 'run'];

/** Returns whether the plan replaces the files with older ones, or Deck itself may have written what differs. */
function mayBeDecksChange({ plan, pending, state }: Outlook): boolean {
  const all = planSteps(plan);
  const isResumed = pending.length < all.length;
  return (
    state.unfinished.some(({ kind }) => !KEEP_CONFIG_FILES.includes(kind)) ||
    all.map(effectsOf).some(({ rewinds, commits }) => rewinds || (isResumed && commits))
  );
}

/** Reads the files with these keys. One that cannot be read is left out: other checks report its host. */
async function readLive(
  cluster: ResolvedCluster,
  keys: Set<string>,
  hasLeader: boolean,
): Promise<{ key: string; text: string }[]> {
  const { installations, spec } = cluster;
  const asksGroup = spec.ha && hasLeader && keys.has('cluster.cfg');
  const [files, group] = await Promise.all([
    readFiles(ownedFiles(installations, spec.ha).filter(({ key }) => keys.has(key))),
    asksGroup ? readGroup(cluster).catch(() => undefined) : undefined,
  ]);
  return [
    ...files.flatMap(({ key, text }) => (text === undefined ? [] : { key, text })),
    ...(group ? GROUP_KEYS.map((key) => ({ key, text: group.texts[key] })) : []),
  ];
}

/** Returns the edits made outside Deck that a plan records in its revision, or starts nodes with. Read-only. */
export async function handEditsOf(
  cluster: ResolvedCluster,
  revision: StoredRevision,
  outlook: Outlook,
): Promise<HandEdit[]> {
  const { pending, state, stops } = outlook;
  if (mayBeDecksChange(outlook)) return [];
  const { installations, spec } = cluster;
  const staying = new Set(
    state.nodes.filter(isRunning).flatMap(({ alias }) => (stops.has(alias) ? [] : alias)),
  );
  const starts = new Set([...outlook.starts].filter((alias) => !staying.has(alias)));
  const isRecorded = pending.some(({ action }) => action === recordRevision.name);
  const startsController = controllersOf(cluster).some(({ alias }) => starts.has(alias));
  const keys = new Set(
    installations.flatMap(nodesIn).flatMap((node) => (starts.has(node.alias) ? configKeyOf(node) : [])),
  );
  if (startsController) keys.add('cluster.nodes');
  // A plan that records a revision was made from files that have just been read.
  const live = isRecorded ? lastRead(revision) : await readLive(cluster, keys, Boolean(state.leader));
  const written = writtenTexts(cluster, pending);
  const hosts = new Map(ownedFiles(installations, spec.ha).map(({ key, host }) => [key, host]));
  return live.flatMap(({ key, text }) =>
    handEditsIn(revision.documents, {
      key,
      text,
      host: hosts.get(key),
      written: written.get(key),
      isRecorded,
      starts,
      isCached: !spec.ha && isGroupKey(key) && !startsController && !written.has(key),
    }),
  );
}
