import { sha256 } from '@/lib/core/hashes/sha256';

/*
 * DIRECTORY/IDENTITY_FILE a random id, which tells the disk from an empty mount point
 * DIRECTORY/POLICY-ID/
 *   work/DATABASE/        written by the server, and overwritten by every backup
 *   spare/                files from an off-site copy, during a repair
 *   points/POINT-ID/      a restore point; it appears by rename and never changes
 *     manifest.json
 *     FILE_LIST           SHA-256, size and path of each file below
 *     settings.bin        users, permissions and function views
 *     data/DATABASE/      the `backupDir` of one database
 */

export const IDENTITY_FILE = '.deck-directory';
export const MANIFEST_FILE = 'manifest.json';
export const FILE_LIST = 'files.tsv';
export const SETTINGS_FILE = 'settings.bin';
export const SPARE_DIR = 'spare';

/** Returns an id that sorts by time, such as `20260131T010000Z-1f2e3d4c`. */
export function pointId(at: string, unique: string): string {
  return `${at.replace(/[-:]|\.\d+/g, '')}-${sha256(unique).slice(0, 8)}`;
}

/** Returns a directory name for a database. The hash keeps `dfs://a/b` and `dfs://a_b` apart. */
export function databaseFolder(database: string): string {
  const name = database.replace(/^dfs:\/\//, '').replace(/[^A-Za-z0-9_]+/g, '_');
  return `${name.slice(0, 60)}-${sha256(database).slice(0, 8)}`;
}

/** Upgrades and node changes leave `.deck` alone, and containers always mount their installation. */
export const defaultDirectory = (installationDir: string): string => `${installationDir}/.deck/table-backups`;

export const policyRoot = (policy: { id: string; directory: string }): string =>
  `${policy.directory}/${policy.id}`;

export const workDir = (root: string, database: string): string => `${root}/work/${databaseFolder(database)}`;

export const pointDir = (root: string, id: string): string => `${root}/points/${id}`;

/** Returns the `backupDir` to pass to DolphinDB for one database of the restore point at `path`. */
export const backupDirOf = (path: string, database: string): string =>
  `${path}/data/${databaseFolder(database)}`;
