import { z } from 'zod';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import { NodeArgs } from '@/lib/cluster/records/node';

/** Arguments of the configuration actions, as plain JSON. Texts are file contents and as sensitive as the files. */

const Hash = z.string().regex(/^[0-9a-f]{64}$/);

/**
 * One of the two config files that the Raft group owns. `base` is its content before the change, which is restored
 * if the new content is rejected.
 */
export const GroupDocumentArgs = z.object({
  key: z.enum(['cluster.cfg', 'cluster.nodes']),
  base: z.string(),
  text: z.string(),
});
export type GroupDocumentArgs = z.infer<typeof GroupDocumentArgs>;

/** A file of one installation, with the hash of its content before the change. */
export const FileArgs = z.object({
  key: z.string(),
  hostId: z.string(),
  host: z.string(),
  path: z.string().startsWith('/'),
  baseHash: Hash,
  textHash: Hash,
});
export type FileArgs = z.infer<typeof FileArgs>;

export const SaveGroupArgs = ControllersArgs.extend({ documents: z.array(GroupDocumentArgs).min(1) });
export type SaveGroupArgs = z.infer<typeof SaveGroupArgs>;

export const ReplaceFileArgs = z.object({
  clusterId: z.string(),
  key: z.string(),
  path: z.string().startsWith('/'),
  /** Name of the directory below `.deck-backup` that receives the previous file. */
  backup: z.string().regex(/^[0-9A-Za-z-]{1,80}$/),
  baseHash: Hash,
  text: z.string(),
});
export type ReplaceFileArgs = z.infer<typeof ReplaceFileArgs>;

/** Everything that a change touches, for the checks before and after it. */
export const TouchedArgs = ControllersArgs.extend({
  group: z.array(GroupDocumentArgs),
  files: z.array(FileArgs),
});
export type TouchedArgs = z.infer<typeof TouchedArgs>;

export const SetOnlineArgs = z.object({
  clusterId: z.string(),
  node: NodeArgs,
  settings: z.array(z.object({ name: z.string(), value: z.string() })).min(1),
  /** True if the change is also stored, so a stopped node reads the values when it starts. */
  stored: z.boolean(),
});
export type SetOnlineArgs = z.infer<typeof SetOnlineArgs>;
