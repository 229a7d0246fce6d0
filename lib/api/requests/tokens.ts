import 'server-only';
import { z } from 'zod';
import { notVisible } from '@/lib/core/access/access';
import { roles } from '@/lib/core/access/roles';
import { CreateTokenInput } from '@/lib/identity/tokens/schemas';
import { createToken, revokeToken } from '@/lib/identity/tokens/tokens';
import { db } from '@/lib/platform/db/client';
import { request } from '../request';
import { Time } from '../schemas';

// These have no path, because a token that could create another would outlive its own revocation.
const write = { method: 'POST', role: 'viewer', on: 'any', exempt: 'deck-only' } as const;

export const tokens = {
  getToken: request({
    method: 'GET',
    path: '/token',
    tag: 'Token',
    summary: 'Get the current token and its permissions',
    role: 'viewer',
    on: 'any',
    output: z.object({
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
      runsScripts: z.boolean().describe('The token was created with the right to run scripts.'),
    }),
    async run(_, { token, access }) {
      if (!token) throw notVisible();
      const { expiresAt, runsScripts, tokenOwner } = await db().apiToken.findUniqueOrThrow({
        where: { id: token.id },
        select: { expiresAt: true, runsScripts: true, tokenOwner: { select: { name: true } } },
      });
      return {
        name: token.name,
        owner: tokenOwner.name,
        expiresAt: expiresAt.toISOString(),
        role: access.deck ?? null,
        clusters: access.clusters,
        runsScripts,
      };
    },
  }),
  createToken: request({ ...write, audit: 'api-token.create', input: CreateTokenInput, run: createToken }),
  revokeToken: request({
    ...write,
    audit: 'api-token.revoke',
    input: z.object({ tokenId: z.string().max(100) }),
    run: ({ tokenId }, actor) => revokeToken({ id: tokenId }, actor),
  }),
};
