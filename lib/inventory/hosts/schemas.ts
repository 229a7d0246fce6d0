import { z } from 'zod';
import type { Finding } from '@/lib/core/findings/finding';
import { DisplayName } from '@/lib/core/names/display-name';
import type { Remedy, Text } from '@/lib/core/text';
import { CredentialInput } from './credential-schemas';
import type { HostFacts } from './probe/facts-schema';

/** The route to a host: its jump host, and whether node ports are reached at the nodes' address, at the host's SSH address or through SSH. */
export const HostRoute = z.object({
  viaId: z.string().min(1).nullable(),
  nodePorts: z.enum(['direct', 'ssh-address', 'ssh']),
  allowPlain: z
    .boolean()
    .optional()
    .describe(
      'Lets Deck send passwords and secret parameters to the nodes unencrypted if no safe way works. Only administrators can change it.',
    ),
});
export type HostRoute = z.infer<typeof HostRoute>;

export const AddHostsInput = z.object({
  addresses: z.string().min(1).max(50_000),
  port: z.coerce.number().int().min(1).max(65_535).default(22),
  credentialId: z.string().min(1),
  way: HostRoute.default({ viaId: null, nodePorts: 'direct' }),
});
export type AddHostsInput = z.input<typeof AddHostsInput>;

export const UpdateHostInput = z.object({
  id: z.string(),
  name: DisplayName.min(1),
  credentialId: z.string(),
  address: z
    .string()
    .trim()
    .min(1)
    .max(253)
    .optional()
    .describe(
      'The SSH address. Only administrators can change it. The nodes of a cluster keep their address.',
    ),
  port: z.number().int().min(1).max(65_535).optional().describe('The SSH port.'),
  verifiedKey: z
    .string()
    .trim()
    .min(1)
    .max(100)
    .optional()
    .describe('After HOST-NOT-SAME: the fingerprint that you have read on the host itself. Deck pins it.'),
  nodeAddress: z.string().max(253).optional(),
  way: HostRoute.optional(),
});
export type UpdateHostInput = z.infer<typeof UpdateHostInput>;

export const CorrectLoginInput = z.object({
  ids: z.array(z.string()).min(1).max(256),
  /** A new login, or the id of a stored credential. */
  login: z.union([CredentialInput, z.string().min(1)]).optional(),
  /** New SSH addresses by host id. A host at a new address or port needs its key compared again. */
  addresses: z.record(z.string(), z.string().trim().min(1).max(253)).optional(),
  port: z.number().int().min(1).max(65_535).optional(),
  /** For a single host. Empty means the SSH address. */
  nodeAddress: z.string().trim().max(253).optional(),
});
export type CorrectLoginInput = z.infer<typeof CorrectLoginInput>;

export interface HostRow extends HostRoute {
  id: string;
  name: string;
  /** For SSH. */
  address: string;
  /** The address of its nodes, if different from the SSH address. */
  nodeAddress?: string;
  port: number;
  /** Name of its jump host. */
  via?: string;
  credentialId: string;
  credential: string;
  username: string;
  workAs?: string;
  hostKey?: string;
  hostKeyType?: string;
  facts?: HostFacts;
  factsAt?: string;
  findings: Finding[];
  /** None of its nodes is reachable now, regardless of the last check's result. */
  silent?: true;
  /** It has rejected its stored login, possibly since the last check. */
  rejected?: true;
  lastError?: { code: string; text: Text; seen?: string; remedy?: Remedy };
  /** `nodeAddress` is set while a cluster's nodes still use a former address of the host. */
  clusters: { id: string; name: string; nodeAddress?: string }[];
}
