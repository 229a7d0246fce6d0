import { z } from 'zod';
import { InstalledAt } from '@/lib/cluster/records/node';

/** An upload and the path that it replaces. A script's text and hash stay out of plans. */
const UploadToInstall = z.object({
  path: z.string().startsWith('/'),
  kind: z.enum(['plugin', 'module', 'script']),
  name: z.string(),
  fileId: z.string(),
  fileName: z.string(),
  /** Unpacked. */
  bytes: z.number(),
  zip: z
    .object({ sha256: z.string().regex(/^[0-9a-f]{64}$/), sizeBytes: z.number(), root: z.string() })
    .optional(),
  /** In an upgrade, the new package's plugin of this name is used instead, if it has one. */
  unlessShipped: z.string().optional(),
});
export type UploadToInstall = z.infer<typeof UploadToInstall>;

export const FilesArgs = InstalledAt.extend({
  clusterId: z.string(),
  clusterName: z.string(),
  /** Names the folder that keeps the previous files. */
  changeId: z.string(),
  targets: z.array(UploadToInstall),
});
export type FilesArgs = z.infer<typeof FilesArgs>;
