import { z } from 'zod';

/** What Deck stores after reading back a configuration change. */
export const RecordRevisionArgs = z.object({
  clusterId: z.string(),
  revisionId: z.string(),
  number: z.number().int().positive(),
  /** Nodes that run with older values until they are restarted. */
  restart: z.array(z.string()),
  /** Those of them that get their new values later in the run, without a restart. */
  online: z.array(z.string()).optional(),
});
export type RecordRevisionArgs = z.infer<typeof RecordRevisionArgs>;
