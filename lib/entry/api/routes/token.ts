import 'server-only';
import { z } from 'zod';
import { roles } from '@/lib/core/roles';
import { db } from '@/lib/platform/db/client';
import { type ApiRoute, route } from '../route';
import { Time } from '../schemas';

export const tokenRoutes: ApiRoute[] = [
  route({
    id: 'getToken',
    method: 'GET',
    path: '/token',
    tag: 'Token',
    summary: 'Get the current token and its permissions',
    role: 'viewer',
    on: 'any',
    response: z.object({
      name: z.string(),
      owner: z.string(),
      expiresAt: Time,
      role: z
        .enum(roles)
        .nullable()
        .describe('The role that the token has on all clusters. Null if the token has no such role.'),
      clusters: z
        .record(z.string(), z.enum(roles))
        .describe('The roles that the token has on individual clusters, keyed by cluster id.'),
    }),
    async handle({ actor: { token, access } }) {
      const { expiresAt, tokenOwner } = await db().apiToken.findUniqueOrThrow({
        where: { id: token.id },
        select: { expiresAt: true, tokenOwner: { select: { name: true } } },
      });
      return {
        name: token.name,
        owner: tokenOwner.name,
        expiresAt: expiresAt.toISOString(),
        role: access.deck ?? null,
        clusters: access.clusters,
      };
    },
  }),
];
