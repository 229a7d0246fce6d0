import 'server-only';
import { z } from 'zod';
import { versionOf } from '@/lib/core/changes/versions';
import {
  accountsOf,
  changeRight,
  createAccount,
  createGroup,
  deleteAccount,
  deleteGroup,
  disableAccount,
  holderOf,
  resetAccountPassword,
  setMembers,
} from '@/lib/workspace/accounts/accounts';
import { reviewDisable } from '@/lib/workspace/accounts/disable';
import { limitNames } from '@/lib/workspace/accounts/limit-table';
import { setLimits } from '@/lib/workspace/accounts/limits';
import { objectsOf } from '@/lib/workspace/accounts/objects';
import { rights } from '@/lib/workspace/accounts/rights';
import { savedLimits, savedMembers, savedRights } from '@/lib/workspace/accounts/saved';
import {
  AccountLock,
  AccountRef,
  DisableResult,
  DisableReview,
  GroupInput,
  LimitsChange,
  NewAccount,
  NewPassword,
  OBJECT_SCOPES,
  RightChange,
  Verified,
} from '@/lib/workspace/accounts/types';
import { unlockAccount } from '@/lib/workspace/accounts/unlock';
import { invalidField } from '../parse';
import { request } from '../request';
import { Done, Version } from '../schemas';

const Names = z.array(z.string());
const Rights = z.array(z.object({ right: z.string(), allowed: z.boolean(), objects: Names }));
const Limits = z
  .object(Object.fromEntries(limitNames.map((name) => [name, z.number().nullable().optional()])))
  .describe('A limit is null if none is set, and absent if the server does not report it.');
const Objects = z.object({
  names: Names,
  unread: z.object({ en: z.string(), zh: z.string() }).optional().describe('Why they could not be listed.'),
});
const Accounts = z.object({
  accounts: z.array(
    z.object({
      name: z.string(),
      isAdmin: z.boolean(),
      groups: Names,
      rights: Rights,
      rightsVersion: Version,
      limits: Limits,
      limitsVersion: Version,
      own: z.boolean().describe('True if Deck signs in with this account.'),
      disabled: z.boolean().describe('True if Deck disabled it, and has just confirmed that it still is.'),
      partlyDisabled: z
        .boolean()
        .describe('True if disabling or enabling it did not finish, or it has regained access since.'),
      unverified: z.boolean().describe('True if Deck disabled it, but cannot tell whether it still is.'),
      locked: z.boolean().optional().describe('Absent if the server cannot lock accounts, or did not say.'),
    }),
  ),
  groups: z.array(
    z.object({
      name: z.string(),
      members: Names,
      membersVersion: Version,
      rights: Rights,
      rightsVersion: Version,
    }),
  ),
  schemas: z
    .array(z.object({ catalog: z.string(), schema: z.string(), database: z.string() }))
    .optional()
    .describe('The databases in catalogs.'),
  locks: z
    .array(AccountLock)
    .optional()
    .describe('Absent if the server cannot lock accounts, or did not say.'),
  locksUnread: z.boolean().describe('True if the server failed to list its locks.'),
  offered: z.object({ rights: Names, limits: Names }).describe('What this version of the server has.'),
});

const accountsPath = '/clusters/{clusterId}/accounts';
const groupsPath = '/clusters/{clusterId}/account-groups';
const read = { method: 'GET', tag: 'DolphinDB accounts', role: 'operator' } as const;
const write = { method: 'POST', tag: read.tag, role: 'administrator' } as const;

/** Returns a function that reads a part of an account or group from the server. */
const current =
  <V>(part: (holder: NonNullable<Awaited<ReturnType<typeof holderOf>>>) => V) =>
  async (ref: AccountRef): Promise<V | null> => {
    const holder = await holderOf(ref);
    return holder ? part(holder) : null;
  };

export const accounts = {
  getAccounts: request({
    ...read,
    path: accountsPath,
    summary: 'Read a cluster’s DolphinDB accounts and groups',
    output: Accounts,
    run: ({ clusterId }) => accountsOf(clusterId),
    forApi: (all) => ({
      ...all,
      accounts: all.accounts.map((account) => ({
        ...account,
        rightsVersion: versionOf(savedRights(account)),
        limitsVersion: versionOf(savedLimits(account)),
      })),
      groups: all.groups.map((group) => ({
        ...group,
        membersVersion: versionOf(savedMembers(group)),
        rightsVersion: versionOf(savedRights(group)),
      })),
    }),
  }),
  createAccount: request({
    ...write,
    path: accountsPath,
    summary: 'Create a DolphinDB account',
    description:
      'After ACCOUNT-PARTLY-GRANTED the account exists: grant the missing permissions instead of repeating the request.',
    audit: 'account.create',
    input: NewAccount,
    output: Done.extend(Verified.shape),
    run: async (account, actor) => ({ done: true as const, ...(await createAccount(account, actor)) }),
  }),
  resetAccountPassword: request({
    ...write,
    path: `${accountsPath}/{name}/password`,
    summary: 'Set the password of a DolphinDB account, which also enables it',
    description: 'Lifts the lock that Deck set, but no other. Revoked access tokens stay revoked.',
    audit: 'account.password',
    input: NewPassword,
    run: resetAccountPassword,
  }),
  reviewDisableAccount: request({
    ...read,
    subjects: [],
    path: `${accountsPath}/{name}/disable`,
    summary: 'Read what disabling a DolphinDB account would do',
    role: 'administrator',
    input: AccountRef,
    output: DisableReview,
    run: (account) => reviewDisable(account),
  }),
  disableAccount: request({
    ...write,
    path: `${accountsPath}/{name}/disable`,
    summary: 'Disable a DolphinDB account',
    description:
      'Sets a random password, locks the account if the server can, and permanently revokes its access tokens. After ACCOUNT-PARTLY-DISABLED, repeat the request.',
    audit: 'account.disable',
    input: AccountRef,
    output: Done.extend(DisableResult.shape),
    run: async (account, actor) => ({ done: true as const, ...(await disableAccount(account, actor)) }),
  }),
  deleteAccount: request({
    ...write,
    path: `${accountsPath}/{name}/delete`,
    summary: 'Delete a DolphinDB account',
    audit: 'account.delete',
    input: AccountRef,
    run: deleteAccount,
  }),
  getAccountObjects: request({
    ...read,
    path: '/clusters/{clusterId}/account-objects',
    summary: 'List the objects that permissions can name',
    output: z.object(Object.fromEntries(OBJECT_SCOPES.map((scope) => [scope, Objects]))),
    run: ({ clusterId }) => objectsOf(clusterId),
  }),
  changeAccountRight: request({
    ...write,
    path: `${accountsPath}/{name}/rights`,
    summary: 'Grant, deny or revoke a permission of an account or group',
    description:
      '`object` is an existing table, database, catalog, `catalog.schema`, function view or compute group, a prefix of database paths, or `*`. It is empty for a cluster-wide permission. A schema’s permissions are listed as those of its database.',
    audit: 'account.right',
    input: RightChange,
    output: Done.extend(Verified.shape),
    replaces: current(savedRights),
    async run(change, actor) {
      // In a script, an empty value is more likely an unset variable.
      if (change.object === '' && rights[change.right].scope !== 'cluster')
        invalidField(['object'], {
          en: 'Give a path such as dfs://trades, or * for all.',
          zh: '请指定路径（例如 dfs://trades），或用 * 表示全部。',
        });
      return { done: true as const, ...(await changeRight(change, actor)) };
    },
  }),
  setAccountLimits: request({
    ...write,
    path: `${accountsPath}/{name}/limits`,
    summary: 'Set or clear the memory, priority and parallelism limits of a DolphinDB account',
    audit: 'account.limits',
    input: LimitsChange,
    output: Done.extend(Verified.shape),
    replaces: current(savedLimits),
    async run(change, actor) {
      // A misspelt field must not pass for a change.
      if (limitNames.every((limit) => change[limit] === undefined))
        invalidField(['queryResultGb'], {
          en: `Give at least one of ${limitNames.join(', ')}.`,
          zh: `请至少指定以下一项：${limitNames.join('、')}。`,
        });
      return { done: true as const, ...(await setLimits(change, actor)) };
    },
  }),
  unlockAccount: request({
    ...write,
    path: `${accountsPath}/{name}/unlock`,
    summary: 'Unlock a DolphinDB account',
    description: 'Refused for a disabled account. Set its password to enable it.',
    audit: 'account.unlock',
    input: AccountRef,
    run: unlockAccount,
  }),
  createAccountGroup: request({
    ...write,
    path: groupsPath,
    summary: 'Create a DolphinDB group',
    audit: 'group.create',
    input: GroupInput,
    run: createGroup,
  }),
  setAccountGroupMembers: request({
    ...write,
    path: `${groupsPath}/{name}`,
    summary: 'Replace the members of a DolphinDB group',
    audit: 'group.members',
    input: GroupInput,
    replaces: current(savedMembers),
    run: setMembers,
  }),
  deleteAccountGroup: request({
    ...write,
    path: `${groupsPath}/{name}/delete`,
    summary: 'Delete a DolphinDB group',
    audit: 'group.delete',
    input: AccountRef,
    run: deleteGroup,
  }),
};
