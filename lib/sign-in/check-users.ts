import 'server-only';
import { db } from '@/lib/db/client';
import { Prisma } from '@/lib/db/generated/client';
import { type PublicError, publicError } from '@/lib/http';
import { turns } from '@/lib/keyed-mutex';
import { logger } from '@/lib/logger';
import { onShutdown } from '@/lib/shutdown';
import { singleton } from '@/lib/singleton';
import { applyCheck, type Checked, knownUsers, providerActor } from './identities';
import { checkInDirectory } from './ldap/check';
import { checkAtProvider } from './oidc/check';
import { activeProvider } from './providers';
import type { Mapping, ProviderId } from './schemas';

const TICK_MS = 15_000;
const EVERY_MS: Record<ProviderId, number> = { ldap: 45_000, oidc: 285_000 };
/** Frequent binds with a wrong password would lock the bind account. */
const AFTER_REJECTED_BIND_MS = 15 * 60_000;

/** Serializes a provider's checks and settings changes. A refresh token must also never be sent twice. */
export const inTurn = <T>(id: ProviderId, work: () => Promise<T>): Promise<T> =>
  singleton('sign-in-checks', turns)(id, work);

async function check(id: ProviderId): Promise<void> {
  const users = await knownUsers(id);
  if (users.length === 0) return;
  const apply = (mappings: Mapping[], checked: Checked) =>
    applyCheck(id, mappings, checked, providerActor(id));
  const config = await activeProvider(id);
  // An administrator can enable a user after their provider was turned off.
  if (!config) for (const user of users) await apply([], { user, lost: 'provider-off' });
  else if ('issuer' in config)
    await checkAtProvider(config, users, (checked) => apply(config.mappings, checked));
  else for (const checked of await checkInDirectory(config, users)) await apply(config.mappings, checked);
}

/** Checks a provider's users now, and records the outcome for the settings page. A failure removes nobody. */
export function checkUsers(id: ProviderId): Promise<void> {
  return inTurn(id, async () => {
    const error = await check(id).then(() => undefined, publicError);
    if (error) logger().warn({ provider: id, code: error.code, seen: error.seen }, 'checking users failed');
    await db().signInProvider.updateMany({
      where: { id },
      data: { checkedAt: new Date(), checkError: error ? JSON.parse(JSON.stringify(error)) : Prisma.DbNull },
    });
  });
}

/** Checks a provider's users if its interval has passed. */
export async function checkWhenDue(id: ProviderId, now = Date.now()): Promise<void> {
  const row = await db().signInProvider.findUnique({ where: { id } });
  if (!row) return;
  const wait =
    (row.checkError as PublicError | null)?.code === 'LDAP-BIND' ? AFTER_REJECTED_BIND_MS : EVERY_MS[id];
  // A check dated in the future, by a wrong clock, must not suspend the checks.
  if (Math.abs(now - (row.checkedAt?.getTime() ?? 0)) >= wait) await checkUsers(id);
}

/** Starts one loop for each provider, so that one that hangs does not delay the other. */
export function startUserChecks(): void {
  for (const id of ['ldap', 'oidc'] as const) {
    const tick = async () => {
      await checkWhenDue(id).catch((err: unknown) => logger().error({ err }, 'checking users failed'));
      timer = setTimeout(tick, TICK_MS).unref();
    };
    let timer = setTimeout(tick, TICK_MS).unref();
    onShutdown(() => clearTimeout(timer));
  }
}
