import 'server-only';
import { type Access, narrowAccess } from '@/lib/core/access/access';
import type { RoleName } from '@/lib/core/access/roles';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { logger } from '@/lib/core/logger';
import type { Text } from '@/lib/core/text';
import { accessOf } from '@/lib/identity/auth/grants';
import { auditDenied } from '@/lib/platform/audit/denied';
import { type Actor, about } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import { databaseFault } from '@/lib/platform/db/write-check';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { expiresSoon } from './expiry';
import type { TokenState } from './schemas';

/** A script that polls must not cause a write for each request. */
const LAST_USED_STEP_MS = 60_000;

/** What `stateOf` needs of a token's owner. */
export const withOwner = {
  tokenOwner: {
    select: { name: true, username: true, disabledAt: true, externalIdentity: { select: { lostAt: true } } },
  },
} as const;
type Stored = Prisma.ApiTokenGetPayload<{ include: typeof withOwner }>;

export interface TokenActor extends Actor {
  userId: string;
  token: { id: string; name: string };
  access: Access;
}

export function stateOf(token: Stored, isOnHold: boolean): TokenState {
  if (token.revokedAt) return 'revoked';
  if (token.expiresAt.getTime() <= Date.now()) return 'expired';
  if (isOnHold) return 'held';
  if (token.tokenOwner.externalIdentity?.lostAt) return 'paused';
  return token.tokenOwner.disabledAt ? 'owner-disabled' : 'active';
}

const currentState = async (token: Stored): Promise<TokenState> =>
  stateOf(token, await isHeld('token', token.id));

const identityOf = ({ id, name, ownerId, tokenOwner }: Stored): Omit<TokenActor, 'access'> => ({
  userId: ownerId,
  // Runs, revisions and the audit log all store this name, so each of them names the token.
  userName: `${tokenOwner.username ?? tokenOwner.name} (API token ${name})`,
  token: { id, name },
});

async function actorFor(token: Stored): Promise<TokenActor | undefined> {
  const access = (await currentState(token)) === 'active' ? await accessOf(token.ownerId) : undefined;
  if (!access) return undefined;
  const limit = { role: token.role as RoleName, clusterIds: token.clusterIds as string[] | null };
  return { ...identityOf(token), access: narrowAccess(access, limit) };
}

/** Returns a token's actor with the permissions that it has now, or undefined if the token no longer works. */
export async function tokenActor(id: string): Promise<TokenActor | undefined> {
  const token = await db().apiToken.findUnique({ where: { id }, include: withOwner });
  return token ? actorFor(token) : undefined;
}

/** Returns whether a token does not work now, but may again. */
export async function isTokenWaiting(id: string): Promise<boolean> {
  const token = await db().apiToken.findUnique({ where: { id }, include: withOwner });
  return token !== null && (await currentState(token)) in remedies;
}

const reasons: Partial<Record<TokenState, Text>> = {
  expired: { en: 'This API token has expired.', zh: '该 API 令牌已过期。' },
  revoked: { en: 'This API token was revoked.', zh: '该 API 令牌已被吊销。' },
  'owner-disabled': { en: 'The owner of this API token is disabled.', zh: '该 API 令牌的所有者已被停用。' },
  paused: {
    en: 'This API token is paused, because the directory or sign-in provider does not confirm its owner’s access.',
    zh: '目录服务或登录服务未能确认所有者的访问权限，该 API 令牌已暂停。',
  },
  held: {
    en: 'This API token is on hold, because Deck was restored from a backup.',
    zh: 'Deck 已从备份恢复，该 API 令牌暂时挂起。',
  },
};

/** A token in these states can work again, so a new one is not the remedy. */
const remedies: Partial<Record<TokenState, Text>> = {
  paused: {
    en: 'Ask an administrator to check Administration → Sign-in and the owner’s groups. The token works again when the owner’s access is confirmed.',
    zh: '请联系管理员检查“系统管理 → 登录方式”页及所有者所属的组。所有者的访问权限得到确认后，令牌会自动恢复。',
  },
  held: {
    en: 'Ask an administrator of Deck to confirm the token on the “Review after restore” page (/settings/recovery).',
    zh: '请联系 Deck 管理员在“恢复后确认”页（/settings/recovery）确认该令牌。',
  },
};

/** Audits the use of a token that Deck knows, and returns the error for it. */
async function refusal(token: Stored | null, address: string | undefined): Promise<AppError> {
  const state = token && (await currentState(token));
  const reason = (state && reasons[state]) ?? {
    en: 'The API token is missing or not valid.',
    zh: 'API 令牌缺失或无效。',
  };
  if (token)
    await auditDenied(
      { ...identityOf(token), address },
      { action: 'api-token.denied', ...about('api-token', token.id, token.name), details: { reason } },
    );
  const remedy = state && remedies[state];
  return new AppError('AUTH-REQUIRED', {
    ...reason,
    isTemporary: Boolean(remedy),
    remedy: remedy ?? {
      en: 'Create a token under My account → API tokens. Send it in the header "Authorization: Bearer TOKEN".',
      zh: '请在“我的账户 → API 令牌”页创建令牌，并通过请求头“Authorization: Bearer 令牌”发送。',
    },
  });
}

/** Returns the actor of a bearer token, with the token's expiry if that is near. Throws AUTH-REQUIRED with the reason. `address` is the client's. */
export async function authenticate(
  secret: string,
  address?: string,
): Promise<TokenActor & { nearExpiry?: Date }> {
  const token = await db().apiToken.findUnique({ where: { hash: sha256(secret) }, include: withOwner });
  const actor = token && (await actorFor(token));
  if (!token || !actor) throw await refusal(token, address);
  // A locked database would hold up the request that asks what is wrong.
  if (Date.now() - (token.lastUsedAt?.getTime() ?? 0) >= LAST_USED_STEP_MS && !databaseFault())
    await db()
      .apiToken.updateMany({ where: { id: token.id }, data: { lastUsedAt: new Date() } })
      // Reading must still work while Deck's disk is full.
      .catch((error: unknown) => logger().warn({ err: error }, 'could not record the use of an API token'));
  return expiresSoon(token, Date.now()) ? { ...actor, nearExpiry: token.expiresAt } : actor;
}
