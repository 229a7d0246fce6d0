import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { PublicError } from '@/lib/core/http/http';
import { db } from '@/lib/platform/db/client';
import { secretMark } from '@/lib/platform/secrets/cipher';
import type { Configs, ProviderId, ProviderInput, WithSecret } from './schemas';
import { decryptFor } from './secrets';

export const providerNames: Record<ProviderId, string> = { ldap: 'LDAP', oidc: 'OpenID Connect' };

/** The settings that decide who receives the secret. */
const RECIPIENT = { ldap: ['urls', 'ca', 'bindDn'], oidc: ['issuer', 'ca', 'clientId'] } as const;

/** The provider data that pages may see. */
export interface ProviderView<Config> {
  enabled: boolean;
  config: Config;
  hasSecret: boolean;
  /** Changes when a secret is replaced. */
  secretMark: string;
  checkedAt?: string;
  checkError?: PublicError;
}

export async function providerView<Id extends ProviderId>(
  id: Id,
): Promise<ProviderView<Configs[Id]> | undefined> {
  const row = await db().signInProvider.findUnique({ where: { id } });
  if (!row) return undefined;
  return {
    enabled: row.enabled,
    config: row.config as unknown as Configs[Id],
    hasSecret: row.secretSealed !== null,
    secretMark: secretMark(row.secretSealed),
    checkedAt: row.checkedAt?.toISOString(),
    checkError: (row.checkError as PublicError | null) ?? undefined,
  };
}

async function storedSecret(id: ProviderId): Promise<string> {
  const row = await db().signInProvider.findUnique({ where: { id } });
  return row?.secretSealed ? decryptFor('provider', id, row.secretSealed) : '';
}

/** Returns a provider's settings with the secret, or undefined while it is turned off. */
export async function activeProvider<Id extends ProviderId>(
  id: Id,
): Promise<WithSecret<Configs[Id]> | undefined> {
  const row = await db().signInProvider.findUnique({ where: { id } });
  if (!row?.enabled) return undefined;
  const secret = row.secretSealed ? decryptFor('provider', id, row.secretSealed) : '';
  return { ...(row.config as unknown as Configs[Id]), secret };
}

/** Returns the settings of a form, with the stored secret if none was typed. Throws SIGN-IN-RETYPE if that would go to another recipient. */
export async function withSecret<Id extends ProviderId>(
  id: Id,
  { config, secret }: ProviderInput<Configs[Id]>,
): Promise<WithSecret<Configs[Id]>> {
  if ('bindDn' in config && config.bindDn === '') return { ...config, secret: '' };
  const stored = secret === '' ? await providerView(id) : undefined;
  if (!stored?.hasSecret) return { ...config, secret };
  if (RECIPIENT[id].every((key) => Reflect.get(stored.config, key) === Reflect.get(config, key)))
    return { ...config, secret: await storedSecret(id) };
  throw new AppError('SIGN-IN-RETYPE', {
    en: 'You changed the sign-in provider’s address, CA certificate or account. For safety, Deck will not use the saved password or client secret with the new settings.',
    zh: '您更改了登录服务的地址、CA 证书或账户。为安全起见，Deck 不会将已保存的密码或客户端密钥用于新设置。',
    remedy: { en: 'Type the bind password or client secret again.', zh: '请重新输入绑定密码或客户端密钥。' },
  });
}
