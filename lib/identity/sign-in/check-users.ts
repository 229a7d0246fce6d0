import 'server-only';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { AppError } from '@/lib/core/errors/errors';
import { type PublicError, publicError } from '@/lib/core/http/http';
import { logger } from '@/lib/core/logger';
import { type Job, type Round, startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import { announce } from '@/lib/platform/announcements/announce';
import { announce as announceChange } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { endAccess } from './end-access';
import { applyCheck, knownUsers, providerActor } from './identities';
import { checkInDirectory } from './ldap/check';
import { followRenames } from './ldap/renames';
import { limitsOf } from './limits';
import { checkAtProvider } from './oidc/check';
import { activeProvider, providerNames, providerView } from './providers';
import type { ProviderId } from './schemas';

const TICK_MS = 15_000;
const EVERY_MS: Record<ProviderId, number> = { ldap: 45_000, oidc: 285_000 };
/** Frequent binds with a wrong password would lock the bind account. */
const AFTER_REJECTED_BIND_MS = 15 * 60_000;
const MAX_NAMES = 20;

/** Serializes a provider's checks and settings changes. A refresh token must also never be sent twice. */
export const withLock = <T>(id: ProviderId, work: () => Promise<T>): Promise<T> =>
  singleton('sign-in-checks', keyedMutex)(id, work);

async function check(id: ProviderId): Promise<void> {
  const users = await knownUsers(id);
  if (users.length === 0) return;
  const actor = providerActor(id);
  const config = await activeProvider(id);
  if (!config) {
    // An administrator can enable a user after their provider was turned off.
    const limits = (await providerView(id))?.config;
    for (const user of users) await endAccess(user, 'provider-off', limits, actor);
  } else if ('issuer' in config) {
    await checkAtProvider(config, users, (checked) => applyCheck(id, config, checked, actor));
  } else {
    const current = await followRenames(config, actor);
    const { results, failure } = await checkInDirectory(current, users);
    for (const checked of results) await applyCheck(id, current, checked, actor);
    if (failure) throw failure;
  }
}

/** Someone who has left must not keep access for as long as the checks fail. */
async function pauseUnchecked(id: ProviderId): Promise<void> {
  const limits = limitsOf((await providerView(id))?.config);
  const oldest = Date.now() - limits.pauseAfterHours * 3_600_000;
  for (const user of await knownUsers(id))
    if (!user.isPaused && user.confirmedAt.getTime() < oldest)
      await endAccess(user, 'unchecked', limits, providerActor(id));
}

/** Scripts have stopped, and no one may be watching them. */
async function announcePauses(id: ProviderId, since: Date): Promise<void> {
  const tokens = await db().apiToken.findMany({
    where: {
      revokedAt: null,
      expiresAt: { gt: since },
      tokenOwner: { source: id, externalIdentity: { lostAt: { gte: since } } },
    },
    select: { tokenOwner: { select: { name: true } } },
  });
  const owners = [...new Set(tokens.map(({ tokenOwner }) => tokenOwner.name))].sort();
  if (owners.length === 0) return;
  const names = owners.slice(0, MAX_NAMES).join(', ') + (owners.length > MAX_NAMES ? ', …' : '');
  await announce(db(), {
    event: 'sign-in.tokens-paused',
    title: { en: 'API tokens paused', zh: 'API 令牌已暂停' },
    message: {
      en: `${providerNames[id]} no longer confirms these users, so their API tokens are paused: ${names}. The Sign-in settings show why, and when Deck will revoke the tokens.`,
      zh: `${providerNames[id]} 不再确认以下用户，其 API 令牌已暂停：${names}。原因和吊销时间见“登录方式”页。`,
    },
    path: '/settings/sign-in',
  });
}

function checkAndRecord(id: ProviderId): Promise<PublicError | undefined> {
  return withLock(id, async () => {
    const startedAt = new Date();
    const error = await check(id).then(() => undefined, publicError);
    if (error) {
      logger().warn({ provider: id, code: error.code, seen: error.seen }, 'checking users failed');
      await pauseUnchecked(id);
    }
    await announcePauses(id, startedAt);
    const before = await db().signInProvider.findUnique({ where: { id } });
    await db().signInProvider.updateMany({
      where: { id },
      data: { checkedAt: new Date(), checkError: error ? JSON.parse(JSON.stringify(error)) : Prisma.DbNull },
    });
    if (Boolean(before?.checkError) !== Boolean(error)) announceChange(['users']);
    return error;
  });
}

const jobs = () => singleton('user-check-jobs', () => new Map<ProviderId, Job>());

const errorOf = ({ code, text, remedy, seen }: PublicError): AppError =>
  new AppError(code, { ...text, remedy, seen });

/** Checks a provider's users now, and records the outcome for the settings page. Returns the check's failure. */
export async function checkUsers(id: ProviderId): Promise<PublicError | undefined> {
  const error = await checkAndRecord(id);
  jobs().get(id)?.runSoon();
  return error;
}

/** Checks a provider's users if its interval has passed. Throws the check's failure. */
export async function checkRound(id: ProviderId, round: Round): Promise<void> {
  const row = await db().signInProvider.findUnique({ where: { id } });
  if (!row) return;
  const { checkedAt: at } = row;
  const stored = row.checkError as PublicError | null;
  const isRejected = stored?.code === 'LDAP-BIND';
  const wait = isRejected ? AFTER_REJECTED_BIND_MS : EVERY_MS[id];
  // A check dated in the future, by a wrong clock, must not suspend the checks.
  if (at && Math.abs(Date.now() - at.getTime()) < wait)
    return round.skip({ at, error: stored ? errorOf(stored) : undefined, isLasting: isRejected });
  const error = await checkAndRecord(id);
  if (error) throw errorOf(error);
}

/** Without users, a check never contacts the provider. */
async function hasUsersToCheck(id: ProviderId): Promise<boolean> {
  if ((await db().signInProvider.count({ where: { id, enabled: true } })) === 0) return false;
  return (await knownUsers(id)).length > 0;
}

/** Starts one job for each provider, so that one that hangs does not delay the other. */
export function startUserChecks(): void {
  for (const id of ['ldap', 'oidc'] as const) {
    const job = startJob({
      name: `${id}-user-check`,
      title: { en: `Check ${providerNames[id]} users`, zh: `检查 ${providerNames[id]} 用户` },
      firstMs: TICK_MS,
      everyMs: TICK_MS,
      run: (round) => checkRound(id, round),
      isUsed: () => hasUsersToCheck(id),
    });
    jobs().set(id, job);
  }
}
