import type {
  BackupLocationArgs,
  RecordBackupArgs,
  RestoreBackupArgs,
  TakeBackupArgs,
  VerifyBackupArgs,
} from '@/lib/cluster/backup-files/args';
import { type BackupKind, metadataKinds } from '@/lib/cluster/backup-files/kinds';
import type { BackupItem, Consistency } from '@/lib/cluster/backup-files/manifest';
import { isOwned } from '@/lib/cluster/backup-files/owned';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import type { ClusterContext, ResolvedInstallation } from '@/lib/cluster/records/layout';
import { installedAt } from '@/lib/cluster/records/node';
import { AppError } from '@/lib/core/errors/errors';
import { holdsData } from '@/lib/core/topology/roles';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stage, stepOn } from '@/lib/runs/steps';
import { type BackupPaths, backupItems, clusterCfgOf, writtenIn } from './items';
import type { ListedBackup } from './plan';
import { recordBackup } from './record-backup';
import { restoreBackup } from './restore-backup';
import { takeBackup } from './take-backup';
import { verifyBackup } from './verify-backup';

const COPY_MS = 30 * MINUTE;
const LIST_MS = 2 * MINUTE;

interface Chosen {
  id: string;
  settings: BackupPaths;
  /** Ids of the hosts; absent = all. */
  hosts?: string[] | undefined;
  /** The addresses of the unreachable hosts that a partial backup skips. */
  missing?: string[] | undefined;
}

export interface BackupOptions extends Chosen {
  kind: RecordBackupArgs['kind'];
  consistency: Consistency;
  /** The servers' version; empty if unknown. */
  version: string;
  programs: boolean;
  note?: string | undefined;
  /** If false, the caller adds the stage that records the backup. */
  record?: boolean;
  /** Hosts without the backup are left out of the record instead of causing a failure. */
  partial?: boolean;
}

export interface RestoreOptions extends Chosen {
  what: ('metadata' | 'configuration' | 'programs')[];
  stamp: string;
  /** Skips hosts that have no backup and still have this version. */
  untouched?: string | undefined;
  /** The recorded locations. The setting may have changed since. */
  listed?: ListedBackup['places'];
}

/** Returns the directory of a backup of one installation. */
export function locationOf(
  context: ClusterContext,
  at: ResolvedInstallation,
  { id, settings }: Chosen,
): string {
  const { baseDir } = settings;
  if (!baseDir) return `${ownPathsOf(at.dir).staging}/backups/${id}`;
  // The base directory may be shared by clusters, by installations on a host and, on a network drive, by hosts.
  return `${baseDir.replace(/\/+$/, '')}/${context.owner.clusterId}/${at.address}/${at.number}/${id}`;
}

const chosenOf = ({ installations }: ClusterContext, { hosts, missing }: Chosen) =>
  installations.filter(
    ({ hostId, address }) => (!hosts || hosts.includes(hostId)) && !missing?.includes(address),
  );

function titled(at: ResolvedInstallation, en: string, zh: string) {
  const place = at.number > 1 ? `${at.address} (${at.dir})` : at.address;
  return { en: `${en} ${place}`, zh: `在 ${place} 上${zh}` };
}

/** A backup inside a directory that it backs up would contain itself, and a rollback would move it aside. */
function requireOutside(address: string, place: string, items: BackupItem[]): void {
  const around = items.find(
    ({ path, only, except, owned }) =>
      !only &&
      (!owned || isOwned(owned, place.slice(path.length + 1))) &&
      place.startsWith(`${path}/`) &&
      !except?.includes(place.slice(path.length + 1).split('/')[0] ?? ''),
  );
  if (!around) return;
  throw new AppError('BACKUP-INSIDE', {
    en: `On ${address}, the backup directory is inside ${around.path}. Deck cannot store a backup inside a directory that it backs up.`,
    zh: `${address} 上的备份目录位于 ${around.path} 之内。Deck 不能将备份存放在需要备份的目录中。`,
    seen: place,
    remedy: {
      en: 'Choose another directory under “Schedule and location”.',
      zh: '请在“定时与位置”中另选目录。',
      targets: ['POST /clusters/{clusterId}/backup-schedule'],
    },
  });
}

function takeStep(context: ClusterContext, at: ResolvedInstallation, options: BackupOptions): PlanStep {
  const { id, consistency, version, programs, settings } = options;
  const clusterCfg = clusterCfgOf(context.installations, settings);
  const place = locationOf(context, at, options);
  const items = backupItems(at, settings, clusterCfg, programs).filter(
    // A running server rewrites its redo logs all the time.
    ({ kind }) => kind !== 'engines' || consistency === 'stopped',
  );
  requireOutside(at.address, place, backupItems(at, settings, clusterCfg, true));
  const args: TakeBackupArgs = {
    ...context.owner,
    id,
    ...installedAt(at),
    place,
    consistency,
    version,
    peers: context.installations.map(({ address, dir }) => ({ host: address, dir })),
    ...(options.missing && { missing: options.missing }),
    items,
    written: writtenIn(at, settings, clusterCfg),
    ...(at.controller && holdsData(at.controller) && { server: at.controller }),
  };
  return stepOn(at, takeBackup, titled(at, 'Back up', '备份'), args, COPY_MS);
}

/** Returns the backup's location for each installation. */
export function backupLocations(context: ClusterContext, options: Chosen): BackupLocationArgs[] {
  return chosenOf(context, options).map((at) => ({
    hostId: at.hostId,
    address: at.address,
    dir: at.dir,
    path: locationOf(context, at, options),
  }));
}

/** Returns the stage that reads every manifest and records the backup. Unless `partial` is set, it must be complete on every host. */
export function recordBackupStage(context: ClusterContext, options: BackupOptions): PlanStage {
  const { id, kind, consistency, version, note = '', partial } = options;
  const title = { en: 'Record the backup', zh: '登记备份' };
  const args: RecordBackupArgs = {
    id,
    clusterId: context.owner.clusterId,
    kind,
    consistency,
    version,
    note,
    places: backupLocations(context, options),
    ...(partial && { partial }),
  };
  return clusterStage(recordBackup, title, args, LIST_MS);
}

const keyOf = (word: string, context: ClusterContext, { hosts }: Chosen) =>
  hosts
    ? `${word}@${context.installations.find(({ hostId }) => hosts.includes(hostId))?.address ?? ''}`
    : word;

/** Returns the stages that back up metadata, configuration and, optionally, binaries. */
export function backupStages(context: ClusterContext, options: BackupOptions): PlanStage[] {
  const title = { en: 'Back up', zh: '备份' };
  const steps = chosenOf(context, options).map((at) => takeStep(context, at, options));
  return [
    stage(keyOf('backup', context, options), title, steps),
    ...(options.record === false ? [] : [recordBackupStage(context, options)]),
  ];
}

function wanted({ what }: RestoreOptions): BackupKind[] {
  return what.flatMap((word): readonly BackupKind[] => (word === 'metadata' ? metadataKinds : [word]));
}

const listedAt = ({ listed }: RestoreOptions, at: ResolvedInstallation) =>
  listed?.find(({ hostId, dir }) => hostId === at.hostId && dir === at.dir);

function restoreArgs(context: ClusterContext, options: RestoreOptions) {
  const { id, settings, stamp, untouched } = options;
  const kinds = new Set(wanted(options));
  const clusterCfg = clusterCfgOf(context.installations, settings);
  return chosenOf(context, options).map((at) => {
    const args: RestoreBackupArgs = {
      id,
      ...installedAt(at),
      place: listedAt(options, at)?.path ?? locationOf(context, at, options),
      items: backupItems(at, settings, clusterCfg, true).filter(({ kind }) => kinds.has(kind)),
      stamp,
      ...(untouched && { untouched }),
    };
    return { at, args };
  });
}

/** Returns the stage that checks, before any node stops, that the backup is intact and matches the current paths. */
export function fitStage(context: ClusterContext, options: RestoreOptions): PlanStage {
  const steps = restoreArgs(context, options).map(({ at, args: { stamp: _, items, ...where } }) => {
    const manifestSha256 = listedAt(options, at)?.manifestSha256;
    const args: VerifyBackupArgs = {
      ...where,
      how: 'hashes',
      fits: items,
      ...(manifestSha256 && { manifestSha256 }),
    };
    return stepOn(at, verifyBackup, titled(at, 'Check the backup on', '校验备份'), args, COPY_MS);
  });
  return stage('verify-backup', { en: 'Verify the backup', zh: '校验备份' }, steps);
}

/** Returns the stage that restores a backup. Current files are moved aside, never merged or deleted. */
export function restoreStages(context: ClusterContext, options: RestoreOptions): PlanStage[] {
  const steps = restoreArgs(context, options).map(({ at, args }) =>
    stepOn(at, restoreBackup, titled(at, 'Restore on', '恢复'), args, COPY_MS),
  );
  return [stage(keyOf('restore', context, options), { en: 'Restore the backup', zh: '恢复备份' }, steps)];
}
