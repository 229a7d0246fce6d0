// The tests with hosts that belong to the core. See docs/dev/testing.md before you add one.

/** @import { Result } from './results.mjs' */
/** @typedef {{ operations: string[], files: string[] }} Family */

const JOURNEY = 'e2e/journey.spec.ts';
const HAND_BUILT = 'lib/operations/scaling/by-hand.int.test.ts';
const UNDER_WRITES = 'lib/operations/scaling/under-writes.int.test.ts';
const STANDALONE_UPGRADE = 'lib/operations/upgrade/standalone.int.test.ts';
const INTERRUPTED_UPGRADE = 'e2e/upgrade-faults/cells.int.test.ts';
const CONTAINER_REPAIR = 'lib/operations/container-repair/repair.engine.int.test.ts';
const CONTAINER_BACKUPS = 'lib/table-backups/containers.engine.int.test.ts';
const MAINTENANCE = 'lib/operations/maintenance/enter-leave.int.test.ts';

/** @type {Record<string, Family>} Each operation of lib/state/operation-table.ts belongs to one family. */
export const FAMILIES = {
  deployment: {
    operations: ['deploy'],
    files: [JOURNEY, 'lib/operations/deploy/attempts/attempts.int.test.ts'],
  },
  'take-over': {
    operations: ['take-over', 'rescan'],
    files: [HAND_BUILT, 'lib/operations/rescan/members.int.test.ts'],
  },
  'start and stop': {
    operations: ['start', 'stop', 'restart', 'launch-commands'],
    files: [
      'lib/operations/start-stop/standalone.int.test.ts',
      'lib/operations/start-stop/last-replica.int.test.ts',
    ],
  },
  'rolling restart': { operations: ['rolling-restart'], files: [UNDER_WRITES] },
  maintenance: { operations: ['maintenance-enter', 'maintenance-leave'], files: [MAINTENANCE] },
  configuration: {
    operations: ['configure', 'set-online'],
    files: [JOURNEY, 'lib/operations/configure/standalone.int.test.ts'],
  },
  licence: { operations: ['licence'], files: ['lib/operations/licence/licence.int.test.ts'] },
  plugins: {
    operations: ['install-plugin', 'revert-plugin'],
    files: ['lib/operations/plugins/plugins.int.test.ts'],
  },
  services: {
    operations: ['services-install', 'services-enable', 'services-disable', 'services-remove'],
    files: ['lib/operations/services/units.int.test.ts'],
  },
  'container repair': { operations: ['container-repair'], files: [CONTAINER_REPAIR] },
  scaling: { operations: ['setup', 'move-finalize'], files: [HAND_BUILT, UNDER_WRITES] },
  'lost hosts': {
    operations: ['declare-lost', 'rebuild-host', 'recover-controller'],
    files: [MAINTENANCE, 'lib/table-backups/controller-recovery/standalone.int.test.ts'],
  },
  replicas: {
    operations: ['restore-replicas', 'repair-replicas', 'rebalance'],
    files: ['lib/operations/replicas/replicas.int.test.ts'],
  },
  disks: {
    operations: ['add-volume', 'balance-volumes', 'move-directory', 'move-directory-finalize'],
    files: ['lib/operations/disks/disks.int.test.ts'],
  },
  'metadata backups': {
    operations: ['backup', 'scheduled-backup', 'verify-backup', 'delete-backup', 'restore'],
    files: [STANDALONE_UPGRADE],
  },
  'table backups': {
    operations: ['table-backup', 'rehearse', 'verify-restore-point', 'delete-restore-point'],
    files: [CONTAINER_BACKUPS, 'lib/table-backups/rehearsal/busy.int.test.ts'],
  },
  'table restores': {
    operations: ['table-restore', 'restore-drill', 'drop-kept-table'],
    files: [CONTAINER_BACKUPS, 'lib/table-backups/restore/guards.int.test.ts'],
  },
  readers: { operations: ['test-readers'], files: ['lib/cluster/compatibility/readers/readers.int.test.ts'] },
  'dropping partitions': { operations: ['drop-partitions'], files: ['lib/partitions/drop/drop.int.test.ts'] },
  'off-site copies': { operations: ['offsite-copy', 'offsite-fetch'], files: [CONTAINER_BACKUPS] },
  'retention and time partitions': {
    operations: ['set-retention', 'extend-partitions'],
    files: ['lib/partitions/retention/retention.int.test.ts'],
  },
  'server move': {
    operations: ['server-move-backup', 'server-move-restore'],
    files: ['lib/table-backups/move/move.int.test.ts'],
  },
  upgrades: {
    operations: ['upgrade', 'continue-upgrade', 'upgrade-rollback', 'upgrade-finalize', 'upgrade-end'],
    files: [JOURNEY, STANDALONE_UPGRADE, INTERRUPTED_UPGRADE, CONTAINER_REPAIR],
  },
  destroy: {
    operations: ['destroy', 'destroy-revert', 'destroy-finalize'],
    files: ['lib/operations/destroy/destroy.int.test.ts'],
  },
};

/** @type {Record<string, string[]>} What the core covers besides operations. */
const SUBJECTS = {
  'a single controller': [HAND_BUILT],
  'high availability': [JOURNEY, UNDER_WRITES],
  containers: [CONTAINER_REPAIR, CONTAINER_BACKUPS],
  'a standalone server': [STANDALONE_UPGRADE],
  'a killed Deck': [INTERRUPTED_UPGRADE, 'lib/runs/crash.int.test.ts'],
  'sign-in': ['e2e/sign-in.spec.ts'],
  secrets: ['e2e/secrets.spec.ts'],
  'the release archive': ['e2e/archive.spec.ts'],
};

/** @type {string[]} */
export const CORE_FILES = [
  ...new Set([...Object.values(FAMILIES).flatMap(({ files }) => files), ...Object.values(SUBJECTS).flat()]),
];

/**
 * Returns whether a file of the core did not run in full. Tests with hosts skip the cases that a sandbox cannot run,
 * for example without systemd.
 * @param {Result} result
 * @returns {boolean}
 */
export const isCoreGap = ({ test, notRun, passed, skipped }) =>
  test.core && (notRun !== undefined || passed === 0 || (test.setup.hosts > 0 && skipped > 0));
