// What each operation requires of a cluster's state. Reviews, the engine and the advice all read this table.
import type { LayoutCapabilities } from '@/lib/core/topology/roles';

export type UnfinishedKind =
  /** Verified but not finalized, so its backup must still fit the cluster. */
  | 'open-upgrade'
  | 'upgrade'
  | 'rollback'
  /** A move or a change of controllers, after which a controller could start without its metadata. */
  | 'node-change'
  /** The same, in a rehearsal of high availability. */
  | 'rehearsal'
  | 'restore'
  | 'rebuild'
  | 'recovery'
  | 'destroy'
  /** Any other run that stopped partway. It blocks nothing. */
  | 'run';

/**
 * Which runs of a cluster may be active together. An `exclusive` run is alone. One `background` run, such as a long backup, may overlap with one `urgent` run,
 * which only starts nodes. One `auxiliary` run, which never uses the nodes, may overlap with any of them. The database enforces it.
 */
export type RunLane = 'exclusive' | 'background' | 'urgent' | 'auxiliary';

/** Operations to which every DolphinDB feature means the same. */
export type Family =
  | 'startStop'
  | 'configure'
  | 'licence'
  /** Adding, removing and moving nodes. */
  | 'nodes'
  /** Enabling high availability, which replaces all controllers, and reverting that. */
  | 'controllers'
  | 'replicas'
  | 'disks'
  | 'metadataRestore'
  | 'rebuild'
  | 'recovery'
  | 'tableBackup'
  | 'tableRestore'
  | 'upgrade'
  | 'rollback'
  | 'destroy';

export interface OperationRow {
  /**
   * The unfinished operations beside which it may start. Every operation may start beside a rebuild, a recovery or a
   * maintenance, unless it starts a node that they hold. `refusals/holds.ts` has the cases that depend on the input.
   */
  during: readonly UnfinishedKind[];
  /**
   * - `needs`: it is refused if it has work on the host.
   * - `skips`: it leaves the host out after a confirmation, and offers that part later.
   * - `tolerates`: it works with what responds, and its own review says what that means.
   */
  unreachableHost: 'needs' | 'skips' | 'tolerates';
  /** It starts nodes, unless its plan shows otherwise. */
  starts?: true;
  needsLeader?: true;
  layout?: keyof LayoutCapabilities;
  noContainers?: true;
  /** Defaults to `exclusive`. A `background` run must never stop or start a node. */
  lane?: RunLane;
  /** It may run beside an exclusive run that is long. */
  joinsLongRuns?: true;
}

const NOTHING = [] as const;
/** It keeps the cluster as the upgrade's backup knows it. */
const OPEN = ['open-upgrade'] as const;
const UPGRADES = [...OPEN, 'upgrade', 'rollback'] as const;
const ANY_CHANGE = [...UPGRADES, 'node-change', 'rehearsal', 'restore'] as const;

const needs = { unreachableHost: 'needs' } as const;
const skips = { unreachableHost: 'skips' } as const;
const tolerates = { unreachableHost: 'tolerates' } as const;
const restarts = { ...needs, starts: true } as const;
const inBackground = { ...tolerates, lane: 'background' } as const;
const onTables = { ...inBackground, needsLeader: true } as const;

export const operationTable = {
  // These check their hosts themselves.
  deploy: { during: NOTHING, ...tolerates, starts: true },
  'take-over': { during: NOTHING, ...tolerates },
  rescan: { during: NOTHING, ...tolerates },

  start: { during: OPEN, ...skips, starts: true, lane: 'urgent', joinsLongRuns: true },
  stop: { during: ANY_CHANGE, ...skips },
  restart: { during: OPEN, ...restarts },
  'rolling-restart': { during: OPEN, ...restarts, needsLeader: true, layout: 'rolling' },
  'maintenance-enter': { during: OPEN, ...needs },
  // It leaves the nodes stopped while an unfinished operation holds them, so the two never block each other.
  'maintenance-leave': { during: ANY_CHANGE, ...restarts, lane: 'urgent' },

  configure: { during: OPEN, ...needs },
  'set-online': { during: OPEN, ...tolerates },
  licence: { during: OPEN, ...skips, starts: true },
  'install-plugin': { during: OPEN, ...needs, noContainers: true },
  'revert-plugin': { during: OPEN, ...needs, noContainers: true },
  'services-install': { during: OPEN, ...needs, noContainers: true },
  'services-enable': { during: OPEN, ...needs, noContainers: true },
  'services-disable': { during: OPEN, ...needs, noContainers: true },
  'services-remove': { during: OPEN, ...needs, noContainers: true },
  'launch-commands': { during: ANY_CHANGE, ...tolerates, noContainers: true },
  'container-repair': { during: OPEN, ...restarts },

  // A standalone server can change its port or address. The operation refuses the rest.
  setup: { during: NOTHING, ...restarts },
  'move-finalize': { during: OPEN, ...tolerates, layout: 'scaling' },
  'declare-lost': { during: ANY_CHANGE, ...tolerates, lane: 'auxiliary' },
  'rebuild-host': { during: OPEN, ...restarts },
  // A restore cannot be finished without the only controller's host.
  'recover-controller': { during: [...OPEN, 'restore'], ...restarts, noContainers: true },
  'restore-replicas': { during: OPEN, ...tolerates, needsLeader: true, layout: 'replicas' },
  'repair-replicas': { during: OPEN, ...onTables, layout: 'replicas' },
  rebalance: { during: NOTHING, ...onTables, layout: 'replicas' },

  'add-volume': { during: OPEN, ...needs },
  'balance-volumes': { during: NOTHING, ...onTables },
  'move-directory': { during: NOTHING, ...restarts },
  'move-directory-finalize': { during: OPEN, ...needs, noContainers: true },

  backup: { during: OPEN, ...skips },
  'scheduled-backup': { during: OPEN, ...skips },
  'verify-backup': { during: ANY_CHANGE, ...needs },
  // The revert of a node change needs its backup.
  'delete-backup': { during: [...UPGRADES, 'restore'], ...tolerates },
  restore: { during: NOTHING, ...restarts },

  'table-backup': { during: OPEN, ...onTables },
  'table-restore': { during: OPEN, ...onTables },
  'restore-drill': { during: NOTHING, ...onTables },
  rehearse: { during: OPEN, ...onTables },
  'test-readers': { during: OPEN, ...tolerates, needsLeader: true },
  'drop-kept-table': { during: OPEN, ...onTables },
  // A rollback's metadata would still list the dropped chunks.
  'drop-partitions': { during: NOTHING, ...onTables },
  'verify-restore-point': { during: OPEN, ...inBackground },
  'delete-restore-point': { during: OPEN, ...inBackground },
  'offsite-fetch': { during: OPEN, ...inBackground },
  'offsite-copy': { during: OPEN, ...tolerates, lane: 'auxiliary' },
  'server-move-backup': { during: OPEN, ...onTables, layout: 'moveToCluster', noContainers: true },
  'server-move-restore': { during: OPEN, ...onTables },

  'set-retention': { during: OPEN, ...onTables },
  'extend-partitions': { during: OPEN, ...onTables },

  upgrade: { during: NOTHING, ...restarts },
  'continue-upgrade': { during: UPGRADES, ...restarts },
  'upgrade-rollback': { during: UPGRADES, ...restarts },
  'upgrade-finalize': { during: OPEN, ...tolerates },
  'upgrade-end': { during: UPGRADES, ...tolerates },

  // A cluster can be destroyed in any state, and comes back in the same one.
  destroy: { during: [...ANY_CHANGE, 'destroy'], ...tolerates },
  'destroy-revert': { during: [...ANY_CHANGE, 'destroy'], ...tolerates },
  'destroy-finalize': { during: [...ANY_CHANGE, 'destroy'], ...tolerates },
} satisfies Record<string, OperationRow>;

export type OperationName = keyof typeof operationTable;

/** The kinds of runs. They are stored with each run, so none may be renamed. Three operations create runs of another's kind. */
export type RunKind = Exclude<
  OperationName,
  'continue-upgrade' | 'server-move-backup' | 'server-move-restore'
>;

/** For a stored run whose kind this version does not know. */
const STRICTEST: OperationRow = { during: NOTHING, ...restarts, noContainers: true };

export const rowOf = (operation: string): OperationRow =>
  operationTable[operation as OperationName] ?? STRICTEST;

export const laneOf = (operation: string): RunLane => rowOf(operation).lane ?? 'exclusive';

export const joiningKinds: string[] = Object.keys(operationTable).filter((kind) => rowOf(kind).joinsLongRuns);
