import { z } from 'zod';
import { expecting } from '@/lib/core/input/rule';
import type { Text } from '@/lib/core/text';
import type { CatalogSchema, ServerAccount, ServerGroup } from '@/lib/protocols/dolphindb/accounts';
import { LIMITS, type LimitName } from './limit-table';
import { PRESETS } from './presets';
import { type RightName, rights } from './rights';

export type { AccountRight } from '@/lib/protocols/dolphindb/accounts';

export interface AccountState {
  /** Disabled through Deck, and just seen to have no valid token, and a lock or Deck's random password. */
  disabled: boolean;
  /** Disabling or enabling it did not finish, or it has a valid token or has lost Deck's lock since. */
  partlyDisabled: boolean;
  /** It was disabled through Deck, but Deck cannot tell whether it still is. */
  unverified: boolean;
  /** Locked by an administrator or by Deck. Absent if the server cannot lock accounts, or did not say. */
  locked?: boolean | undefined;
}

export interface ClusterAccount extends ServerAccount, AccountState {
  /** Whether Deck signs in with this account. */
  own: boolean;
}

export interface ClusterAccounts {
  accounts: ClusterAccount[];
  groups: ServerGroup[];
  /** The databases in catalogs. Absent if the server has no catalogs, or the leader did not list them. */
  schemas?: CatalogSchema[] | undefined;
  /** Absent if the server cannot lock accounts, or did not say. */
  locks?: AccountLock[];
  /** The server can lock accounts, or may be able to, but did not list its locks. */
  locksUnread: boolean;
  /** What this version of the server has. */
  offered: { rights: RightName[]; limits: LimitName[] };
}

export const AccountLock = z.object({
  name: z.string(),
  address: z
    .string()
    .optional()
    .describe('Where the failed logins came from. Absent if it was locked by hand.'),
  lockedAt: z.string().optional().describe('On the server’s clock.'),
  endsAt: z.string().optional().describe('On the server’s clock. Absent if it was locked by hand.'),
  ofDisabled: z
    .boolean()
    .describe('True if the account was disabled through Deck. It cannot be unlocked then.'),
});
export type AccountLock = z.infer<typeof AccountLock>;

/** The users that every server has, and why they have no permissions or limits to change. */
export const BUILT_IN = new Map<string, Text>([
  [
    'admin',
    {
      en: 'admin is DolphinDB’s super administrator. It always has every permission, and Deck does not limit it.',
      zh: 'admin 是 DolphinDB 的超级管理员，始终拥有全部权限，Deck 不会对其设置限制。',
    },
  ],
  [
    'guest',
    {
      en: 'guest stands for every client that has not signed in. It is not an account, so it cannot have permissions or limits.',
      zh: 'guest 代表所有未登录的客户端，并非账户，无法设置权限或资源限制。',
    },
  ],
]);

/** The kinds of object that can be listed. */
export const objectWords = {
  table: { en: 'Table', zh: '数据表' },
  database: { en: 'Database', zh: '数据库' },
  catalog: { en: 'Catalog', zh: 'Catalog' },
  schema: { en: 'Schema', zh: 'Schema' },
  view: { en: 'Function view', zh: '函数视图' },
  computeGroup: { en: 'Compute group', zh: '计算组' },
} satisfies Record<string, Text>;
export type ObjectScope = keyof typeof objectWords;
export const OBJECT_SCOPES = Object.keys(objectWords) as ObjectScope[];

export interface ObjectList {
  names: string[];
  /** Why they could not be listed. */
  unread?: Text;
}

export const Verified = z.object({
  verified: z
    .boolean()
    .describe('False if the server accepted the change, but does not report such settings.'),
});
export type Verified = z.infer<typeof Verified>;

/** Access that disabling an account does not end, or is not known to end. */
export const RemainingAccess = z.enum([
  'sessions',
  'tickets',
  'scheduledJobs',
  'singleSignOn',
  'thirdPartyAuthenticator',
]);
export type RemainingAccess = z.infer<typeof RemainingAccess>;

const remaining = z.array(RemainingAccess).describe('The access that a disabled account may keep.');

export const DisableReview = z.object({
  tokens: z
    .array(
      z.object({ id: z.string(), description: z.string(), createdAt: z.string(), expiresAt: z.string() }),
    )
    .describe('The valid access tokens. Times are on the server’s clock, and expiresAt is empty for never.'),
  canLock: z.boolean().describe('True if the server can lock accounts.'),
  remaining,
});
export type DisableReview = z.infer<typeof DisableReview>;

export const DisableResult = z.object({
  revokedTokens: z.array(z.string()).describe('The ids of the access tokens that this request revoked.'),
  locked: z.boolean().describe('False if the server cannot lock accounts.'),
  remaining,
});
export type DisableResult = z.infer<typeof DisableResult>;

const clusterId = z.string().max(100);
/** DolphinDB's rule for account names. */
const name = z.string().regex(
  /^[A-Za-z][\w-]{0,29}$/,
  expecting(
    {
      en: 'up to 30 letters, digits, dashes or underscores that start with a letter',
      zh: '以字母开头的名称，最多 30 个字母、数字、短横线或下划线',
    },
    'analyst1',
  ),
);
const password = z
  .string()
  .min(8)
  .max(20)
  .regex(
    /^[\x21-\x7e]+$/,
    expecting({
      en: '8 to 20 ASCII letters, digits or symbols without spaces',
      zh: '8 到 20 个英文字母、数字或符号，不含空格',
    }),
  );

export const NewAccount = z.object({
  clusterId,
  name,
  password,
  isAdmin: z.boolean(),
  groups: z.array(z.string().max(100)).max(100),
  access: z
    .enum(PRESETS)
    .optional()
    .describe(
      'read-only reads present and future tables, and writer also changes their rows. Omit it for no permissions.',
    ),
  databases: z
    .array(z.string().max(500))
    .min(1)
    .max(100)
    .optional()
    .describe('Limits `access` to these databases, such as dfs://trades. Omit it for all.'),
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
  /** The name of an object, a prefix of database paths, or `*`. Empty for cluster-wide permissions. */
  object: z
    .string()
    .max(500)
    .regex(
      /^[^"'\\,\p{Cc}]*$/u,
      expecting(
        { en: 'one name or path without quotes or commas', zh: '一个不含引号和逗号的名称或路径' },
        'dfs://trades/quotes',
      ),
    ),
});
export type RightChange = z.infer<typeof RightChange>;

function limit(name: LimitName) {
  const { min, max, step, label } = LIMITS[name];
  const number = z.number().min(min).max(max);
  return (step === 1 ? number.int() : number.multipleOf(step))
    .nullable()
    .optional()
    .describe(`${label.en}. Null restores the default, and an omitted limit stays as it is.`);
}

export const LimitsChange = z.object({
  clusterId,
  name,
  queryResultGb: limit('queryResultGb'),
  taskGroupGb: limit('taskGroupGb'),
  priority: limit('priority'),
  parallelism: limit('parallelism'),
});
export type LimitsChange = z.infer<typeof LimitsChange>;
