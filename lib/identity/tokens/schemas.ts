import { z } from 'zod';
import { type RoleName, roles } from '@/lib/core/access/roles';
import { DisplayName } from '@/lib/core/names/display-name';

export const CreateTokenInput = z.object({
  name: DisplayName.min(1),
  role: z.enum(roles),
  /** Null: every cluster that the owner can access, now or later. */
  clusterIds: z.array(z.string().max(100)).max(1000).nullable(),
  days: z.number().int().min(1).max(365),
  runsScripts: z.boolean().optional(),
});
export type CreateTokenInput = z.infer<typeof CreateTokenInput>;

export type TokenState = 'active' | 'expired' | 'revoked' | 'owner-disabled' | 'paused' | 'held';

/** A token as the settings page lists it. Times are ISO 8601. */
export interface TokenRow {
  id: string;
  name: string;
  owner: string;
  role: RoleName;
  runsScripts: boolean;
  /** Names of the clusters that it is limited to. */
  clusters: string[] | null;
  state: TokenState;
  expiresAt: string;
  lastUsedAt?: string;
}
