import { z } from 'zod';
import { DisplayName } from '@/lib/core/names/display-name';

const Text = z.string().trim();

/** The values are checked when they are saved, so that each mistake gets its own explanation. */
const S3Location = z.object({
  kind: z.literal('s3'),
  endpoint: Text.max(300),
  region: Text.max(60),
  bucket: Text.max(63),
  prefix: Text.max(200),
  /** Puts the bucket in the path instead of the host name. */
  pathStyle: z.boolean(),
  accessKey: Text.max(200),
});
export type S3Location = z.infer<typeof S3Location>;

const HostLocation = z.object({ kind: z.literal('host'), hostId: Text.max(64), directory: Text.max(300) });

export const Location = z.discriminatedUnion('kind', [S3Location, HostLocation]);
export type Location = z.infer<typeof Location>;

export const TargetInput = z.object({
  /** Omit it for a new target. */
  id: z.string().max(64).optional(),
  name: DisplayName.min(1),
  location: Location,
  /** Omit it, or leave it empty, to keep the saved key. */
  secretKey: Text.max(300).optional(),
  /** An age identity, or null for no encryption. Omit it to keep the saved setting. */
  encryptionKey: Text.max(500).nullish(),
  /** In MB/s, or null for no limit. Omit it to keep the saved setting. */
  rateLimit: z.number().min(0.1).max(100_000).nullish(),
  /** The clusters that may use it, or null for all. Omit it to keep the saved setting. */
  clusterIds: z.array(z.string().max(64)).max(1000).nullish(),
});
export type TargetInput = z.infer<typeof TargetInput>;

/** A target without its secret. */
export interface TargetRow {
  id: string;
  name: string;
  location: Location;
  /** The location in one line. */
  address: string;
  copies: number;
  isEncrypted: boolean;
  /** Changes when a secret is replaced. */
  secretMark: string;
  rateLimit: number | null;
  /** Null means all clusters. */
  clusterIds: string[] | null;
  /** Those of them that still exist. */
  clusterNames: string[] | null;
}
