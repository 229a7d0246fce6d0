import { z } from 'zod';

const Pem = z.string().trim().max(64_000);

export const ReceiverInput = z.object({
  enabled: z.boolean(),
  host: z.union([z.ipv6(), z.hostname()]),
  port: z.number().int().min(1).max(65_535),
  tls: z.boolean(),
  /** Omit it for octet counting. */
  framing: z.enum(['octet-counting', 'line']).optional(),
  /** Empty means the system's certificate authorities. */
  ca: Pem,
  clientCert: Pem,
  /** Omit it to keep the saved key. */
  clientKey: Pem.optional(),
  /** Starts over from the first audit entry. */
  sendHistory: z.boolean(),
});
export type ReceiverInput = z.infer<typeof ReceiverInput>;

/** The settings without the key, and the state of forwarding. Times are ISO 8601 in UTC. */
export interface ForwardingView extends Omit<ReceiverInput, 'clientKey' | 'sendHistory'> {
  /** What a save replaces. */
  saved: object;
  /** Entries that the server has not read yet. */
  backlog: number;
  oldestAt: string | null;
  lastSentAt: string | null;
  lastError: string | null;
}
