import { z } from 'zod';
import { InstalledAt, NodeArgs } from '@/lib/clusters/node';
import { ControllersArgs, HostInstallation } from '@/lib/installations/args';

/** The arguments of the actions that put other controllers in the place of all there are: plain JSON, no secrets. */

/** What a cluster holds is noted in one of its installations: that of its single controller, where this one is replaced. */
const Noted = ControllersArgs.extend({
  at: HostInstallation,
  /** Data nodes. */
  nodes: z.array(NodeArgs),
});

export const NoteContentsArgs = Noted.extend({
  /** The controller keeps its metadata, and with it its accounts. */
  contentsOnly: z.boolean().optional(),
});
export type NoteContentsArgs = z.infer<typeof NoteContentsArgs>;

export const CompareContentsArgs = Noted.extend({
  /** The run that has noted it; absent: this one. */
  of: z.string().optional(),
});
export type CompareContentsArgs = z.infer<typeof CompareContentsArgs>;

export const RestoreAccountsArgs = ControllersArgs.extend({ at: HostInstallation });
export type RestoreAccountsArgs = z.infer<typeof RestoreAccountsArgs>;

export const RebuildMetadataArgs = Noted;
export type RebuildMetadataArgs = z.infer<typeof RebuildMetadataArgs>;

export const MakeRoomArgs = z.object({ paths: z.array(z.string().startsWith('/')).min(1) });
export type MakeRoomArgs = z.infer<typeof MakeRoomArgs>;

export const RecallFilesArgs = InstalledAt.extend({
  names: z.array(z.string()).min(1),
  of: z.string().optional(),
});
export type RecallFilesArgs = z.infer<typeof RecallFilesArgs>;
