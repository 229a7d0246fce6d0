import 'server-only';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { runningOf } from '@/lib/cluster/rollout/running';
import type { Finding } from '@/lib/core/finding';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { ActionContext } from '@/lib/runs/action';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { PlanStep } from '@/lib/runs/plan';
import { lastObserved } from './baseline';
import {
  accountChanges,
  type DataChanges,
  type Difference,
  dataChanges,
  type NodeFiles,
  type Snapshot,
  settingChanges,
} from './compare';
import { fileEdits } from './config-edits';
import {
  accountsUnchecked,
  accountsUndone,
  chunksGone,
  dataUnchecked,
  dataWritten,
  editsUndone,
  nodesRan,
} from './findings';
import { type Listing, listMetadata, newerFiles, nodeFiles, writeMark } from './metadata-files';
import { orUnknown, readSnapshot } from './snapshot';
import { siteKey, stepsIn, stoppedNodes } from './stop-window';
import type { Target } from './target';

/** The last report of a leader in this attempt, with the data nodes' files from just before it. */
export interface Reading {
  snapshot: Snapshot;
  mark: string;
}

/** The cluster as a run left it when all nodes had stopped. It holds until a file changes. */
interface AtRest {
  files: string[];
  snapshot: Snapshot | undefined;
  late: boolean;
}

export interface Present {
  findings: Finding[];
  reading?: Reading | undefined;
  /** Set once no stop is left. */
  atRest?: AtRest | undefined;
}

export const restName = ({ backupId }: Target): string => `rewind-at-rest:${backupId}`;
const LATE = 'rewind-late-writes';

/** During a move, either the old or the new controllers may lead. */
function controllerSets({ window }: Target): NodeArgs[][] {
  const sets = window.stages.flatMap(({ steps }) => [
    ControllersArgs.safeParse(steps[0]?.args).data?.controllers ?? [],
    stoppedNodes(steps).filter(holdsMetadata),
  ]);
  return [...new Map(sets.map((set) => [set.map(siteKey).join(), set])).values()].filter(
    (set) => set.length > 0,
  );
}

async function ask(
  ctx: ActionContext,
  target: Target,
  placement: Snapshot['placement'],
): Promise<Snapshot | undefined> {
  for (const controllers of controllerSets(target)) {
    const snapshot = await readSnapshot(ctx, controllers, placement);
    if (snapshot) return snapshot;
  }
  return undefined;
}

const changedSince = ({ files }: AtRest, listings: Listing[]): string[] =>
  newerFiles(listings).flatMap((mark) => (files.includes(mark) ? [] : mark.split(' ', 1)));

/** Returns the nodes that run although the plan will not stop them again. */
async function restarted(ctx: ActionContext, all: NodeArgs[], due: NodeArgs[]): Promise<string[]> {
  const down = all.filter(({ alias }) => !due.some((node) => node.alias === alias));
  return ((await orUnknown(ctx, runningOf(ctx, down))) ?? []).map(({ node }) => node.alias);
}

const ifAny = (differences: Difference[], make: (differences: Difference[]) => Finding): Finding[] =>
  differences.length > 0 ? [make(differences)] : [];

function changesOf(
  { baseline, restored }: Target,
  now: Snapshot | undefined,
  files: NodeFiles[],
): DataChanges {
  // Undoing a restore loses nothing while the cluster is as the restore left it.
  const since = restored && now && dataChanges(restored, now, files);
  return since && Object.values(since).flat().length === 0 ? since : dataChanges(baseline, now, files);
}

function metadataFindings(
  target: Target,
  now: Snapshot | undefined,
  files: NodeFiles[],
  late: boolean,
): Finding[] {
  const { written, gone, unchecked } = changesOf(target, now, files);
  const accounts = target.baseline?.accounts;
  // No database can be named for these, so any consent to lose new data covers them.
  const unnamed = { subject: 'chunk metadata', detail: 'changed while the nodes were stopping' };
  return [
    ...ifAny(written, (each) => dataWritten(target, each)),
    ...(late && written.length === 0 ? [{ ...dataWritten(target, [unnamed]), covers: [] }] : []),
    ...ifAny(gone, chunksGone),
    ...ifAny(unchecked, dataUnchecked),
    ...(accounts && now?.accounts
      ? ifAny(accountChanges(accounts, now.accounts), accountsUndone)
      : [accountsUnchecked]),
  ];
}

/** A Raft group keeps cluster.cfg in its metadata. */
function groupEdits({ baseline, restores, copies }: Target, now: Snapshot | undefined): Difference[] {
  const goesBack = !restores || copies.some(({ items }) => items.some(({ kind }) => kind === 'raft'));
  if (!goesBack || !baseline?.settings || !now?.settings) return [];
  return settingChanges('cluster.cfg', baseline.settings, now.settings);
}

/** Compares the cluster with the target. `pending` are the window's steps that have yet to run. */
export async function comparePresent(
  ctx: ActionContext,
  target: Target,
  pending: PlanStep[],
  last?: Reading,
): Promise<Present> {
  const all = stoppedNodes(stepsIn(target.window.stages));
  const due = stoppedNodes(pending);
  const own = await observation<AtRest>(ctx.runId, restName(target));
  const rest = own ?? (await lastObserved<AtRest>(ctx.clusterId, restName(target)));
  const [listings, running, edits] = await Promise.all([
    listMetadata(ctx, target, rest || due.length === 0 ? undefined : ['chunkMeta']),
    restarted(ctx, all, due),
    fileEdits(ctx, target),
  ]);
  const ran = [...running, ...(own ? changedSince(own, listings) : [])];
  if (ran.length > 0) return { findings: [nodesRan(target, ran)] };

  const hasBegun = pending.length < stepsIn(target.window.stages).length;
  const mayLead = target.metadata && target.maySignIn && due.some(holdsMetadata);
  const live = mayLead ? await ask(ctx, target, hasBegun ? last?.snapshot.placement : undefined) : undefined;
  const mark = writeMark(listings);
  const reading = live ? { snapshot: live, mark } : last;
  const kept = !reading && rest && changedSince(rest, listings).length === 0 ? rest : undefined;
  const snapshot = reading?.snapshot ?? kept?.snapshot;
  // Kept for the resume, or a server that writes at every stop would halt the run again without a question.
  if (reading && reading.mark !== mark) await saveObservation(ctx.runId, LATE, { mark });
  const late = Boolean(kept?.late || (await observation(ctx.runId, LATE)));
  return {
    findings: [
      ...(target.metadata ? metadataFindings(target, snapshot, nodeFiles(target, listings), late) : []),
      ...ifAny([...edits, ...groupEdits(target, snapshot)], editsUndone),
    ],
    reading,
    atRest: due.length === 0 ? { files: newerFiles(listings), snapshot, late } : undefined,
  };
}
