import { z } from 'zod';
import { locatedKinds } from '@/lib/cluster/backup-files/kinds';
import { Moment } from '@/lib/core/input/dates';
import { expecting } from '@/lib/core/input/rule';

const DIRECTORY = /^(\/\.?[A-Za-z0-9_][A-Za-z0-9._+-]*){2,}\/?$/;
const Directory = z
  .string()
  .max(200)
  .regex(
    DIRECTORY,
    expecting(
      { en: 'an absolute path at least two levels deep, without spaces', zh: '至少两级且不含空格的绝对路径' },
      '/data/backups',
    ),
  );

/** The directory that holds one part of a node's metadata, on the node's host. */
export const MetadataDir = z.object({
  alias: z.string().min(1).max(100),
  part: z.enum(locatedKinds),
  dir: z
    .string()
    .max(300)
    .regex(
      /^(\/(?!\.\.?(\/|$))[^/\\\p{Cc}]+)+\/?$/u,
      expecting(
        { en: 'an absolute path without . or .. in it', zh: '不含 . 或 .. 的绝对路径' },
        '/data/dolphindb/dfsMeta',
      ),
    ),
});
export type MetadataDir = z.infer<typeof MetadataDir>;

/** When and where a cluster's backups are taken. */
export const BackupSettings = z.object({
  /** Whether metadata is backed up on a schedule. */
  enabled: z.boolean().default(false),
  everyHours: z.number().int().min(1).max(720).default(24),
  /**
   * ISO time of the first backup; the others follow at the interval. If empty, the first runs immediately and each
   * later one an interval after the last.
   */
  startAt: Moment.overwrite((at) => new Date(at).toJSON() ?? at)
    .or(z.literal(''))
    .default(''),
  /** How many scheduled backups to keep. Retention does not apply to other kinds. */
  keep: z.number().int().min(1).max(200).default(7),
  /** Directory on the hosts; empty = `.deck/backups` in the installation. */
  baseDir: Directory.or(z.literal('')).default(''),
  /** An inventory host, and a directory on it, that receives a copy of manual and scheduled backups. */
  copyTo: z.object({ hostId: z.string().max(100), dir: Directory }).optional(),
  /** Directories that an administrator has named, because Deck cannot find them. */
  metadataDirs: z.array(MetadataDir).max(1000).optional(),
});
export type BackupSettings = z.infer<typeof BackupSettings>;

export const TakeRequest = z.object({
  clusterId: z.string().max(64),
  /** `stop`: stop the cluster, back up, start it; `stopped`: it is stopped and stays so; `running`: while it runs. */
  mode: z.enum(['stop', 'stopped', 'running']),
  programs: z.boolean().default(false),
  note: z.string().trim().max(200).default(''),
});
export type TakeRequest = z.infer<typeof TakeRequest>;
