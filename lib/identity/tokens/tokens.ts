import 'server-only';
import { randomBytes } from 'node:crypto';
import {
  type Access,
  can,
  highestRole,
  requireOn,
  roleTooLow,
  visibleClusters,
} from '@/lib/core/access/access';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { accessOf } from '@/lib/identity/auth/grants';
import { revokeTokens } from '@/lib/identity/auth/revoke-tokens';
import { endStreamsOfToken } from '@/lib/identity/auth/streams';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { heldNow } from '@/lib/platform/settings/restore-hold';
import { stateOf, withOwner } from './authenticate';
import { needsRenewal } from './expiry';
import { CreateTokenInput, type TokenRow } from './schemas';

const DAY_MS = 86_400_000;
/** The name becomes part of the user name in the audit log, so it must not be able to imitate one. */
const NAME = /^[\p{L}\p{N}][\p{L}\p{N} ._-]*$/u;

async function ownerOf({ userId, token }: Actor): Promise<{ ownerId: string; access: Access }> {
  const access = userId && !token ? await accessOf(userId) : undefined;
  if (userId && access) return { ownerId: userId, access };
  throw new AppError('AUTH-REQUIRED', { en: 'Sign in to continue.', zh: '请先登录。' });
}

function checkRequest({ name, role, clusterIds, runsScripts }: CreateTokenInput, access: Access): void {
  if (!NAME.test(name))
    throw new AppError('TOKEN-NAME', {
      en: 'A token name can only contain letters, digits, spaces, dots, dashes and underscores. Start it with a letter or digit.',
      zh: '令牌名称只能包含文字、数字、空格、点、短横线和下划线，且须以文字或数字开头。',
    });
  if (clusterIds?.length === 0)
    throw new AppError('TOKEN-NO-CLUSTER', {
      en: 'Select at least one cluster.',
      zh: '请至少选择一个集群。',
    });
  if (runsScripts && !hasRole(role, 'operator')) {
    const text = {
      en: 'A viewer token cannot run scripts. Choose the operator or administrator role.',
      zh: '查看者令牌不能执行脚本。请选择操作员或管理员角色。',
    };
    throw new AppError('INVALID', { ...text, fields: { role: text } });
  }
  if (!hasRole(highestRole(access), role)) throw roleTooLow(role, highestRole(access));
  for (const id of clusterIds ?? []) requireOn(access, role, id);
}

/** Creates a token for the actor. The secret is returned once and never stored. Throws TOKEN-…, AUTH-FORBIDDEN and NOT-FOUND. */
export async function createToken(
  raw: CreateTokenInput,
  actor: Actor,
): Promise<{ id: string; secret: string }> {
  const input = CreateTokenInput.parse(raw);
  const owner = await ownerOf(actor);
  return db().$transaction((tx) => insertToken(tx, input, owner, actor));
}

/** Like `createToken`, in the caller's transaction. */
export async function insertToken(
  tx: Tx,
  input: CreateTokenInput,
  { ownerId, access }: { ownerId: string; access: Access },
  actor: Actor,
): Promise<{ id: string; secret: string }> {
  const { name, role, clusterIds, runsScripts = false } = input;
  checkRequest(input, access);
  // 256 random bits make an unsalted hash safe. The prefix lets secret scanners recognise a token.
  const secret = `deck_${randomBytes(32).toString('base64url')}`;
  const expiresAt = new Date(Date.now() + input.days * DAY_MS);
  const active = { ownerId, name, revokedAt: null, expiresAt: { gt: new Date() } };
  if ((await tx.apiToken.count({ where: active })) > 0)
    throw new AppError('TOKEN-NAME-TAKEN', {
      en: `You already have an active token named ${name}. Choose another name, or revoke that token first.`,
      zh: `您已有名为 ${name} 的有效令牌。请换一个名称，或先吊销该令牌。`,
    });
  const clusters = await Promise.all(
    [...new Set(clusterIds)].map((id) =>
      tx.cluster.findUniqueOrThrow({ where: { id }, select: { name: true } }),
    ),
  );
  const { id } = await tx.apiToken.create({
    data: {
      name,
      role,
      runsScripts,
      ownerId,
      expiresAt,
      hash: sha256(secret),
      ...(clusterIds && { clusterIds }),
    },
  });
  const limits = clusterIds && { cluster: clusters.map((cluster) => cluster.name) };
  await writeAudit(tx, actor, {
    action: 'api-token.create',
    ...about('api-token', id, name),
    details: { role, ...(runsScripts && { runsScripts }), ...limits, expiration: expiresAt.toISOString() },
  });
  return { id, secret };
}

/** Administrators of Deck manage every token. Other users manage their own. */
const managedBy = ({ ownerId, access }: { ownerId: string; access: Access }): { ownerId?: string } =>
  can(access, 'administrator') ? {} : { ownerId };

/** Revokes a token. Runs that it started continue. Throws NOT-FOUND for a token that the actor does not manage. */
export async function revokeToken({ id }: { id: string }, actor: Actor): Promise<void> {
  const where = { id, ...managedBy(await ownerOf(actor)) };
  const { ownerId } = await db().$transaction(async (tx) => {
    const token = await tx.apiToken.findFirstOrThrow({ where, select: { ownerId: true } });
    await revokeTokens(tx, where, actor);
    return token;
  });
  endStreamsOfToken(ownerId, id);
}

/** Returns the names of a user's tokens that raise “API token expiring”, if the user cannot see that alert. */
export async function unseenExpiries(ownerId: string, access: Access): Promise<string[]> {
  if (can(access, 'viewer')) return [];
  const tokens = await db().apiToken.findMany({
    where: { ownerId, revokedAt: null },
    orderBy: { name: 'asc' },
  });
  return tokens.filter((token) => needsRenewal(token, Date.now())).map(({ name }) => name);
}

/** Returns the tokens that a user manages, active ones first, and the clusters that the user can choose for a new one. */
export async function tokenSettings(
  ownerId: string,
  access: Access,
): Promise<{ rows: TokenRow[]; clusters: { id: string; name: string }[] }> {
  const [isHeld, tokens, clusters] = await Promise.all([
    heldNow(),
    db().apiToken.findMany({
      where: managedBy({ ownerId, access }),
      include: withOwner,
      orderBy: { createdAt: 'desc' },
    }),
    db().cluster.findMany({
      where: { id: visibleClusters(access) },
      select: { id: true, name: true },
      orderBy: { name: 'asc' },
    }),
  ]);
  const rows = tokens.map((token): TokenRow => {
    const ids = token.clusterIds as string[] | null;
    return {
      id: token.id,
      name: token.name,
      owner: token.tokenOwner.name,
      role: token.role as RoleName,
      runsScripts: token.runsScripts,
      clusters: ids && clusters.filter(({ id }) => ids.includes(id)).map(({ name }) => name),
      state: stateOf(token, isHeld('token', token.id)),
      expiresAt: token.expiresAt.toISOString(),
      ...(token.lastUsedAt && { lastUsedAt: token.lastUsedAt.toISOString() }),
    };
  });
  const rank = ({ state }: TokenRow) => (state === 'active' ? 0 : 1);
  return { rows: rows.sort((a, b) => rank(a) - rank(b)), clusters };
}
