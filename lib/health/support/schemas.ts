import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { limits } from './types';

const Alias = z.string().min(1).max(200);
const Instant = z.number().int().min(0).max(Date.UTC(9999, 0));
const page = z.coerce.number().int().min(0).default(0);

export const BundleInput = OfCluster.extend({
  aliases: z.array(Alias).min(1).max(limits.nodes),
  /** The last minutes by Deck's clock, or two instants in ms since 1970. */
  range: z.union([z.object({ minutes: z.number().int().min(1) }), z.object({ from: Instant, to: Instant })]),
  jobLogs: z.boolean().optional(),
});
export type BundleInput = z.infer<typeof BundleInput>;

export const BundleKey = OfCluster.extend({ bundleId: z.string().max(64) });
export type BundleKey = z.infer<typeof BundleKey>;
export const FileQuery = BundleKey.extend({ path: z.string().max(1000), page });

export const TraceInput = OfCluster.extend({ alias: Alias, acceptPause: z.literal(true) });
export type TraceInput = z.infer<typeof TraceInput>;
export const TraceQuery = OfCluster.extend({ traceId: z.string().max(64), page });
