import { z } from 'zod';

const clusterId = z.string().max(100);
const node = z.string().min(1).max(200);
const topic = z.string().min(1).max(2000);

export const StreamsQuery = z.object({
  clusterId,
  filter: z.string().max(200).default(''),
  offset: z.coerce.number().int().min(0).default(0),
});
export type StreamsQuery = z.infer<typeof StreamsQuery>;

/** Without a subscription, it asks for the cluster's totals. */
export const StreamHistoryQuery = z.object({
  clusterId,
  node: node.optional(),
  topic: topic.optional(),
  hours: z.coerce.number().int().min(1).max(2160).default(1),
});
export type StreamHistoryQuery = z.infer<typeof StreamHistoryQuery>;

export const DismissLostInput = z.object({
  clusterId,
  node,
  /** Without it, all lost subscriptions of the node. */
  topic: topic.optional(),
  /** The subscription comes and goes, so its absence is never reported again. */
  always: z.boolean(),
});
export type DismissLostInput = z.infer<typeof DismissLostInput>;

export const DismissMissingInput = z.object({ clusterId, node });
export type DismissMissingInput = z.infer<typeof DismissMissingInput>;

export const PathInput = z.object({ clusterId, node, topic });
export type PathInput = z.infer<typeof PathInput>;
