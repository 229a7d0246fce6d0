import { z } from 'zod';
import { AppError, type ErrorFacts } from '@/lib/core/errors/errors';
import { faultyPaths } from '@/lib/core/input/problems';
import { PartitionLevel } from '@/lib/protocols/dolphindb/partition-scheme';
import { RetentionPolicy } from '@/lib/protocols/dolphindb/retention';

const Count = z.number().int().nonnegative();
const Sha256 = z.string().regex(/^[0-9a-f]{64}$/);

export const PointId = z.string().regex(/^\d{8}T\d{6}Z-[0-9a-f]{8}$/);

const Partition = z.object({
  /** Without the database and the table's physical index, such as `/20170807/0_50`. Those differ between clusters. */
  path: z.string(),
  /** As `getBackupList` reported it, such as `dfs://db/20170807/0_50/b39`. */
  chunkPath: z.string(),
  chunkId: z.string(),
  /** The chunk's version just before the backup. A chunk that still has it is unchanged. Older restore points lack it. */
  version: Count.optional(),
  rows: Count,
  bytes: Count,
});

const Table = z.object({
  name: z.string().min(1),
  engine: z.string(),
  columns: z.array(z.object({ name: z.string(), type: z.string(), comment: z.string() })),
  /** Empty for a dimension table. */
  partitionedBy: z.array(z.object({ column: z.string(), scheme: z.string() })),
  sortColumns: z.array(z.string()),
  partitions: z.array(Partition),
  /** The first restore point since the table was last replaced, such as by a drop. Absent if that is not known to have happened. */
  since: PointId.optional(),
  /** The rows of the policy's earlier backups that reviewed drops or retention have deleted, as a running total. */
  droppedRows: Count.optional(),
});

/** A grant or a denial for a user or a group. */
const Right = z.object({
  account: z.string(),
  /** The server's name for it, such as `TABLE_READ` or `DB_READ`. */
  right: z.string(),
  allowed: z.boolean(),
  /** `dfs://db` or `dfs://db/table`. */
  object: z.string(),
});
export type ManifestRight = z.infer<typeof Right>;

const Database = z.object({
  path: z.string().startsWith('dfs://'),
  /** Its `backupDir`, relative to the restore point. */
  dir: z.string().regex(/^data\/[\w-]+$/),
  /** False when the policy selects only some tables. `restoreDB` would then delete the others. */
  whole: z.boolean(),
  /** When the final call began. Every write acknowledged before then is included. */
  takenAt: z.iso.datetime(),
  /** The hosts' time at the end of the backup, if Deck's clock was over an hour from it. */
  hostTime: z.iso.datetime().optional(),
  /** How long the final call blocked writes. */
  lockMs: Count.optional(),
  /** Why Deck could not verify it when it was taken, as the server replied. Reading its files again does not change that. */
  unverified: z.string().optional(),
  tables: z.array(Table),
  /** The partition scheme that its tables share, one entry per level. Older restore points lack it. */
  scheme: z.array(PartitionLevel).optional(),
  /** The permissions on the database and on these tables, which DolphinDB deletes with them. Absent if unknown. */
  rights: z.array(Right).optional(),
  /** Each table's physical index, by name. A table that is created again gets another. */
  indexes: z.record(z.string(), z.string()).optional(),
  /** Its names in catalogs, which DolphinDB deletes with it. Empty if it had none, and absent if unknown. */
  catalogNames: z.array(z.object({ catalog: z.string(), schema: z.string() })).optional(),
  /** Null if it had no policy, and absent if unknown. */
  retention: RetentionPolicy.nullable().optional(),
});

/** A scheduled job. DolphinDB does not reveal its code, so it cannot be restored. */
export const ManifestJob = z.object({
  node: z.string(),
  id: z.string(),
  user: z.string(),
  /** `D`, `W` or `M`. */
  frequency: z.string(),
  /** After midnight. */
  minutes: z.array(z.number()),
  /** Of the week or the month. */
  days: z.array(z.number()),
});
export type ManifestJob = z.infer<typeof ManifestJob>;

/** `unread` has the aliases of the nodes whose jobs are unknown. */
const JobList = z.object({ jobs: z.array(ManifestJob), unread: z.array(z.string()) });
export type JobList = z.infer<typeof JobList>;

/** A database that the policy selected but that could not be backed up, with the code and details of the error. */
const LeftOut = z.object({ path: z.string(), code: z.string(), seen: z.string() });
export type LeftOut = z.infer<typeof LeftOut>;

/** Describes a restore point, so that it can be restored by another Deck or by hand. */
export const Manifest = z.object({
  format: z.literal('dolphindb-deck-restore-point'),
  version: z.literal(1),
  id: PointId,
  takenAt: z.iso.datetime(),
  createdBy: z.string(),
  cluster: z.object({ id: z.string(), name: z.string() }),
  policy: z.object({ id: z.string(), name: z.string() }),
  /** Such as `3.00.2`. A backup cannot be restored into an older release. */
  serverVersion: z.string(),
  databases: z.array(Database),
  leftOut: z.array(LeftOut).optional(),
  /** The output of `backupSettings`, if the restore point has it. */
  settingsFile: z.literal('settings.bin').nullable(),
  /** Absent if unknown. */
  scheduledJobs: JobList.optional(),
  /** The names of the users, without `admin`. Absent if unknown. */
  users: z.array(z.string()).optional(),
  /** The names of the groups. Absent if unknown. */
  groups: z.array(z.string()).optional(),
  /** Totals and hash of the file list. It is a file of its own because it can have millions of lines. */
  files: z.object({
    count: Count,
    bytes: Count,
    sha256: Sha256,
    /** The part that was not linked from the previous restore point. */
    newBytes: Count.optional(),
  }),
});
export type Manifest = z.infer<typeof Manifest>;
export type ManifestDatabase = Manifest['databases'][number];
export type ManifestTable = ManifestDatabase['tables'][number];

/** Summary of one database for lists. It is stored in `RestorePoint.databases`. */
export interface DatabaseSummary {
  path: string;
  whole: boolean;
  lockMs?: number | undefined;
  hostTime?: string | undefined;
  unverified?: string | undefined;
  indexes?: Record<string, string> | undefined;
  /** The ids of a few chunks of each table. If none of them remains, the table has been replaced. */
  sampledChunks?: Record<string, string[]> | undefined;
  tables: {
    name: string;
    partitions: number;
    rows: number;
    bytes: number;
    since?: string | undefined;
    droppedRows?: number | undefined;
  }[];
}

/** The last partition survives the removal of old data, and the first survives a reload of recent data. */
export function sampleOf(partitions: { path: string; chunkId?: string | undefined }[]): string[] {
  const sorted = partitions.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  return [...new Set([0, sorted.length >> 1, -1].flatMap((at) => sorted.at(at)?.chunkId ?? []))];
}

export function summarise({ databases }: Pick<Manifest, 'databases'>): DatabaseSummary[] {
  return databases.map(({ path, whole, lockMs, hostTime, unverified, indexes, tables }) => ({
    path,
    whole,
    lockMs,
    ...(hostTime && { hostTime }),
    ...(unverified && { unverified }),
    ...(indexes && { indexes }),
    sampledChunks: Object.fromEntries(tables.map((table) => [table.name, sampleOf(table.partitions)])),
    tables: tables.map(({ name, partitions, since, droppedRows }) => ({
      name,
      ...(since && { since }),
      ...(droppedRows && { droppedRows }),
      partitions: partitions.length,
      rows: partitions.reduce((sum, { rows }) => sum + rows, 0),
      bytes: partitions.reduce((sum, { bytes }) => sum + bytes, 0),
    })),
  }));
}

export function damagedPoint(seen: string, facts?: ErrorFacts): AppError {
  return new AppError('RESTORE-POINT-DAMAGED', {
    ...facts,
    en: 'Files of this restore point are missing or damaged.',
    zh: '该恢复点的文件缺失或已损坏。',
    seen,
    remedy: {
      en: 'Click “Verify…” in the restore point’s row, which repairs it if there is an intact copy. Otherwise use another restore point or an off-site copy. Check the disk that holds the backups, and that the node’s user can read the files.',
      zh: '请在该恢复点所在行点击“校验…”，如有完好的副本，Deck 会将其修复。否则请改用其他恢复点或异地副本。请检查存放备份的磁盘，并确认节点的运行用户能读取这些文件。',
      targets: ['operation verify-restore-point'],
    },
  });
}

/** Throws RESTORE-POINT-NEWER and RESTORE-POINT-DAMAGED. */
export function parseManifest(text: string): Manifest {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw damagedPoint('manifest.json: not JSON');
  }
  const parsed = Manifest.safeParse(json);
  if (parsed.success) return parsed.data;
  if (z.object({ version: z.number().gt(1) }).safeParse(json).success) {
    throw new AppError('RESTORE-POINT-NEWER', {
      en: 'A newer version of Deck made this restore point.',
      zh: '该恢复点由更新版本的 Deck 创建。',
      remedy: { en: 'Upgrade Deck, then try again.', zh: '请先升级 Deck，然后重试。' },
    });
  }
  throw damagedPoint(`manifest.json: ${faultyPaths(parsed.error)}`);
}

/** One line of the file list. The path is relative to the restore point. */
export interface PointFile {
  sha256: string;
  bytes: number;
  path: string;
}

/** Throws RESTORE-POINT-DAMAGED, including for a path that leads out of the restore point. */
export function parseFileLine(line: string): PointFile {
  const [, sha256, bytes, path] = /^([0-9a-f]{64})\t(\d+)\t(settings\.bin|data\/[^\t]+)$/.exec(line) ?? [];
  if (!sha256 || !path || path.split('/').includes('..'))
    throw damagedPoint(`files.tsv: ${line.slice(0, 200)}`);
  return { sha256, bytes: Number(bytes), path };
}

/** Returns `/20170807/0_50` for `dfs://db/20170807/0_50/b39` or `/db/20170807/0_50/b39`. `levels` is the number of partition columns. */
export function partitionPath(database: string, chunkPath: string, levels: number): string {
  const below = chunkPath.replace(/^dfs:\//, '').slice(database.length - 'dfs:/'.length);
  const parts = below.split('/');
  // A dimension table has one chunk, in a directory named after the table. A partition value may contain a slash.
  return parts.slice(0, levels === 0 ? 2 : Math.max(levels + 1, parts.length - 1)).join('/');
}
