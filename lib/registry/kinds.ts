import { setOnline } from '@/lib/operations/configure/online';
import { configure } from '@/lib/operations/configure/operation';
import { containerRepair } from '@/lib/operations/container-repair/operation';
import { deploy } from '@/lib/operations/deploy/operation';
import { finalizeDestroy } from '@/lib/operations/destroy/finalize';
import { destroy } from '@/lib/operations/destroy/operation';
import { revertDestroy } from '@/lib/operations/destroy/revert';
import { addVolume } from '@/lib/operations/disks/add-volume';
import { balanceVolumes } from '@/lib/operations/disks/balance';
import { finalizeDirectoryMove } from '@/lib/operations/disks/finalize';
import { moveDirectory } from '@/lib/operations/disks/move';
import { launchCommands } from '@/lib/operations/launch-commands/operation';
import { licence } from '@/lib/operations/licence/operation';
import { enterMaintenance } from '@/lib/operations/maintenance/enter';
import { leaveMaintenance } from '@/lib/operations/maintenance/leave';
import { backup, remove } from '@/lib/operations/metadata-backup/operation';
import { restore } from '@/lib/operations/metadata-backup/restore';
import { verify } from '@/lib/operations/metadata-backup/verify-operation';
import type { Operation } from '@/lib/operations/operation';
import { installPlugin } from '@/lib/operations/plugins/install';
import { revertPlugin } from '@/lib/operations/plugins/revert';
import { readerTest } from '@/lib/operations/reader-test/operation';
import { rebuildHost } from '@/lib/operations/rebuild/operation';
import { rebalance } from '@/lib/operations/replicas/rebalance';
import { repairReplicas } from '@/lib/operations/replicas/repair';
import { rescan } from '@/lib/operations/rescan/operation';
import { finalizeMoves } from '@/lib/operations/scaling/finalize';
import { nodes } from '@/lib/operations/scaling/operation';
import { restoreReplicas } from '@/lib/operations/scaling/replicas';
import { services } from '@/lib/operations/services/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { takeOverRuns } from '@/lib/operations/take-over/plan';
import { continueUpgrade } from '@/lib/operations/upgrade/continue';
import { end } from '@/lib/operations/upgrade/end';
import { finalize } from '@/lib/operations/upgrade/finalize';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { rollback } from '@/lib/operations/upgrade/rollback';
import { dropPartitions } from '@/lib/partitions/drop/operation';
import { extendPartitions } from '@/lib/partitions/extend/operation';
import { setRetention } from '@/lib/partitions/retention/operation';
import type { RunDeclaration } from '@/lib/runs/declaration';
import { deletePoint } from '@/lib/table-backups/backup/delete';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { recoverController } from '@/lib/table-backups/controller-recovery/operation';
import { declareLost } from '@/lib/table-backups/lost-hosts/operation';
import { moveBackup } from '@/lib/table-backups/move/backup';
import { moveRestore } from '@/lib/table-backups/move/restore';
import { offsiteCopy } from '@/lib/table-backups/offsite/copy';
import { offsiteFetch } from '@/lib/table-backups/offsite/fetch';
import { rehearse } from '@/lib/table-backups/rehearsal/operation';
import { restoreDrill } from '@/lib/table-backups/restore/drill';
import { dropKeptTable } from '@/lib/table-backups/restore/kept-tables';
import { tableRestore } from '@/lib/table-backups/restore/operation';
import { verifyPoint } from '@/lib/table-backups/scrub/verify-point';

/** The operations that pages can request for a cluster. */
export const operations = {
  deploy,
  start: operate('start'),
  stop: operate('stop'),
  restart: operate('restart'),
  'rolling-restart': operate('rolling-restart'),
  'maintenance-enter': enterMaintenance,
  'maintenance-leave': leaveMaintenance,
  configure,
  'set-online': setOnline,
  setup: nodes,
  'move-finalize': finalizeMoves,
  'rebuild-host': rebuildHost,
  'restore-replicas': restoreReplicas,
  'repair-replicas': repairReplicas,
  rebalance,
  'add-volume': addVolume,
  'balance-volumes': balanceVolumes,
  'move-directory': moveDirectory,
  'move-directory-finalize': finalizeDirectoryMove,
  licence,
  backup: backup('manual'),
  'offsite-copy': offsiteCopy,
  'offsite-fetch': offsiteFetch,
  'verify-backup': verify,
  'delete-backup': remove,
  restore,
  'declare-lost': declareLost,
  'recover-controller': recoverController,
  'table-restore': tableRestore,
  'restore-drill': restoreDrill,
  'drop-kept-table': dropKeptTable,
  'set-retention': setRetention,
  'extend-partitions': extendPartitions,
  'drop-partitions': dropPartitions,
  'table-backup': tableBackup,
  'delete-restore-point': deletePoint,
  'verify-restore-point': verifyPoint,
  rehearse,
  'test-readers': readerTest,
  'server-move-backup': moveBackup,
  'server-move-restore': moveRestore,
  'services-install': services('install'),
  'services-enable': services('enable'),
  'services-disable': services('disable'),
  'services-remove': services('remove'),
  destroy,
  'destroy-revert': revertDestroy,
  'destroy-finalize': finalizeDestroy,
  rescan,
  'launch-commands': launchCommands,
  'container-repair': containerRepair,
  'install-plugin': installPlugin,
  'revert-plugin': revertPlugin,
  upgrade,
  'continue-upgrade': continueUpgrade,
  'upgrade-rollback': rollback,
  'upgrade-finalize': finalize,
  'upgrade-end': end,
};

/** Every kind of run, including those that no page requests as an operation. */
export const declarations: RunDeclaration[] = [
  ...Object.values(operations),
  backup('scheduled'),
  takeOverRuns,
];

export type Kind = keyof typeof operations;
export type InputOf<K extends Kind> =
  (typeof operations)[K] extends Operation<infer I, infer _F, infer _S> ? I : never;
export type ShownOf<K extends Kind> =
  (typeof operations)[K] extends Operation<infer _I, infer _F, infer S> ? S : never;
