import { sha256 } from '@/lib/core/hashes/sha256';

/** Deck drops only objects with these names. */
export const STAGING_TABLE = /_restoring_[0-9a-f]{8}$/;
export const REPLACED_TABLE = /_before_\d{8}_\d{6}$/;
export const DRILL_DATABASE = /^dfs:\/\/deck_drill_[0-9a-f]{8}_\d+$/;

const tag = (id: string): string => sha256(id).slice(0, 8);

/** Returns the name under which a table is restored until it is verified. */
export const stagingName = (table: string, id: string): string => `${table}_restoring_${tag(id)}`;

/** Returns the name under which replaced data is kept. `at` is an ISO time. */
export const replacedName = (table: string, at: string): string =>
  `${table}_before_${at.slice(0, 19).replace(/[-:]/g, '').replace('T', '_')}`;

/** Returns the ISO time in the name of a kept table. */
export function keptAt(name: string): string | undefined {
  const at = REPLACED_TABLE.exec(name)?.[0].replace(
    /_before_(....)(..)(..)_(..)(..)(..)/,
    '$1-$2-$3T$4:$5:$6Z',
  );
  return at && !Number.isNaN(Date.parse(at)) ? at : undefined;
}

export const drillDatabase = (id: string, index: number): string =>
  `dfs://deck_drill_${tag(id)}_${index + 1}`;

export const isStagingTable = (name: string): boolean => STAGING_TABLE.test(name);
export const isKeptTable = (name: string): boolean => REPLACED_TABLE.test(name);
/** Returns the name of the table that a kept or temporary table belongs to. */
export const originalName = (name: string): string =>
  name.replace(isKeptTable(name) ? REPLACED_TABLE : STAGING_TABLE, '');
export const isDrillDatabase = (path: string): boolean => DRILL_DATABASE.test(path);

/** Returns where a run keeps its copy of the backup files. The next run of the same kind reuses it, so abandoned copies do not pile up. */
export const workspaceIn = (directory: string, kind: 'restore' | 'drill', clusterId: string): string =>
  `${directory.replace(/\/+$/, '')}/deck-${kind}-${tag(clusterId)}`;
