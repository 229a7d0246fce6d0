import { z } from 'zod';
import { Sha256 } from '@/lib/core/input/patterns';
import { MAX_STORED_INTEGER } from '@/lib/core/input/stored-integer';

const Id = z.string().min(1).max(100);
const Key = z.string().min(1).max(300);
/** Larger config files are rejected. No real cluster has one. */
const Body = z.string().max(2_000_000);
const Hash = Sha256;

/** Requested config files. An empty list means the current configuration. */
export const ChangeInput = z.object({
  clusterId: Id,
  documents: z
    .array(z.object({ key: Key, text: Body, baseHash: Hash }))
    .max(2000)
    .default([]),
  note: z.string().max(2000).default(''),
  restart: z.enum(['later', 'rolling']).default('later'),
  online: z.literal([true, false, 'auto']).optional(),
  revertOf: z.number().int().positive().max(MAX_STORED_INTEGER).optional(),
  copies: z.array(Key).max(10).optional(),
});

export const RevisionInput = z.object({ clusterId: Id, number: z.coerce.number<number>().int().positive() });

export const DriftInput = z.object({ clusterId: Id, keys: z.array(Key).max(2000).optional() });

export const AdoptInput = DriftInput.extend({
  note: z.string().max(2000).default(''),
  shown: z.array(z.object({ key: Key, hash: Hash })).max(2000),
});

export const IgnoreInput = z.object({
  clusterId: Id,
  items: z
    .array(z.object({ key: Key, name: z.string().max(1000) }))
    .min(1)
    .max(5000),
  /** False stops ignoring the entries. */
  ignored: z.boolean(),
});
