import 'server-only';
import { db } from '@/lib/db/client';
import { env } from '@/lib/env';
import { isAppError } from '@/lib/errors';
import type { Checked, KnownUser } from '../identities';
import { encryptFor, tryDecrypt } from '../secrets';
import { type Keys, profileOf, signingKeys, subjectOf, verifyIdToken } from './claims';
import { discover, type Provider, refresh } from './client';
import type { Oidc } from './request';

/** Access that the provider cannot confirm lasts as long as one session. */
function unconfirmed(user: KnownUser): Checked {
  const isOver = Date.now() - user.confirmedAt.getTime() > env().DECK_SESSION_HOURS * 3_600_000;
  return isOver ? { user, lost: 'unconfirmed' } : { user, groups: user.groups, confirmed: false };
}

async function checkUser(
  provider: Provider,
  keys: Keys,
  user: KnownUser,
  refreshToken: string,
): Promise<Checked> {
  // A refresh token goes only to the provider that issued it.
  if (!user.subject.startsWith(subjectOf(provider, ''))) return { user, lost: 'provider-off' };
  const tokens = await refresh(provider, refreshToken);
  if (!tokens) return { user, lost: 'rejected' };
  // Stored before anything else can fail: the provider may no longer accept the old one.
  if (tokens.refresh_token && tokens.refresh_token !== refreshToken)
    await db().externalIdentity.updateMany({
      where: { id: user.id, refreshTokenSealed: user.refreshTokenSealed },
      data: { refreshTokenSealed: encryptFor('refreshToken', user.id, tokens.refresh_token) },
    });
  const claims = tokens.id_token ? await verifyIdToken(provider, keys, tokens.id_token) : undefined;
  const { groups } = await profileOf(provider, user.subject, claims, tokens);
  // Providers omit an empty claim. Without an ID token, though, its absence proves nothing.
  if (!groups && !claims) return unconfirmed(user);
  return { user, groups: groups ?? [], confirmed: true };
}

/** Confirms each user with their refresh token, and reads their groups again. Throws the last failure after trying the other users. */
export async function checkAtProvider(
  config: Oidc,
  users: KnownUser[],
  apply: (checked: Checked) => Promise<void>,
): Promise<void> {
  const provider = await discover(config);
  const keys = await signingKeys(provider);
  let failure: unknown;
  for (const user of users) {
    const refreshToken = tryDecrypt('refreshToken', user.id, user.refreshTokenSealed ?? '');
    try {
      await apply(refreshToken ? await checkUser(provider, keys, user, refreshToken) : unconfirmed(user));
    } catch (error) {
      if (!isAppError(error) || !['OIDC-RESPONSE', 'OIDC-GROUPS', 'OIDC-UNAVAILABLE'].includes(error.code))
        throw error;
      if (error.code !== 'OIDC-UNAVAILABLE') await apply(unconfirmed(user));
      failure = error;
    }
  }
  if (failure) throw failure;
}
