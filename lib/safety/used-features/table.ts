// What each DolphinDB feature means for each family of operations (ADR 081). The types leave no cell empty.

import type { Family } from '@/lib/state/operation-table';
import { catalogsLeftBehind } from './catalogs';
import type { Check } from './check';
import { groupsRemoved, groupsStopped } from './compute-groups';
import { keysOnNewHosts, licenceFileUnused, licenceOnNewHosts } from './host-files';
import { tokensInKeptMetadata, tokensLeftBehind, tokensOfLostController } from './tokens';

/** The worst that a review can say because of the feature. */
interface Cell {
  means: 'irrelevant' | 'handled' | 'hazard' | 'refused';
  /** The findings that say it. */
  codes: string[];
  /** For those that the operation's own review or another rule does not make. */
  checks: Check[];
}

const cell =
  (means: Cell['means']) =>
  (codes: string, ...checks: Check[]): Cell => ({ means, codes: codes.split(' '), checks });
const handled = cell('handled');
const hazard = cell('hazard');
const refused = cell('refused');

const same = <F extends Family>(each: Cell, ...families: F[]): Record<F, Cell> =>
  Object.fromEntries(families.map((family) => [family, each])) as Record<F, Cell>;
const irrelevant = <F extends Family>(...families: F[]): Record<F, Cell> =>
  same({ means: 'irrelevant', codes: [], checks: [] }, ...families);

/** These can start a node. */
const STARTING = [
  'startStop',
  'configure',
  'disks',
  'metadataRestore',
  'rebuild',
  'recovery',
  'upgrade',
  'rollback',
] as const;
const ON_TABLES = ['tableBackup', 'tableRestore'] as const;

export const featureTable = {
  coldVolumes: {
    ...same(hazard('START-DATA-MISSING'), 'startStop', 'disks', 'upgrade', 'recovery'),
    configure: refused('V-PTH-18 V-PTH-19 V-PTH-20'),
    ...same(
      refused('SETUP-COLD-LAST-REPLICA SETUP-COLD-PEER-DATA SETUP-COLD-REDUNDANCY'),
      'nodes',
      'controllers',
    ),
    replicas: refused('REPAIR-COLD SETUP-COLD-NOT-COPIED'),
    metadataRestore: hazard('RESTORE-NEW-DATA'),
    rollback: hazard('ROLLBACK-NEW-DATA'),
    rebuild: hazard('SETUP-COLD-REDUNDANCY'),
    destroy: handled('DESTROY-COLD-S3'),
    ...irrelevant('licence', ...ON_TABLES),
  },
  retention: {
    tableRestore: hazard('RESTORE-RETENTION RESTORE-RETENTION-DIFFERS'),
    recovery: hazard('RESTORE-RETENTION'),
    // A restore point records the policy.
    tableBackup: handled('RESTORE-NOT-RECORDED'),
    // Partitions that expired since the backup are listed with the other deleted chunks.
    ...same(hazard('RESTORE-CHUNKS-GONE'), 'metadataRestore', 'rollback'),
    ...irrelevant('startStop', 'configure', 'licence', 'nodes', 'controllers', 'replicas', 'disks'),
    ...irrelevant('rebuild', 'upgrade', 'destroy'),
  },
  catalogs: {
    controllers: hazard('SETUP-HA-CATALOGS SETUP-HA-CATALOGS-LOST', catalogsLeftBehind),
    ...same(hazard('RESTORE-TOKENS-CATALOGS'), 'metadataRestore', 'rollback'),
    tableBackup: handled('RESTORE-NOT-RECORDED'),
    ...same(handled('RESTORE-CATALOG RESTORE-CATALOG-SKIPPED'), 'tableRestore', 'recovery'),
    upgrade: hazard('UPGRADE-ASK-CATALOGUES'),
    ...irrelevant('startStop', 'configure', 'licence', 'nodes', 'replicas', 'disks', 'rebuild', 'destroy'),
  },
  accessTokens: {
    controllers: hazard('SETUP-HA-TOKENS', tokensLeftBehind),
    metadataRestore: hazard('RESTORE-TOKENS-CATALOGS'),
    rollback: refused('ROLLBACK-TOKENS RESTORE-TOKENS-CATALOGS', tokensInKeptMetadata),
    recovery: handled('RECOVERY-TOKENS', tokensOfLostController),
    ...irrelevant('startStop', 'configure', 'licence', 'nodes', 'replicas', 'disks', 'rebuild'),
    ...irrelevant('upgrade', 'destroy', ...ON_TABLES),
  },
  computeGroups: {
    ...same(
      handled('OPERATE-COMPUTE-GROUP', groupsStopped),
      'startStop',
      'configure',
      'licence',
      'disks',
      'upgrade',
    ),
    nodes: hazard('SETUP-COMPUTE-GROUP', groupsRemoved),
    ...irrelevant('controllers', 'replicas', 'metadataRestore', 'rebuild', 'recovery', 'rollback'),
    ...irrelevant('destroy', ...ON_TABLES),
  },
  licenceServer: {
    ...same(hazard('START-LICENCE-SERVER'), ...STARTING, 'destroy'),
    licence: hazard('LICENCE-FROM-SERVER', licenceFileUnused),
    ...same(hazard('SETUP-LICENCE-SERVER START-LICENCE-SERVER', licenceOnNewHosts), 'nodes', 'controllers'),
    ...irrelevant('replicas', ...ON_TABLES),
  },
  encryption: {
    ...same(hazard('START-DATA-MISSING'), ...STARTING),
    ...same(hazard('SETUP-TDE-KEYS', keysOnNewHosts), 'nodes', 'controllers'),
    rebuild: hazard('REBUILD-TDE-KEYS'),
    tableBackup: handled('TABLE-BACKUP-ENCRYPTED'),
    ...irrelevant('licence', 'replicas', 'tableRestore', 'destroy'),
  },
  replication: {
    nodes: hazard('SETUP-REPLICATION-SOURCE SETUP-REPLICATION-MASTER SETUP-REPLICATION-SLAVE'),
    controllers: hazard('SETUP-HA-REPLICATION'),
    ...same(hazard('RESTORE-REPLICATION'), 'metadataRestore', 'rollback'),
    tableRestore: refused('RESTORE-REPLICATED'),
    ...irrelevant('startStop', 'configure', 'licence', 'replicas', 'disks', 'rebuild', 'recovery'),
    ...irrelevant('tableBackup', 'upgrade', 'destroy'),
  },
  haStreams: {
    ...same(hazard('WORK-QUORUM'), 'startStop', 'configure', 'licence', 'nodes', 'controllers', 'disks'),
    upgrade: hazard('UPGRADE-HA-STREAMS WORK-QUORUM'),
    rollback: hazard('ROLLBACK-HA-STREAMS'),
    metadataRestore: handled('RESTORE-STREAMS'),
    ...irrelevant('replicas', 'rebuild', 'recovery', 'destroy', ...ON_TABLES),
  },
} satisfies Record<string, Record<Family, Cell>>;

export const checksOf = (family: Family | undefined): Check[] =>
  family ? Object.values(featureTable).flatMap((row) => row[family].checks) : [];
