import { z } from 'zod';
import { NodeArgs } from '@/lib/cluster/records/node';
import { DRILL_DATABASE, REPLACED_TABLE, STAGING_TABLE } from '@/lib/core/names/restore-names';

const Staging = z.string().regex(STAGING_TABLE);
const Replaced = z.string().regex(REPLACED_TABLE);

export const WorkspaceArgs = z.object({
  /** The data node that runs the calls. */
  node: NodeArgs,
  /** On that node's host. Deck deletes it, hence the fixed name. */
  workspace: z.string().regex(/^\/(?:[^\n]*\/)?deck-(?:restore|drill)-[0-9a-f]{8}$/),
  point: z.object({
    id: z.string(),
    hostId: z.string(),
    address: z.string(),
    path: z.string(),
    manifestSha256: z.string(),
  }),
});
export type WorkspaceArgs = z.infer<typeof WorkspaceArgs>;

/** A part of a restore point. Steps look up its partitions in the manifest, which is too large for a plan. */
const Part = z.object({
  database: z.string().optional(),
  table: z.string().optional(),
  partitions: z.array(z.string()).optional(),
});
export type Part = z.infer<typeof Part>;

export const CopyArgs = WorkspaceArgs.extend({ part: Part, sizeBytes: z.number() });
export type CopyArgs = z.infer<typeof CopyArgs>;

const Loading = WorkspaceArgs.extend({
  database: z.string(),
});

export const LoadArgs = Loading.extend({
  target: z.string(),
  tables: z.array(z.object({ name: z.string(), staging: Staging })),
});
export type LoadArgs = z.infer<typeof LoadArgs>;

export const SwapArgs = z.object({
  node: NodeArgs,
  target: z.string(),
  /** `replaced` is absent where the review found no table to replace. */
  tables: z.array(z.object({ name: z.string(), staging: Staging, replaced: Replaced.optional() })),
});
export type SwapArgs = z.infer<typeof SwapArgs>;

export const PartitionArgs = Loading.extend({
  table: z.string(),
  partitions: z.array(z.string()),
  target: z.object({ database: z.string(), name: z.string() }),
  staging: Staging,
  replaced: Replaced,
  /** The version of each partition that the user chose to discard. Any other state is saved first. */
  reviewedState: z.record(z.string(), z.string()).optional(),
});
export type PartitionArgs = z.infer<typeof PartitionArgs>;

export const DropArgs = z.object({
  node: NodeArgs,
  tables: z.array(
    z.object({
      database: z.string(),
      name: z.union([Staging, Replaced]),
      /** The table's version at the review. A kept table in any other state is not dropped. */
      reviewedState: z.string().optional(),
    }),
  ),
  /** Fail instead of skipping a table that has changed. */
  strict: z.boolean().optional(),
});
export type DropArgs = z.infer<typeof DropArgs>;

const TableRight = z.object({
  account: z.string(),
  right: z.string(),
  allowed: z.boolean(),
  /** Such as `dfs://db/table`. */
  object: z.string(),
});
export type TableRight = z.infer<typeof TableRight>;

export const RightsArgs = z.object({
  controllers: z.array(NodeArgs),
  rights: z.array(TableRight),
  /** Where the permissions of new tables and databases come from. */
  source: z
    .object({
      clusterId: z.string(),
      /** Each one's name in the backup, by its new name. */
      names: z.record(z.string(), z.string()),
      /** Absent if the review has left out what was withdrawn until the run began. */
      takenAt: z.string().optional(),
    })
    .optional(),
  /** The denials on these tables also apply to the run's kept tables, whose names sort from `replaced` on. */
  kept: z
    .object({
      node: NodeArgs,
      tables: z.array(z.object({ database: z.string(), name: z.string(), replaced: Replaced })),
    })
    .optional(),
});
export type RightsArgs = z.infer<typeof RightsArgs>;

export const SettingsArgs = WorkspaceArgs.extend({
  format: z.string().optional(),
  controllers: z.array(NodeArgs),
});
export type SettingsArgs = z.infer<typeof SettingsArgs>;

export const DrillArgs = Loading.extend({
  drillId: z.string(),
  scratch: z.string().regex(DRILL_DATABASE),
  sizeBytes: z.number(),
});
export type DrillArgs = z.infer<typeof DrillArgs>;
