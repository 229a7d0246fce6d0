import { z } from 'zod';
import { NO_ROLE } from '@/lib/core/access/access';
import { roles } from '@/lib/core/access/roles';
import { Password, UserName } from './password';

/** The role on Deck and all clusters. */
const DeckRole = z.enum([NO_ROLE, ...roles]);
/** Roles by cluster id. They replace those that the user has. */
const ClusterRoles = z.record(z.string().max(100), z.enum(roles));

export const CreateUserInput = z.object({
  username: UserName,
  role: DeckRole,
  clusters: ClusterRoles.optional(),
  password: Password,
});
export type CreateUserInput = z.infer<typeof CreateUserInput>;

export const UpdateUserInput = z.object({
  id: z.string(),
  role: DeckRole.optional(),
  clusters: ClusterRoles.optional(),
  disabled: z.boolean().optional(),
  password: Password.optional(),
});
export type UpdateUserInput = z.infer<typeof UpdateUserInput>;
