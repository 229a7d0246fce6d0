// What an earlier command left halfway. `deck apply` keeps no state, so this is read from the runs and the nodes.
import 'server-only';
import { askLeader } from '@/lib/cluster/installations/sessions/leader';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { nextSpec } from '@/lib/cluster/revisions/next-spec';
import { restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { revisionOf } from '@/lib/cluster/revisions/store';
import { withoutExited } from '@/lib/cluster/rollout/exited-nodes';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { findUnfinishedChange } from '@/lib/operations/scaling/unfinished-change';
import { db } from '@/lib/platform/db/client';
import type { Run } from '@/lib/platform/db/generated/client';
import { newestFirst } from '@/lib/runs/order';
import { planSteps } from '@/lib/runs/plan-schema';
import { kindsWith } from '@/lib/runs/policy';
import { getRunView } from '@/lib/runs/queries';
import { effectsOf } from '@/lib/runs/registry';
import { storedPlan } from '@/lib/runs/stored-plan';
import { failedReplacement } from '../licence/failed-replacement';
import type { UpgradeView } from '../upgrade/view';
import { type DesiredChanges, editsFor, type Present, phasesOf } from './desired-changes';
import { unfinished } from './findings';
import type { Change, ChangesInput, FieldFinding } from './schemas';

export interface Progress {
  /** Finishes the run that stopped. */
  finish?: Change;
  /** The operation whose work `finish` does. */
  covers?: string;
  /** Nodes that a run stopped and did not start again. */
  down?: string[];
  paused?: string;
  refusal?: FieldFinding;
}

interface Situation {
  cluster: ResolvedCluster;
  input: ChangesInput;
  present: Present;
  target: DesiredChanges;
}

const ASK_MS = 5000;
const KINDS = ['configure', 'setup', 'licence', 'start', 'restart', 'rolling-restart'];

async function resuming(runId: string, covers?: string): Promise<Progress> {
  const { en, zh } = (await getRunView(runId)).title;
  const title = { en: `Resume: ${en}`, zh: `继续执行：${zh}` };
  return { covers, finish: { operation: 'resume', title, input: { runId }, differences: [] } };
}

async function ofUpgrade({ cluster, input }: Situation, open: UpgradeView): Promise<Progress> {
  const { id, state, runId, rollbackRunId, offers, to } = open;
  const { toPackageId } = await db().upgrade.findUniqueOrThrow({
    where: { id },
    select: { toPackageId: true },
  });
  const back = deckCommand.operation({ operation: 'upgrade-rollback' }, cluster.name);
  if (state === 'rollback-failed') return { refusal: unfinished(rollbackRunId ?? runId, back) };
  if (toPackageId !== input.package?.id) return { refusal: unfinished(runId, back) };
  if (offers.includes('resume')) return { paused: runId };
  if (offers.includes('retry') && (await getRunView(runId)).status === 'interrupted')
    return resuming(runId, 'upgrade');
  // Only a new plan starts the nodes that have stopped since.
  const title = { en: `Continue the upgrade to ${to}`, zh: `继续升级到 ${to}` };
  return {
    covers: 'upgrade',
    finish: { operation: 'continue-upgrade', title, input: { upgradeId: id }, differences: [] },
  };
}

async function ofNodes({ cluster, target: { nodes, spec } }: Situation): Promise<Progress | undefined> {
  const half = await findUnfinishedChange(cluster.id);
  if (!half) return undefined;
  const { add, remove, addresses } = half.nodeChange;
  const site = ({ alias, role, host, port }: (typeof add)[number]): string =>
    [alias, role, host, port].join();
  const isWanted =
    !half.takesBack &&
    add.every((node) => (addresses ? spec.nodes : nodes.add).map(site).includes(site(node))) &&
    (addresses || remove.every((alias) => nodes.remove.includes(alias)));
  if (!isWanted)
    return {
      refusal: unfinished(
        half.runId,
        deckCommand.operation({ operation: 'setup', input: { undoes: half.origin } }, cluster.name),
      ),
    };
  const isAll = !addresses && add.length + remove.length === nodes.add.length + nodes.remove.length;
  return half.canResume ? resuming(half.runId, isAll ? 'setup' : undefined) : undefined;
}

/** A run is resumed only if the file still wants what it writes. Otherwise a corrected value could never replace a bad one. */
async function isStillWanted({ cluster, input, present, target }: Situation, run: Run): Promise<boolean> {
  if (run.kind === 'licence') return (await failedReplacement(cluster.id))?.licenceId === input.licence?.id;
  // A restart that no saved parameter waits for is not the file's business.
  if (/start$/.test(run.kind) && (await restartMarks(cluster.id)).length === 0) return false;
  const { first } = phasesOf(present, target);
  const row =
    run.kind === 'configure' &&
    (await db().configRevision.findFirst({ where: { clusterId: cluster.id, runId: run.id } }));
  if (!row || row.status === 'applied')
    return (
      input.restart === 'rolling' && (run.status === 'interrupted' || (first.length === 0 && !target.licence))
    );
  const written = nextSpec(present.spec, revisionOf(row).documents)?.spec;
  const wanted = new Set(target.edits.map((edit) => JSON.stringify(edit)));
  return (
    written !== undefined &&
    editsFor(input, target.spec, written).every((edit) => wanted.has(JSON.stringify(edit)))
  );
}

async function leftDown(cluster: ResolvedCluster, run: Run): Promise<string[]> {
  const starts = new Set(planSteps(storedPlan(run)).flatMap((step) => effectsOf(step).starts));
  if (starts.size === 0) return [];
  const { nodes } = await withoutExited(
    await askLeader(controllersOf(cluster), ASK_MS),
    cluster.installations,
  );
  return cluster.spec.nodes
    .map(({ alias }) => alias)
    .filter((alias) => starts.has(alias) && !nodes.some((node) => node.alias === alias && node.online));
}

export async function progressOf(situation: Situation, open: UpgradeView | undefined): Promise<Progress> {
  const { cluster } = situation;
  if (open && open.state !== 'verify-needed') return ofUpgrade(situation, open);
  const run = await db().run.findFirst({
    where: {
      clusterId: cluster.id,
      kind: { in: kindsWith(['change', 'start-stop']) },
      // These repair the cause of a failed start, but leave a stopped node stopped.
      NOT: { kind: { in: ['configure', 'licence'] }, status: 'succeeded' },
    },
    orderBy: newestFirst,
  });
  const canResume = run && (await getRunView(run.id)).canResume;
  // Resuming accepts the reason for a pause, so only a user does that.
  if (canResume && run.status === 'paused') return { paused: run.id };
  const nodes = await ofNodes(situation);
  if (nodes) return nodes;
  if (!run || !KINDS.includes(run.kind) || !['failed', 'interrupted'].includes(run.status)) return {};
  if (canResume && (await isStillWanted(situation, run)))
    return resuming(run.id, run.kind === 'licence' ? run.kind : undefined);
  return { down: await leftDown(cluster, run) };
}
