import 'server-only';
import { type ResolvedCluster, resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { newestApplied } from '@/lib/cluster/revisions/store';
import type { RecordSetupArgs } from '@/lib/cluster/rollout/node-change-args';
import { secretsIn } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';
import { changedSpec, type NodeChange, removedNodes } from '@/lib/core/topology/change-nodes';
import { isInPlace } from '@/lib/core/topology/change-sites';
import { takeBackup } from '@/lib/operations/metadata-backup/take-backup';
import { disableUnit } from '@/lib/operations/services/units';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import { newestFirst, position, since } from '@/lib/runs/order';
import { planSteps } from '@/lib/runs/plan-schema';
import { getRunView } from '@/lib/runs/queries';
import { storedPlan } from '@/lib/runs/stored-plan';
import { supersededBy } from '@/lib/runs/superseded';
import { isDone } from '@/lib/runs/transitions';
import { moveNodeData } from './move-node-data';
import { recordSetup } from './record-setup';
import type { StartedMove } from './revert-move';
import type { RevertibleChange, UnfinishedChange } from './schemas';
import { isSwitched } from './switched';

const ENDED = ['failed', 'cancelled', 'interrupted', 'paused'];

const recordIn = (run: { plan: unknown }) => stepsOf(storedPlan(run), recordSetup).at(0);

const lastSetup = (clusterId: string) =>
  db().run.findFirst({
    where: { clusterId, kind: 'setup' },
    orderBy: newestFirst,
    include: { steps: { select: { key: true, status: true, attempt: true } } },
  });

/** The input of the original run that a later run reverts or finishes. */
async function originOf(
  runId: string,
  args: RecordSetupArgs,
): Promise<{ runId: string; args: RecordSetupArgs }> {
  const id = args.undoes ?? args.finishes;
  if (id === undefined) return { runId, args };
  const run = await db().run.findUniqueOrThrow({ where: { id }, select: { plan: true } });
  const origin = recordIn(run);
  return origin ? originOf(id, origin.args) : { runId, args };
}

/** A change, with the data needed to revert it. */
interface Made extends RevertibleChange, Pick<RecordSetupArgs, 'hosts' | 'replaced' | 'ssh'> {}

const madeBy = (origin: string, { wish: nodeChange, hosts, replaced, ssh }: RecordSetupArgs): Made => {
  const { hosts: joined, add, remove, ha, addresses } = nodeChange;
  return {
    origin,
    nodeChange: { hosts: joined, add, remove, ...(ha && { ha }), ...(addresses && { addresses }) },
    hosts,
    replaced,
    ssh,
  };
};

/** A Raft group is complete once it has its accounts, and until a return has touched the config files. */
async function switchProgress(clusterId: string, origin: string) {
  const { steps, ...first } = await db().run.findUniqueOrThrow({
    where: { id: origin },
    select: { ...position, steps: { select: { key: true, status: true } } },
  });
  const did = (name: string): boolean => steps.some(({ key, status }) => key === name && isDone(status));
  const recalls = await db().runStep.count({
    where: { stageKey: 'back-recall', attempt: { gt: 0 }, run: { clusterId, ...since(first) } },
  });
  return { canFinish: did('again-restore-accounts') && recalls === 0, isCompared: did('compare-contents') };
}

/** Returns the last node change if a newer run has ended its pause, with the input that repeats it. */
export async function findEndedChange(
  clusterId: string,
): Promise<{ runId: string; input: Record<string, unknown> } | undefined> {
  const last = await lastSetup(clusterId);
  const record = last?.status === 'paused' && (await supersededBy(last)) && recordIn(last);
  if (!record || last.steps.some(({ key, status }) => key === record.key && isDone(status))) return undefined;
  const { wish, undoes, finishes } = record.args;
  // Advice is shown to everyone, so it cannot carry a secret.
  if (undoes || finishes || wish.ha || secretsIn(wish).length > 0) return undefined;
  const { hosts, add, remove, settings, addresses } = wish;
  const lists = Object.entries({ hosts, add, remove, settings, addresses }).filter(
    ([, list]) => list?.length,
  );
  return { runId: last.id, input: Object.fromEntries(lists) };
}

/**
 * Returns the last node change if it started but stopped before Deck recorded it. Any part of it may have been applied.
 * A change in place is recorded before its start, so it stays open for as long as it can be resumed.
 */
export async function findUnfinishedChange(
  clusterId: string,
): Promise<(UnfinishedChange & Made & { isCompared: boolean }) | undefined> {
  const last = await lastSetup(clusterId);
  if (!last || !ENDED.includes(last.status) || last.steps.every(({ attempt }) => attempt === 0))
    return undefined;
  const record = recordIn(last);
  const isRecorded = last.steps.some(({ key, status }) => key === record?.key && isDone(status));
  if (!record || (isRecorded && !isInPlace(record.args.wish))) return undefined;
  const { canResume } = await getRunView(last.id);
  if (isRecorded && !canResume) return undefined;
  const { runId, args } = await originOf(last.id, record.args);
  return {
    ...madeBy(runId, args),
    ...(await switchProgress(clusterId, runId)),
    isRehearsal: args.rehearsal === true,
    runId: last.id,
    canResume,
    held: await isSwitched(clusterId),
    takesBack: record.args.undoes !== undefined,
  };
}

/**
 * Returns the switch to high availability if it can still be reverted to the single controller: nodes and
 * configuration have not changed since.
 */
export async function findRevertibleChange(clusterId: string): Promise<Made | undefined> {
  const last = await lastSetup(clusterId);
  const args = last?.status === 'succeeded' ? recordIn(last)?.args : undefined;
  if (!last || !args?.wish.ha || args.rehearsal) return undefined;
  const origin = await originOf(last.id, args);
  const recordedBy = (await newestApplied(clusterId))?.runId;
  return recordedBy === last.id || recordedBy === origin.runId
    ? madeBy(origin.runId, origin.args)
    : undefined;
}

/** Returns whether enabling high availability was rehearsed, with no other change of nodes since. */
export async function isRehearsed(clusterId: string): Promise<boolean> {
  const last = await lastSetup(clusterId);
  const args = last?.status === 'succeeded' ? recordIn(last)?.args : undefined;
  return args?.wish.ha === true && args.rehearsal === true;
}

/** Steps that only set up users, directories and files for nodes that have not joined yet. */
const PREPARES =
  /^(check-(host|engine)|require-unseen|copy-files|[a-z]+-(packages?|image)|place-licence|write-(config|project)|(provide-)?dedicate-user|raise-limits|provide-backup-directories)(@|$)/;

/** Returns whether no change of nodes since the last recorded one has done more than prepare hosts. */
async function isUntouched(clusterId: string): Promise<boolean> {
  const runs = await db().run.findMany({
    where: { clusterId, kind: 'setup' },
    orderBy: newestFirst,
    select: { steps: { where: { attempt: { gt: 0 } }, select: { key: true, stageKey: true, status: true } } },
  });
  for (const { steps } of runs) {
    if (steps.some(({ key, status }) => key === recordSetup.name && isDone(status))) break;
    if (!steps.every(({ key, stageKey }) => PREPARES.test(key) && stageKey !== 'new-files')) return false;
  }
  return true;
}

/** Returns the data needed to revert a change that moves nodes or has not touched the cluster; undefined for other changes. */
async function wayHome(cluster: ResolvedCluster, runId: string): Promise<StartedMove | undefined> {
  const { plan, steps } = await db().run.findUniqueOrThrow({
    where: { id: runId },
    include: { steps: true },
  });
  const all = planSteps(storedPlan({ plan }));
  const begun = (stageKey: string) => steps.some((step) => step.stageKey === stageKey && step.attempt > 0);
  const of = ({ name }: Action<unknown>) => all.filter((step) => step.action === name);
  const carried = of(moveNodeData);
  const backups = of(takeBackup);
  const untouched = await isUntouched(cluster.id);
  if (carried.length === 0 && !untouched) return undefined;
  if (begun('save') && backups.length === 0) throw notHalf();
  const changed = new Set(steps.filter(({ status }) => status === 'succeeded').map(({ key }) => key));
  return {
    cluster,
    untouched,
    carried,
    backups: begun('save') ? backups : [],
    services: of(disableUnit).filter(({ key }) => changed.has(key)),
  };
}

/**
 * Returns the cluster as a finished or interrupted change would leave it, and the change that reverts it.
 * Throws SETUP-NOT-HALF if that change is no longer the latest or can no longer be reverted.
 */
export async function planRevert(
  cluster: ResolvedCluster,
  origin: string,
): Promise<{ cluster: ResolvedCluster; nodeChange: NodeChange; home?: StartedMove | undefined }> {
  const half = await findUnfinishedChange(cluster.id);
  const made = await findRevertibleChange(cluster.id);
  const found = [half, made].find((each) => each?.origin === origin);
  if (!found) throw notHalf();
  const { nodeChange, hosts, replaced } = found;
  const { spec } = cluster;
  const add = (replaced ?? removedNodes(spec, nodeChange)).map(({ settings: _, ...node }) => node);
  const aliases = new Set(add.map(({ alias }) => alias));
  const settings = spec.nodeSettings.filter(({ qualifier = '' }) => aliases.has(qualifier));
  const isNew = ({ address }: { address: string }) => !spec.hosts.some((host) => host.address === address);
  // A host that was emptied still has its installation.
  const reached = {
    ...changedSpec(spec, nodeChange),
    hosts: [...spec.hosts, ...nodeChange.hosts.filter(isNew)],
  };
  return {
    home: found.nodeChange.ha ? undefined : await wayHome(cluster, origin),
    cluster: resolveLayout({ ...cluster, spec: reached }, [...cluster.hosts, ...hosts.filter(isNew)]),
    nodeChange: {
      hosts: [],
      add,
      remove: nodeChange.add.map(({ alias }) => alias),
      ...(settings.length > 0 && { settings: settings as NonNullable<NodeChange['settings']> }),
      ...(nodeChange.ha && { ha: false }),
    },
  };
}

function notHalf(): AppError {
  return new AppError('SETUP-NOT-HALF', {
    en: 'You can no longer revert this change to the cluster’s nodes. It has already finished, or a newer change has been made.',
    zh: '没有可撤回的节点变更：该变更已完成，或之后又有其他变更。',
    remedy: {
      en: 'Reload the Maintenance → Scaling page.',
      zh: '请重新加载“运维 → 扩缩容”页面。',
      targets: ['page scaling'],
    },
  });
}
