import 'server-only';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { runningOf } from '@/lib/cluster/rollout/running';
import { asked, type Finding } from '@/lib/core/findings/finding';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planHosts } from '@/lib/runs/plan-schema';
import { lastObserved } from './baseline';
import {
  accountChanges,
  dataChanges,
  grantChanges,
  limitChanges,
  type NodeFiles,
  type Snapshot,
  settingChanges,
} from './compare';
import { fileEdits } from './config-edits';
import type { DataChanges, Difference } from './difference';
import {
  accountsUnchecked,
  accountsUndone,
  chunksGone,
  dataUnchecked,
  dataWritten,
  editsKept,
  editsUndone,
  grantsUndone,
  lossSince,
  nodesRan,
  structureUnchecked,
} from './findings';
import { type Listing, listMetadata, newerFiles, nodeFiles, writeMark } from './metadata-files';
import type { RewindPoint } from './rewind-point';
import { readSnapshot } from './snapshot';
import { siteKey, stepsIn, stoppedNodes } from './stop-window';
import { atBackup, structureGaps } from './structure';
import { Unknowns } from './unknown';

/** The last report of a leader in this attempt, with the data nodes' files from just before it. */
export interface LeaderSnapshot {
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
  reading?: LeaderSnapshot | undefined;
  /** Set once no stop is left. */
  atRest?: AtRest | undefined;
}

const AT_REST = 'rewind-at-rest:';
export const restName = ({ backupId }: RewindPoint): string => AT_REST + backupId;
const LATE = 'rewind-late-writes';

/** Returns the leader's last report before a run put older metadata back. */
export async function lastSnapshot(runId: string): Promise<Snapshot | undefined> {
  const row = await db().runObservation.findFirst({ where: { runId, name: { startsWith: AT_REST } } });
  return (row?.value as AtRest | undefined)?.snapshot;
}

/** During a move, either the old or the new controllers may lead. */
function controllerSets({ window }: RewindPoint): NodeArgs[][] {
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
  target: RewindPoint,
  earlier: Snapshot | undefined,
  unknowns: Unknowns,
): Promise<Snapshot | undefined> {
  const holders = stoppedNodes(stepsIn(target.window.stages)).filter(holdsData);
  for (const controllers of controllerSets(target)) {
    const snapshot = await readSnapshot(ctx, { controllers, holders, earlier }, unknowns);
    if (snapshot) return snapshot;
  }
  return undefined;
}

const changedSince = ({ files }: AtRest, listings: Listing[]): string[] =>
  newerFiles(listings).flatMap((mark) => (files.includes(mark) ? [] : mark.split(' ', 1)));

/** Asks each host of the plan by itself, so that one without an answer does not hide the others' nodes. */
export async function runningAmong(
  ctx: ActionContext,
  plan: Plan,
  nodes: NodeArgs[],
  unknowns: Unknowns,
): Promise<NodeArgs[]> {
  const found = planHosts(plan).map((id) => {
    const own = nodes.filter(({ hostId }) => hostId === id);
    return unknowns.attempt(`processes on ${own[0]?.address}`, runningOf(ctx, own));
  });
  return (await Promise.all(found)).flatMap((running) => running?.map(({ node }) => node) ?? []);
}

const ifAny = (differences: Difference[], make: (differences: Difference[]) => Finding): Finding[] =>
  differences.length > 0 ? [make(differences)] : [];

function changesOf(
  { baseline, restored, restores }: RewindPoint,
  now: Snapshot | undefined,
  files: NodeFiles[],
): DataChanges {
  // Undoing a restore loses nothing while the cluster is as the restore left it.
  const since = restored && now && dataChanges(restored, now, files);
  // New controllers take their versions from the data nodes, which may be ahead without a new write.
  const unit = restores ? undefined : 'newer chunk version';
  return since && Object.values(since).flat().length === 0 ? since : dataChanges(baseline, now, files, unit);
}

function metadataFindings(
  target: RewindPoint,
  now: Snapshot | undefined,
  files: NodeFiles[],
  late: boolean,
  { ofHosts, ofLeader }: Record<'ofHosts' | 'ofLeader', Unknowns>,
): Finding[] {
  const { written, gone, unchecked } = changesOf(target, now, files);
  const { baseline } = target;
  const accounts = baseline?.accounts;
  const changed =
    accounts && now?.accounts
      ? [...accountChanges(accounts, now.accounts), ...limitChanges(baseline?.limits, now.limits)]
      : [];
  const reasons = [
    ...(accounts || baseline?.unread
      ? atBackup(baseline?.unread)
      : [{ subject: 'backup', detail: 'has no record of accounts and replicas' }]),
    ...(now ? (now.unread ?? []) : ofLeader.reasons),
  ];
  // Definitions are chunks too, so data nodes whose metadata is unchanged have the same ones.
  const isUntouched = !now && files.every(({ state }) => state === 'same');
  // No database can be named for these, so any consent to lose new data covers them.
  const unnamed = { subject: 'chunk metadata', detail: 'changed while the nodes were stopping' };
  return [
    ...ifAny(written, (each) => dataWritten(target, each)),
    ...(late && written.length === 0
      ? [asked(dataWritten(target, [unnamed]), { accept: 'word', ...lossSince(target, []) })]
      : []),
    ...ifAny(gone, chunksGone),
    ...ifAny([...unchecked, ...ofHosts.reasons], (each) => dataUnchecked(target, each, reasons)),
    ...ifAny(isUntouched ? [] : structureGaps(baseline?.structure, now?.structure), structureUnchecked),
    ...ifAny(changed, accountsUndone),
    ...ifAny(grantChanges(baseline?.grants, now?.grants), grantsUndone),
    ...([baseline, now].every((each) => each?.accounts && each.settings) ? [] : [accountsUnchecked(reasons)]),
  ];
}

/** A Raft group keeps cluster.cfg in its metadata. */
function groupEdits({ baseline, restores, copies }: RewindPoint, now: Snapshot | undefined): Difference[] {
  const goesBack = !restores || copies.some(({ items }) => items.some(({ kind }) => kind === 'raft'));
  if (!goesBack || !baseline?.settings || !now?.settings) return [];
  return settingChanges('cluster.cfg', baseline.settings, now.settings);
}

/** Compares the cluster with the target. `pending` are the window's steps that have yet to run. */
export async function comparePresent(
  ctx: ActionContext,
  target: RewindPoint,
  pending: PlanStep[],
  last?: LeaderSnapshot,
): Promise<Present> {
  const all = stoppedNodes(stepsIn(target.window.stages));
  const due = stoppedNodes(pending);
  const own = await observation<AtRest>(ctx.runId, restName(target));
  const rest = own ?? (await lastObserved<AtRest>(ctx.clusterId, restName(target)));
  const unknowns = { ofHosts: new Unknowns(ctx), ofLeader: new Unknowns(ctx) };
  const down = all.filter(({ alias }) => !due.some((node) => node.alias === alias));
  const [listings, running, edits] = await Promise.all([
    listMetadata(ctx, target, rest || due.length === 0 ? undefined : ['chunkMeta']),
    runningAmong(ctx, target.plan, down, unknowns.ofHosts),
    fileEdits(ctx, target),
  ]);
  const ran = [...running.map(({ alias }) => alias), ...(own ? changedSince(own, listings) : [])];
  if (ran.length > 0) return { findings: [nodesRan(target, ran)] };

  const hasBegun = pending.length < stepsIn(target.window.stages).length;
  const mayLead = target.metadata && target.maySignIn && due.some(holdsMetadata);
  const live = mayLead
    ? await ask(ctx, target, hasBegun ? last?.snapshot : undefined, unknowns.ofLeader)
    : undefined;
  const mark = writeMark(listings);
  const reading = live ? { snapshot: live, mark } : last;
  const kept = !reading && rest && changedSince(rest, listings).length === 0 ? rest : undefined;
  const snapshot = reading?.snapshot ?? kept?.snapshot;
  // Kept for the resume, or a server that writes at every stop would halt the run again without a question.
  if (reading && reading.mark !== mark) await saveObservation(ctx.runId, LATE, { mark });
  const late = Boolean(kept?.late || (await observation(ctx.runId, LATE)));
  return {
    findings: [
      ...(target.metadata
        ? metadataFindings(target, snapshot, nodeFiles(target, listings), late, unknowns)
        : []),
      ...ifAny(
        edits.filter(({ stays }) => stays),
        editsKept,
      ),
      ...ifAny([...edits.filter(({ stays }) => !stays), ...groupEdits(target, snapshot)], editsUndone),
    ],
    reading,
    atRest: due.length === 0 ? { files: newerFiles(listings), snapshot, late } : undefined,
  };
}
