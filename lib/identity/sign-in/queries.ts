import 'server-only';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { limitsOf } from './limits';
import { isDefinite, type Loss, lossReasons } from './losses';
import { providerView } from './providers';
import type { ProviderId } from './schemas';
import { mustUseTwoFactor } from './two-factor/policy';

export interface SignInUser {
  id: string;
  name: string;
  source: ProviderId | 'local';
  hasTwoFactor: boolean;
  /** `removed`: Deck disabled the user, because the directory or provider no longer confirms them. */
  state: 'active' | 'disabled' | 'removed' | 'paused';
  /** Why the user's API tokens are paused. */
  reason?: Text;
  /** When Deck revokes those tokens, unless the user is confirmed first. */
  revokeAt?: string;
  confirmedAt?: string;
}

/** Returns how each user signs in. */
export async function listSignInUsers(): Promise<SignInUser[]> {
  const users = await db().user.findMany({
    include: {
      twoFactor: { select: { id: true } },
      externalIdentity: { select: { confirmedAt: true, removedAt: true, lostAt: true, lostReason: true } },
    },
    orderBy: { username: 'asc' },
  });
  const configs = { ldap: (await providerView('ldap'))?.config, oidc: (await providerView('oidc'))?.config };
  return users.map(({ id, name, source, disabledAt, twoFactor, externalIdentity }) => {
    const isRemoved = disabledAt?.getTime() === externalIdentity?.removedAt?.getTime();
    const user: SignInUser = {
      id,
      name,
      source: source as SignInUser['source'],
      hasTwoFactor: twoFactor !== null,
      state: disabledAt ? (isRemoved ? 'removed' : 'disabled') : 'active',
      confirmedAt: externalIdentity?.confirmedAt.toISOString(),
    };
    if (!externalIdentity?.lostAt || user.state === 'disabled') return user;
    const loss = externalIdentity.lostReason as Loss;
    const graceMs = limitsOf(configs[source as ProviderId]).revokeAfterDays * 86_400_000;
    const revokeAt = new Date(externalIdentity.lostAt.getTime() + graceMs).toISOString();
    return { ...user, state: 'paused', reason: lossReasons[loss], ...(isDefinite(loss) && { revokeAt }) };
  });
}

export interface OwnSignIn {
  source: string;
  hasTwoFactor: boolean;
  isRequired: boolean;
  recoveryCodesLeft: number;
}

export async function ownSignIn(id: string): Promise<OwnSignIn> {
  const { source } = await db().user.findUniqueOrThrow({ where: { id } });
  return {
    source,
    hasTwoFactor: (await db().twoFactor.count({ where: { id } })) > 0,
    isRequired: await mustUseTwoFactor(source),
    recoveryCodesLeft: await db().recoveryCode.count({ where: { userId: id } }),
  };
}

/** Returns the clusters that a group's role can name. */
export const clusterChoices = (): Promise<{ id: string; name: string }[]> =>
  db().cluster.findMany({ select: { id: true, name: true }, orderBy: { name: 'asc' } });
