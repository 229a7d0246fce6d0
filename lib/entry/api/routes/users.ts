import 'server-only';
import { z } from 'zod';
import { roles } from '@/lib/core/roles';
import { createUser } from '@/lib/identity/auth/create-user';
import { CreateUserInput, UpdateUserInput } from '@/lib/identity/auth/schemas';
import { deleteUser, grantableClusters, listUsers, updateUser } from '@/lib/identity/auth/update-user';
import { changesOf } from '../changes';
import { byId } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { invalidField } from '../parse';
import { type ApiRoute, command, route } from '../route';
import { named, Time } from '../schemas';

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

const userById = async (id: string) => byId(await listUsers(), id);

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

export const userRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'listUsers',
    path: '/users',
    summary: 'List users and their roles by name',
    query: Paging,
    response: pageOf(User),
    handle: async ({ query }) => pageList(await listUsers(), query, ({ username }) => username.toLowerCase()),
  }),
  route({
    ...read,
    id: 'getUser',
    path: '/users/{userId}',
    summary: 'Get a user',
    response: User,
    handle: ({ params }) => userById(params.userId),
  }),
  route({
    ...write,
    id: 'createUser',
    path: '/users',
    summary: 'Create a user without a password',
    description: `The user can sign in once an administrator has set a password in the console. ${LIMITS}`,
    actions: ['createUserAction'],
    body: CreateUserInput.extend(fields),
    response: User,
    async handle({ body, actor }) {
      await requireGrantable(body.clusters);
      return userById(await createUser(body, actor));
    },
  }),
  route({
    ...write,
    id: 'updateUser',
    path: '/users/{userId}',
    summary: 'Change a user’s roles, or disable or enable the user',
    description: LIMITS,
    actions: ['updateUserAction'],
    body: changesOf(UpdateUserInput.omit({ id: true }).extend(fields)),
    response: User,
    async handle({ params: { userId: id }, body, actor }) {
      await requireGrantable(body.clusters);
      await updateUser({ ...body, id }, actor);
      return userById(id);
    },
  }),
  command({
    ...write,
    id: 'deleteUser',
    path: '/users/{userId}/delete',
    summary: 'Delete a user with their sessions and tokens',
    actions: ['deleteUserAction'],
    handle: ({ params, actor }) => deleteUser(params.userId, actor),
  }),
];
