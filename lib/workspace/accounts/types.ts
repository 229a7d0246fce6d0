import { z } from 'zod';
import type { CatalogSchema, ServerAccount, ServerGroup } from '@/lib/protocols/dolphindb/accounts';
import { type RightName, rights } from './rights';

export type { AccountRight } from '@/lib/protocols/dolphindb/accounts';

export interface ClusterAccount extends ServerAccount {
  /** Whether Deck signs in with this account. */
  own: boolean;
  /** Disabled through Deck. Deck does not notice if the password was later reset elsewhere. */
  disabled: boolean;
}

export interface ClusterAccounts {
  accounts: ClusterAccount[];
  groups: ServerGroup[];
  /** The databases in catalogs. Absent if there are no catalog permissions, or the leader did not list them. */
  schemas?: CatalogSchema[] | undefined;
}

const clusterId = z.string().max(100);
/** DolphinDB's rule for account names. */
const name = z.string().regex(/^[A-Za-z][\w-]{0,29}$/);
const password = z
  .string()
  .min(8)
  .max(20)
  .regex(/^[\x21-\x7e]+$/);

export const NewAccount = z.object({
  clusterId,
  name,
  password,
  isAdmin: z.boolean(),
  groups: z.array(z.string().max(100)).max(100),
});
export type NewAccount = z.infer<typeof NewAccount>;

/** A group with all of its members. */
export const GroupInput = z.object({ clusterId, name, members: z.array(name).max(1000) });
export type GroupInput = z.infer<typeof GroupInput>;

export const NewPassword = z.object({ clusterId, name, password });
export type NewPassword = z.infer<typeof NewPassword>;

export const AccountRef = z.object({ clusterId, name });
export type AccountRef = z.infer<typeof AccountRef>;

export const RightChange = z.object({
  clusterId,
  /** The name of an account or a group. */
  name,
  how: z.enum(['grant', 'deny', 'revoke']),
  right: z.enum(Object.keys(rights) as RightName[]),
  /** Path of a table or database, a prefix of database paths, or `*`. Empty for cluster-wide permissions. */
  object: z
    .string()
    .max(500)
    .regex(/^[^"'\\,\p{Cc}]*$/u),
});
export type RightChange = z.infer<typeof RightChange>;
