import { z } from 'zod';
import { NodeArgs } from '@/lib/cluster/records/node';

export const RehearseArgs = z.object({
  node: NodeArgs,
  /** On that node's host. The rehearsal works in a subdirectory. */
  directory: z.string().startsWith('/'),
  /** The server's version at the review. */
  version: z.string(),
  /** What the rest of the run restores. */
  restores: z.array(
    z.object({
      engine: z.string(),
      into: z.enum(['new-database', 'new-table', 'table', 'partitions']),
      oddValues: z.boolean(),
    }),
  ),
  /** A user asked for it, so it always runs, and every failure fails the run. */
  requested: z.boolean().optional(),
});
export type RehearseArgs = z.infer<typeof RehearseArgs>;
