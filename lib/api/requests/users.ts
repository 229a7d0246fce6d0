import 'server-only';
import { z } from 'zod';
import { roles } from '@/lib/core/access/roles';
import { versionOf } from '@/lib/core/changes/versions';
import { createUser } from '@/lib/identity/auth/create-user';
import { CreateUserInput, UpdateUserInput } from '@/lib/identity/auth/schemas';
import {
  deleteUser,
  grantableClusters,
  listUsers,
  type UserRow,
  updateUser,
} from '@/lib/identity/auth/update-user';
import { changesOf } from '../changes';
import { byId } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { invalidField } from '../parse';
import { request } from '../request';
import { named, Time, Version } from '../schemas';

const User = named(
  'User',
  z.object({
    id: z.string(),
    username: z.string(),
    role: z.string().describe('The role on Deck and all clusters, or `none`.'),
    clusters: z.record(z.string(), z.enum(roles)).describe('Roles by cluster id.'),
    source: z.string().describe('local, ldap or oidc. Only the roles of local users are set in Deck.'),
    disabled: z.boolean(),
    createdAt: Time,
    version: Version,
  }),
);

const fields = {
  clusters: CreateUserInput.shape.clusters.describe(
    'Roles by cluster id. They replace those that the user has.',
  ),
  password: z.string().optional().describe('Always rejected: a token cannot set a password.'),
};

const LIMITS =
  'A token cannot set a password, change its owner, or appoint or enable an administrator of all clusters.';

const versioned = (row: UserRow) => ({ ...row, version: versionOf(row.saved) });
const userById = async (id: string) => versioned(byId(await listUsers(), id));

async function requireGrantable(clusters: object = {}): Promise<void> {
  const known = await grantableClusters();
  for (const id of Object.keys(clusters))
    if (!known.some((each) => each.id === id))
      invalidField(['clusters', id], {
        en: 'No deployed cluster has this id.',
        zh: '没有该 ID 的已部署集群。',
      });
}

const read = { method: 'GET', tag: 'Users', role: 'administrator' } as const;
const write = { ...read, method: 'POST', exempt: 'deck-only' } as const;

export const users = {
  listUsers: request({
    ...read,
    path: '/users',
    summary: 'List users and their roles by name',
    input: Paging,
    output: pageOf(User),
    run: async (paging) =>
      pageList((await listUsers()).map(versioned), paging, ({ username }) => username.toLowerCase()),
  }),
  getUser: request({
    ...read,
    path: '/users/{userId}',
    summary: 'Get a user',
    output: User,
    run: ({ userId }) => userById(userId),
  }),
  createUser: request({
    ...write,
    path: '/users',
    summary: 'Create a user without a password',
    description: `The user can sign in once an administrator has set a password in the console. ${LIMITS}`,
    audit: 'user.create',
    input: CreateUserInput.extend(fields),
    output: User,
    async run(input, actor) {
      await requireGrantable(input.clusters);
      return userById(await createUser(input, actor));
    },
  }),
  updateUser: request({
    ...write,
    path: '/users/{userId}',
    summary: 'Change a user’s roles, or disable or enable the user',
    description: LIMITS,
    audit: 'user.update',
    input: changesOf(UpdateUserInput.omit({ id: true }).extend(fields)),
    output: User,
    replaces: async ({ userId }) => (await userById(userId)).saved,
    async run({ userId: id, ...changes }, actor) {
      await requireGrantable(changes.clusters);
      await updateUser({ ...changes, id }, actor);
      return userById(id);
    },
  }),
  deleteUser: request({
    ...write,
    path: '/users/{userId}/delete',
    summary: 'Delete a user with their sessions and tokens',
    audit: 'user.delete',
    run: ({ userId }, actor) => deleteUser(userId, actor),
  }),
};
