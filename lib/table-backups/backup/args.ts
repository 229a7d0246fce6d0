import { z } from 'zod';
import { NodeArgs } from '@/lib/cluster/records/node';
import { pointDir } from '@/lib/table-backups/restore-points/layout';
import { PointId } from '@/lib/table-backups/restore-points/manifest';

/** The restore point that a run creates. */
export const NewRestorePoint = z.object({
  /** The policy's directory on the host of `node`. */
  root: z.string().startsWith('/'),
  pointId: PointId,
  node: NodeArgs,
});
export type NewRestorePoint = z.infer<typeof NewRestorePoint>;

export const PrepareArgs = NewRestorePoint.extend({ databases: z.array(z.string()) });
export type PrepareArgs = z.infer<typeof PrepareArgs>;

export const DatabaseArgs = NewRestorePoint.extend({
  database: z.string().startsWith('dfs://'),
  /** Absent: all tables. */
  tables: z.array(z.string()).optional(),
  /** How many databases the run backs up. Without it, a database that fails stops the run. */
  databaseCount: z.number().int().optional(),
  /** The restore point to link unchanged files from. Absent: the newest one that Deck has recorded. */
  base: z.string().optional(),
  /** A rehearsal compares the restored values itself, so it asks nobody about an unverified backup. */
  isScratch: z.boolean().optional(),
});
export type DatabaseArgs = z.infer<typeof DatabaseArgs>;

export const SettingsArgs = NewRestorePoint.extend({ controllers: z.array(NodeArgs) });
export type SettingsArgs = z.infer<typeof SettingsArgs>;

export const CompletePointArgs = NewRestorePoint.extend({
  databases: z.array(z.string()),
  policy: z.object({ id: z.string(), name: z.string() }),
});
export type CompletePointArgs = z.infer<typeof CompletePointArgs>;

/** Where a restore point is assembled. It gets its final name when it is complete. */
export const stagingDir = ({ root, pointId }: NewRestorePoint): string => `${pointDir(root, pointId)}.part`;
