import 'server-only';
import { restoreBackupType, takeBackupType } from '@/lib/cluster/backup-files/args';
import { readManifest } from '@/lib/cluster/backup-files/files';
import { metadataKinds } from '@/lib/cluster/backup-files/kinds';
import type { BackupItem, BackupManifest } from '@/lib/cluster/backup-files/manifest';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { recordSetupType, restoreAccountsType } from '@/lib/cluster/rollout/node-change-args';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { planHosts } from '@/lib/runs/plan-schema';
import { storedPlan } from '@/lib/runs/stored-plan';
import { baselineOf } from './baseline';
import type { Snapshot } from './compare';
import type { Difference } from './difference';
import type { StopWindow } from './stop-window';
import { Unknowns } from './unknown';

/** One installation's part of the backup. */
export interface Copy extends InstalledAt {
  hostId: string;
  place: string;
  items: BackupItem[];
  /** Absent if it cannot be read. */
  manifest: BackupManifest | undefined;
  /** Why it could not be read. */
  unread: Difference[];
}

/** The earlier state that a plan returns to. */
export interface RewindPoint {
  plan: Plan;
  window: StopWindow;
  /** The backup that was taken at that time. */
  backupId: string;
  /** How many restores of this cluster have succeeded. */
  restoresDone: number;
  /** The stored state of the upgrade that took the backup. */
  upgradeState?: string | undefined;
  takenAt: Date | undefined;
  copies: Copy[];
  /** False if an old controller returns with the metadata that it kept. */
  restores: boolean;
  /** The plan reverts another run's change of nodes. */
  reverts: boolean;
  /** False while new controllers lack Deck's account. Once rejected, its password would not be sent again. */
  maySignIn: boolean;
  metadata: boolean;
  configuration: boolean;
  /** The plan of the run that took the backup. */
  origin: Plan | undefined;
  baseline: Snapshot | undefined;
  /** For the undo of a restore: the state that the restore put in force. */
  restored: Snapshot | undefined;
}

const lenient = { skipInvalid: true };

async function planOfRun(id: string | null | undefined): Promise<Plan | undefined> {
  const run = id ? await db().run.findUnique({ where: { id }, select: { plan: true } }) : null;
  return run ? storedPlan(run) : undefined;
}

/** False while the new controllers of the run that a plan reverts lack Deck's account. */
export async function maySignIn(plan: Plan): Promise<boolean> {
  const runId = stepsOf(plan, recordSetupType, lenient)[0]?.args.undoes;
  if (!runId) return true;
  const where = { runId, key: restoreAccountsType.name, status: { notIn: ['succeeded', 'skipped'] } };
  return (await db().runStep.count({ where })) === 0;
}

export async function rewindPointOf(
  ctx: ActionContext,
  plan: Plan,
  window: StopWindow,
): Promise<RewindPoint> {
  const restoring = stepsOf(plan, restoreBackupType, lenient);
  const restores = restoring.length > 0;
  const undoes = stepsOf(plan, recordSetupType, lenient)[0]?.args.undoes;
  const undone = await planOfRun(undoes);
  const steps = restores ? restoring : stepsOf(undone ?? plan, takeBackupType, lenient);
  const backupId = steps[0]?.args.id ?? '';
  const copies = await Promise.all(
    steps.map(async ({ hostId = '', args }): Promise<Copy[]> => {
      const unknowns = new Unknowns(ctx);
      const isReached = planHosts(plan).includes(hostId);
      const read = async (): Promise<BackupManifest | undefined> =>
        (await readManifest(await hostOf(ctx, hostId), args.place))?.manifest;
      const manifest = isReached ? await unknowns.attempt(args.place, read()) : undefined;
      const unread = unknowns.reasons;
      const isAbsent = isReached && !manifest && unread.length === 0;
      // A host that a rolling upgrade never reached keeps what it has.
      return isAbsent && 'untouched' in args ? [] : [{ ...args, hostId, manifest, unread }];
    }),
  );
  const row = await db().backup.findUnique({
    where: { id: backupId },
    select: { runId: true, createdAt: true },
  });
  const upgrade = await db().upgrade.findFirst({
    where: { backupId },
    select: { createdAt: true, state: true },
  });
  const origin = undone ?? (restores ? await planOfRun(row?.runId) : plan);
  const [replaced] = origin ? stepsOf(origin, restoreBackupType, lenient) : [];
  const hasMetadata = (items: BackupItem[]): boolean =>
    items.some(({ kind }) => metadataKinds.includes(kind));
  const items = steps.flatMap(({ args }) => args.items);
  return {
    plan,
    window,
    backupId,
    restoresDone: await db().run.count({
      where: { clusterId: ctx.clusterId, kind: 'restore', status: 'succeeded' },
    }),
    takenAt: (upgrade ?? row)?.createdAt,
    upgradeState: upgrade?.state,
    copies: copies.flat(),
    restores,
    reverts: undone !== undefined,
    maySignIn: await maySignIn(plan),
    metadata: !restores || hasMetadata(items),
    configuration: items.some(({ kind }) => kind === 'configuration'),
    origin,
    baseline: await baselineOf(ctx.clusterId, backupId),
    restored:
      replaced && hasMetadata(replaced.args.items)
        ? await baselineOf(ctx.clusterId, replaced.args.id)
        : undefined,
  };
}
