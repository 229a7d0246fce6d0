import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';

type Settings = Pick<ClusterSpec, 'controllerSettings' | 'nodes'>;

/** When each counted attempt expires, in `performance.now()` ms, by cluster and account. */
const attempts = () => singleton('own-login-attempts', () => new Map<string, { until: number }[]>());

function valuesOf(spec: Settings, name: string): string[] {
  const own = spec.nodes.filter(holdsMetadata).map(({ settings }) => settings);
  return [spec.controllerSettings, ...own].flatMap((settings) => settings?.[name] ?? []);
}

function numbersOf(spec: Settings, name: string, standard: number): number[] {
  const valid = valuesOf(spec, name)
    .map(Number)
    .filter((value) => value > 0);
  return valid.length > 0 ? valid : [standard];
}

function tooMany(user: string, minutes: number): AppError {
  return new AppError('QUERY-LOGIN-LIMIT', {
    en: `Deck did not try this password, because another failed login could make DolphinDB lock the account ${user}.`,
    zh: `再次登录失败可能导致 DolphinDB 锁定账户 ${user}，因此 Deck 未尝试该密码。`,
    remedy: {
      en: `Check the password, and try again in ${minutes} min. You can also log in with another account.`,
      zh: `请核对密码，${minutes} 分钟后再试，或改用其他账户登录。`,
    },
  });
}

/**
 * Counts a login as failed before it is sent, and returns the function that takes this back. DolphinDB locks an account
 * per address, and all users share Deck's, so Deck stays one failure below the limit. Throws QUERY-LOGIN-LIMIT.
 */
export function countLogin(
  { id, spec, consoleUser }: { id: string; spec: Settings; consoleUser: string },
  user: string,
  now: number = performance.now(),
): () => void {
  // Deck's account is protected even if the lockout was turned on outside Deck.
  const isDecks = user.toLowerCase() === consoleUser.toLowerCase();
  const locks = valuesOf(spec, 'enhancedSecurityVerification').some((value) => /^(true|1)$/i.test(value));
  if (!isDecks && !locks) return () => {};
  const allowed = Math.max(Math.min(...numbersOf(spec, 'failedLoginAttempts', 5)) - 1, isDecks ? 0 : 1);
  const minutes = Math.max(...numbersOf(spec, 'failedLoginLockTime', 10));
  for (const [key, each] of attempts()) if (each.every(({ until }) => until <= now)) attempts().delete(key);
  const key = `${id} ${user.toLowerCase()}`;
  const recent =
    attempts()
      .get(key)
      ?.filter(({ until }) => until > now) ?? [];
  if (recent.length >= allowed)
    throw tooMany(user, recent[0] ? Math.ceil((recent[0].until - now) / 60_000) : minutes);
  const attempt = { until: now + minutes * 60_000 };
  attempts().set(key, [...recent, attempt]);
  return () => {
    attempt.until = 0;
  };
}
