import type { VerifyBackupArgs } from '@/lib/cluster/backup-files/args';
import { ON_NEWER_METADATA } from '@/lib/cluster/installations/process/start-failure';
import type { ClusterContext } from '@/lib/cluster/records/layout';
import { settleStage } from '@/lib/cluster/rollout/rounds';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { controllersArgs } from '@/lib/cluster/rollout/steps';
import { heldStopStages, releaseStage } from '@/lib/cluster/rollout/stop-stages';
import type { BackupPaths } from '@/lib/operations/metadata-backup/items';
import { locationOf, recordBackupStage, restoreStages } from '@/lib/operations/metadata-backup/stages';
import { verifyBackup } from '@/lib/operations/metadata-backup/verify-backup';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stage, stageOf, stepOn } from '@/lib/runs/steps';
import { checkRollback, checkWritten } from './actions/check-rollback';
import type { CheckRollbackArgs, CheckWrittenArgs } from './args';
import { oldProgramsStep, recordStage, verifyVersionStage } from './steps';

export interface RollbackInput {
  upgradeId: string;
  from: { version: string; variant: string };
  /** The upgrade's backup. Absent if it never completed, in which case nothing was replaced. */
  backup?: {
    id: string;
    settings: BackupPaths;
    /** A rolling upgrade backs up host by host. Hosts that it never reached have no backup and are left unchanged. */
    byHost?: boolean;
    /** The metadata stays as it is, so nothing that was written is lost; the old version must be able to read it. */
    keepMetadata?: boolean;
  };
  /** Names the folder that the newer state is moved to. */
  stamp: string;
  /** The leader could not be queried for new data, so compare the hosts' metadata with the backup first. */
  compare: boolean;
  /** The leader reported no writes. Query it again just before the stop. */
  ask?: boolean;
}

/** Returns each installation with its backup's location. */
function copiesOf(context: ClusterContext, { backup, from }: RollbackInput) {
  if (!backup) return [];
  const untouched = backup.byHost && { untouched: from.version };
  return context.installations.map((at) => {
    const args: CheckRollbackArgs = {
      id: backup.id,
      dir: at.dir,
      place: locationOf(context, at, backup),
      ...untouched,
    };
    return { at, args };
  });
}

function compareStages(context: ClusterContext, input: RollbackInput): PlanStage[] {
  const steps = copiesOf(context, input).map(({ at, args }) => {
    const title = { en: `Check for new data on ${at.address}`, zh: `检查 ${at.address} 是否有新数据` };
    return stepOn(at, checkRollback, title, args, 5 * MINUTE);
  });
  return stageOf('check-rollback', { en: 'Check for new data', zh: '检查新数据' }, steps);
}

/** A missing or damaged copy on one host must be detected before any host is changed. Hosts that a rolling upgrade never reached have none. */
function verifyStages(context: ClusterContext, input: RollbackInput): PlanStage[] {
  const steps = copiesOf(context, input).map(({ at, args: copy }) => {
    const args: VerifyBackupArgs = { ...copy, how: 'hashes' };
    const title = { en: `Check the backup on ${at.address}`, zh: `校验 ${at.address} 上的备份` };
    return stepOn(at, verifyBackup, title, args, 30 * MINUTE);
  });
  return stageOf('verify-backup', { en: 'Verify the backup', zh: '校验备份' }, steps);
}

function checkWrittenStages(context: ClusterContext, { ask, upgradeId }: RollbackInput): PlanStage[] {
  if (!ask) return [];
  const args: CheckWrittenArgs = { ...controllersArgs(context), upgradeId };
  const title = { en: 'Repeat the check for new data', zh: '再次检查新数据' };
  return [clusterStage(checkWritten, title, args, MINUTE)];
}

function restore(context: ClusterContext, input: RollbackInput): PlanStage[] {
  const { backup, stamp } = input;
  if (!backup) return [];
  const { id, settings } = backup;
  const taken = { kind: 'upgrade', consistency: 'stopped', programs: true, partial: true } as const;
  const recall = context.installations.map((at) =>
    oldProgramsStep(context, at, input.from.version, input.upgradeId),
  );
  return [
    ...restoreStages(context, {
      id,
      settings,
      what: backup.keepMetadata ? ['configuration', 'programs'] : ['metadata', 'configuration', 'programs'],
      stamp,
      ...(backup.byHost && { untouched: input.from.version }),
    }),
    stage('recall-programs', { en: 'Verify the old binaries', zh: '核对旧程序' }, recall),
    // A rolling upgrade's partial backup stays on the hosts, and must be listed so that it can be deleted later.
    ...(backup.byHost
      ? [recordBackupStage(context, { ...taken, id, settings, version: input.from.version })]
      : []),
  ];
}

/** Returns the stages that start and verify the old version. If it gets the newer metadata, a failed start says so. */
function startOld(context: ClusterContext, { backup, from }: RollbackInput): PlanStage[] {
  const stages = [...startStages(context), verifyVersionStage(context, from.version)];
  if (!backup?.keepMetadata) return stages;
  return stages.map((each) => ({
    ...each,
    steps: each.steps.map((step) => ({ ...step, args: { ...step.args, ...ON_NEWER_METADATA } })),
  }));
}

/** Plans a rollback: stop, restore the upgrade's backup, start, verify. Without a complete backup nothing was replaced, so it only starts the old version. Pure. */
export function rollbackStages(context: ClusterContext, input: RollbackInput): PlanStage[] {
  const first = [
    ...(input.compare ? compareStages(context, input) : []),
    ...verifyStages(context, input),
    ...checkWrittenStages(context, input),
  ];
  return [
    ...first,
    ...(first.length > 0 ? [recordStage(input.upgradeId, 'rolling-back')] : []),
    ...(input.backup ? heldStopStages(context) : []),
    ...restore(context, input),
    releaseStage(context),
    ...startOld(context, input),
    settleStage(context),
    recordStage(input.upgradeId, 'rolled-back'),
  ];
}
