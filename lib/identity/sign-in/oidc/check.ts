import 'server-only';
import { env } from '@/lib/core/env';
import { isAppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import type { Checked, KnownUser } from '../identities';
import { isDefinite } from '../losses';
import { encryptFor, tryDecrypt } from '../secrets';
import { profileOf, subjectOf } from './claims';
import { refresh } from './client';
import { discover, type Provider, withKeys } from './discovery';
import type { Oidc } from './request';

/** Access that the provider cannot confirm lasts as long as one session. */
function unconfirmed(user: KnownUser): Checked {
  const isOver = Date.now() - user.confirmedAt.getTime() > env().DECK_SESSION_HOURS * 3_600_000;
  return isOver ? { user, lost: 'unconfirmed' } : { user, groups: user.groups, confirmed: false };
}

async function checkUser(provider: Provider, user: KnownUser, refreshToken: string): Promise<Checked> {
  // A refresh token goes only to the provider that issued it.
  if (!user.subject.startsWith(subjectOf(provider, ''))) return { user, lost: 'provider-off' };
  const tokens = await refresh(provider, refreshToken, async (next) => {
    if (next === refreshToken) return;
    await db().externalIdentity.updateMany({
      where: { id: user.id, refreshTokenSealed: user.refreshTokenSealed },
      data: { refreshTokenSealed: encryptFor('refreshToken', user.id, next) },
    });
  });
  if ('rejected' in tokens) return { user, lost: 'rejected' };
  const { groups } = await profileOf(provider, user.subject, tokens);
  // Providers omit an empty claim. Without an ID token, though, its absence proves nothing.
  if (!groups && !tokens.claims) return unconfirmed(user);
  return { user, groups: groups ?? [], confirmed: true };
}

/** Confirms each user with their refresh token, and reads their groups again. Throws the last failure after trying the other users. */
export async function checkAtProvider(
  config: Oidc,
  users: KnownUser[],
  apply: (checked: Checked) => Promise<void>,
): Promise<void> {
  const provider = await withKeys(await discover(config));
  let failure: unknown;
  for (const user of users) {
    const refreshToken = tryDecrypt('refreshToken', user.id, user.refreshTokenSealed ?? '');
    try {
      if (refreshToken) await apply(await checkUser(provider, user, refreshToken));
      else await apply(user.lost ? { user, lost: user.lost } : unconfirmed(user));
    } catch (error) {
      if (!isAppError(error) || !['OIDC-RESPONSE', 'OIDC-GROUPS', 'OIDC-UNAVAILABLE'].includes(error.code))
        throw error;
      if (error.code !== 'OIDC-UNAVAILABLE') await apply(unconfirmed(user));
      // Someone who is known to have left must not fail the check for the whole grace period.
      if (!user.lost || !isDefinite(user.lost)) failure = error;
    }
  }
  if (failure) throw failure;
}
