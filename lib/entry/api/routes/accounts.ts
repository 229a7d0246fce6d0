import 'server-only';
import { z } from 'zod';
import { ownAccountsOf } from '@/lib/cluster/records/query-access';

import {
  accountsOf,
  changeRight,
  createAccount,
  createGroup,
  deleteAccount,
  deleteGroup,
  disableAccount,
  resetAccountPassword,
  setMembers,
} from '@/lib/workspace/accounts/accounts';
import { reviewDisable } from '@/lib/workspace/accounts/disable';
import { limitNames } from '@/lib/workspace/accounts/limit-table';
import { setLimits } from '@/lib/workspace/accounts/limits';
import { objectsOf } from '@/lib/workspace/accounts/objects';
import { rights } from '@/lib/workspace/accounts/rights';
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
import { OwnAccountsInput, setOwnAccounts } from '@/lib/workspace/query/own-account';
import { existingCluster } from '../existing-cluster';
import { forward } from '../forward';
import { invalidField } from '../parse';
import { type ApiRoute, route } from '../route';
import { Done } from '../schemas';

const Names = z.array(z.string());
const Rights = z.array(z.object({ right: z.string(), allowed: z.boolean(), objects: Names }));
const Limits = z
  .object(Object.fromEntries(limitNames.map((name) => [name, z.number().nullable().optional()])))
  .describe('A limit is null if none is set, and absent if the server does not report it.');
const Objects = z.object({
  names: Names,
  unread: z.object({ en: z.string(), zh: z.string() }).optional().describe('Why they could not be listed.'),
});

const accounts = '/clusters/{clusterId}/accounts';
const groups = '/clusters/{clusterId}/account-groups';
const querySettings = '/clusters/{clusterId}/query-accounts';
const read = { method: 'GET', tag: 'DolphinDB accounts', role: 'operator' } as const;
const write = { tag: read.tag, role: 'administrator' } as const;

export const accountRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'getAccounts',
    path: accounts,
    summary: 'Read a cluster’s DolphinDB accounts and groups',
    response: z.object({
      accounts: z.array(
        z.object({
          name: z.string(),
          isAdmin: z.boolean(),
          groups: Names,
          rights: Rights,
          limits: Limits,
          own: z.boolean().describe('True if Deck signs in with this account.'),
          disabled: z
            .boolean()
            .describe('True if Deck disabled it, and has just confirmed that it still is.'),
          partlyDisabled: z
            .boolean()
            .describe('True if disabling or enabling it did not finish, or it has regained access since.'),
          unverified: z.boolean().describe('True if Deck disabled it, but cannot tell whether it still is.'),
          locked: z
            .boolean()
            .optional()
            .describe('Absent if the server cannot lock accounts, or did not say.'),
        }),
      ),
      groups: z.array(z.object({ name: z.string(), members: Names, rights: Rights })),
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
    }),
    handle: ({ params }) => accountsOf(params.clusterId),
  }),
  forward({
    ...write,
    id: 'createAccount',
    path: accounts,
    summary: 'Create a DolphinDB account',
    actions: ['createAccountAction'],
    input: NewAccount,
    run: createAccount,
  }),
  forward({
    ...write,
    id: 'resetAccountPassword',
    path: `${accounts}/{name}/password`,
    summary: 'Set the password of a DolphinDB account, which also enables it',
    description: 'Lifts the lock that Deck set, but no other. Revoked access tokens stay revoked.',
    actions: ['resetAccountPasswordAction'],
    input: NewPassword,
    run: resetAccountPassword,
  }),
  route({
    ...write,
    method: 'GET',
    id: 'reviewDisableAccount',
    path: `${accounts}/{name}/disable`,
    summary: 'Read what disabling a DolphinDB account would do',
    response: DisableReview,
    async handle({ params }) {
      await existingCluster(params);
      return reviewDisable(AccountRef.parse(params));
    },
  }),
  route({
    ...write,
    method: 'POST',
    id: 'disableAccount',
    path: `${accounts}/{name}/disable`,
    summary: 'Disable a DolphinDB account',
    description:
      'Sets a random password, locks the account if the server can, and permanently revokes its access tokens. After ACCOUNT-PARTLY-DISABLED, repeat the request.',
    actions: ['disableAccountAction'],
    response: Done.extend(DisableResult.shape),
    async handle({ params, actor }) {
      await existingCluster(params);
      return { done: true as const, ...(await disableAccount(AccountRef.parse(params), actor)) };
    },
  }),
  forward({
    ...write,
    id: 'deleteAccount',
    path: `${accounts}/{name}/delete`,
    summary: 'Delete a DolphinDB account',
    actions: ['deleteAccountAction'],
    input: AccountRef,
    run: deleteAccount,
  }),
  route({
    ...read,
    id: 'getAccountObjects',
    path: '/clusters/{clusterId}/account-objects',
    summary: 'List the objects that permissions can name',
    response: z.object(Object.fromEntries(OBJECT_SCOPES.map((scope) => [scope, Objects]))),
    handle: ({ params }) => objectsOf(params.clusterId),
  }),
  route({
    ...write,
    method: 'POST',
    id: 'changeAccountRight',
    path: `${accounts}/{name}/rights`,
    summary: 'Grant, deny or revoke a permission of an account or group',
    description:
      '`object` is an existing table, database, catalog, `catalog.schema`, function view or compute group, a prefix of database paths, or `*`. It is empty for a cluster-wide permission. A schema’s permissions are listed as those of its database.',
    actions: ['changeRightAction'],
    body: RightChange.omit({ clusterId: true, name: true }),
    response: Done.extend(Verified.shape),
    async handle({ params, body, actor }) {
      await existingCluster(params);
      const change = RightChange.parse({ ...body, ...params });
      // In a script, an empty value is more likely an unset variable.
      if (change.object === '' && rights[change.right].scope !== 'cluster')
        invalidField(['object'], {
          en: 'Give a path such as dfs://trades, or * for all.',
          zh: '请指定路径（例如 dfs://trades），或用 * 表示全部。',
        });
      return { done: true as const, ...(await changeRight(change, actor)) };
    },
  }),
  route({
    ...write,
    method: 'POST',
    id: 'setAccountLimits',
    path: `${accounts}/{name}/limits`,
    summary: 'Set or clear the memory, priority and parallelism limits of a DolphinDB account',
    actions: ['setLimitsAction'],
    body: LimitsChange.omit({ clusterId: true, name: true }),
    response: Done.extend(Verified.shape),
    async handle({ params, body, actor }) {
      await existingCluster(params);
      // A misspelt field must not pass for a change.
      if (limitNames.every((limit) => body[limit] === undefined))
        invalidField(['queryResultGb'], {
          en: `Give at least one of ${limitNames.join(', ')}.`,
          zh: `请至少指定以下一项：${limitNames.join('、')}。`,
        });
      return { done: true as const, ...(await setLimits(LimitsChange.parse({ ...body, ...params }), actor)) };
    },
  }),
  forward({
    ...write,
    id: 'unlockAccount',
    path: `${accounts}/{name}/unlock`,
    summary: 'Unlock a DolphinDB account',
    description: 'Refused for a disabled account. Set its password to enable it.',
    actions: ['unlockAccountAction'],
    input: AccountRef,
    run: unlockAccount,
  }),
  forward({
    ...write,
    id: 'createAccountGroup',
    path: groups,
    summary: 'Create a DolphinDB group',
    actions: ['createGroupAction'],
    input: GroupInput,
    run: createGroup,
  }),
  forward({
    ...write,
    id: 'setAccountGroupMembers',
    path: `${groups}/{name}`,
    summary: 'Replace the members of a DolphinDB group',
    actions: ['setMembersAction'],
    input: GroupInput,
    run: setMembers,
  }),
  forward({
    ...write,
    id: 'deleteAccountGroup',
    path: `${groups}/{name}/delete`,
    summary: 'Delete a DolphinDB group',
    actions: ['deleteGroupAction'],
    input: AccountRef,
    run: deleteGroup,
  }),
  route({
    ...read,
    id: 'getQueryAccounts',
    path: querySettings,
    summary: 'Get whether users of Query need their own DolphinDB accounts',
    response: z.object({
      on: z.boolean().describe('Everyone does.'),
      operators: z.boolean().describe('Operators do, as on every new cluster.'),
    }),
    handle: ({ params }) => ownAccountsOf(params.clusterId),
  }),
  forward({
    ...write,
    id: 'setQueryAccounts',
    path: querySettings,
    summary: 'Set whether users of Query need their own DolphinDB accounts',
    description: 'Only an administrator can loosen this.',
    role: 'operator',
    actions: ['setOwnAccountsAction'],
    input: OwnAccountsInput,
    run: setOwnAccounts,
  }),
];
