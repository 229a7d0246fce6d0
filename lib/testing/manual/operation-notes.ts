import type { Text } from '@/lib/core/text';
import type { Kind } from '@/lib/registry/kinds';

interface OperationNote {
  /** The action with the highest impact in its usual plan. It is named here because planning needs hosts. */
  action: string;
  /** When that plan gains disruptive steps. */
  disruptiveIf?: Text;
  /** Its own review refuses containers, with a better remedy than the operation table has. */
  noContainers?: true;
}

export const operationNotes: Record<Kind, OperationNote> = {
  deploy: { action: 'unpack-package' },
  start: { action: 'start-nodes' },
  stop: { action: 'stop-nodes' },
  restart: { action: 'stop-nodes' },
  'rolling-restart': { action: 'stop-nodes' },
  'maintenance-enter': { action: 'lock-nodes' },
  'maintenance-leave': { action: 'start-nodes' },
  configure: {
    action: 'replace-file',
    disruptiveIf: { en: 'Only with a restart or an online change', zh: '仅当重启节点或在线生效时' },
  },
  'set-online': { action: 'set-online' },
  setup: { action: 'add-nodes' },
  'move-finalize': { action: 'delete-moved' },
  'rebuild-host': { action: 'prepare-rebuild' },
  'restore-replicas': { action: 'place-replicas' },
  'repair-replicas': { action: 'copy-good-replicas' },
  rebalance: { action: 'move-replica-batch' },
  'add-volume': { action: 'attach-volume' },
  'balance-volumes': { action: 'balance-volumes' },
  'move-directory': {
    action: 'move-directory',
    noContainers: true,
  },
  'move-directory-finalize': { action: 'delete-old-directory' },
  licence: { action: 'replace-licence' },
  backup: {
    action: 'take-backup',
    disruptiveIf: { en: 'Only if it stops the cluster', zh: '仅当需要停止集群时' },
  },
  'verify-backup': { action: 'verify-backup' },
  'delete-backup': { action: 'delete-backup' },
  restore: { action: 'restore-backup' },
  'declare-lost': { action: 'record-lost' },
  'recover-controller': { action: 'recovery-record' },
  'table-backup': { action: 'table-backup-copy' },
  'table-restore': { action: 'restore-tables' },
  'restore-drill': { action: 'drill-database' },
  'drop-partitions': { action: 'drop-partitions' },
  'drop-kept-table': { action: 'drop-restore-tables' },
  'delete-restore-point': { action: 'delete-restore-point' },
  'verify-restore-point': { action: 'verify-restore-point' },
  'offsite-copy': { action: 'offsite-prune' },
  'offsite-fetch': { action: 'offsite-download' },
  'test-readers': { action: 'test-readers' },
  rehearse: { action: 'rehearse' },
  'server-move-backup': { action: 'table-backup-copy' },
  'server-move-restore': { action: 'restore-tables' },
  'set-retention': { action: 'set-retention-policy' },
  'extend-partitions': { action: 'add-time-partitions' },
  'services-install': { action: 'install-unit' },
  'services-enable': { action: 'enable-unit' },
  'services-disable': { action: 'disable-unit' },
  'services-remove': { action: 'remove-unit' },
  rescan: {
    action: 'record-scan',
    disruptiveIf: {
      en: 'Only if it must write Deck’s marker file on a host',
      zh: '仅当需要在主机上写入 Deck 的标记文件时',
    },
  },
  'launch-commands': { action: 'save-launch-decision' },
  'container-repair': { action: 'copy-container-data' },
  'install-plugin': { action: 'place-plugin-files' },
  'revert-plugin': { action: 'restore-plugin-files' },
  upgrade: { action: 'replace-programs' },
  'continue-upgrade': { action: 'replace-programs' },
  'upgrade-rollback': { action: 'check-rollback' },
  'upgrade-finalize': { action: 'record-upgrade' },
  'upgrade-end': { action: 'record-upgrade' },
  destroy: { action: 'record-destroy' },
  'destroy-revert': { action: 'record-destroy' },
  'destroy-finalize': { action: 'record-destroy' },
};
