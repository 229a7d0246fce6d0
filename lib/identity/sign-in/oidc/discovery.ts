import type { ExportedJWKSCache } from 'openid-client';
import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import { show } from '@/lib/core/show';
import { withAdvice } from '../symptoms';
import { isSafeUrl, type Oidc, request } from './request';

const WELL_KNOWN = '/.well-known/openid-configuration';
const Endpoint = z.string().refine(isSafeUrl);
const List = z.array(z.string()).optional();

const Metadata = z.object({
  issuer: z.string(),
  authorization_endpoint: Endpoint,
  token_endpoint: Endpoint,
  jwks_uri: Endpoint,
  userinfo_endpoint: Endpoint.optional(),
  scopes_supported: List,
  claims_supported: List,
  grant_types_supported: List,
  token_endpoint_auth_methods_supported: List,
});

/** A provider's settings and what it publishes about itself. */
export interface Provider {
  config: Oidc;
  metadata: z.infer<typeof Metadata>;
  /** How far the provider's clock is from Deck's. */
  clockOffsetMs: number;
  keys?: ExportedJWKSCache['jwks'];
}

export const badResponse = (seen: string, evidence = seen): AppError =>
  withAdvice(
    new AppError('OIDC-RESPONSE', {
      en: 'Deck could not verify the sign-in response from the identity provider.',
      zh: 'Deck 无法验证身份提供方的响应。',
      seen,
      remedy: {
        en: 'Check that the clocks of Deck and the identity provider agree. Also check that the provider signs ID tokens with an algorithm such as RS256 and publishes the public key.',
        zh: '请确认 Deck 与身份提供方的时钟一致，且 ID 令牌使用已公开的密钥签名（如 RS256）。',
      },
    }),
    evidence,
  );

const withoutSuffix = (issuer: string) => issuer.replace(WELL_KNOWN, '').replace(/\/$/, '');

/** Reads the provider's discovery document; throws OIDC-DISCOVERY. */
export async function discover(config: Oidc): Promise<Provider> {
  const url = withoutSuffix(config.issuer) + WELL_KNOWN;
  const { status, json, date } = await request(config, url);
  const { data: metadata, error } = Metadata.safeParse(json);
  if (!metadata)
    throw withAdvice(
      new AppError('OIDC-DISCOVERY', {
        en: `${show(url)} is not an OpenID Connect discovery document with HTTPS endpoints.`,
        zh: `${show(url)} 不是有效的 OpenID Connect 发现文档，或其端点未使用 HTTPS。`,
        seen: status === 200 ? error.issues.map(({ path }) => path.join('.')).join(', ') : `HTTP ${status}`,
        remedy: {
          en: 'Copy the issuer URL from the identity provider’s settings. It ends in /realms/NAME for Keycloak, /TENANT/v2.0 for Entra ID, /adfs for AD FS and /oidc for Authing. Casdoor’s has no path.',
          zh: '请从身份提供方的设置中复制 Issuer。其结尾在 Keycloak 中是 /realms/名称，Entra ID 是 /租户/v2.0，AD FS 是 /adfs，Authing 是 /oidc；Casdoor 不带路径。',
        },
      }),
      error.issues.some(({ code }) => code === 'custom')
        ? NOTE.unsafeEndpoint
        : `${url} ${json.error_description}`,
    );
  if (withoutSuffix(metadata.issuer) !== withoutSuffix(config.issuer))
    throw withAdvice(
      new AppError('OIDC-DISCOVERY', {
        en: `The provider reports its issuer as ${show(metadata.issuer)}, which differs from the “Issuer” field.`,
        zh: `身份提供方声明的 Issuer 是 ${show(metadata.issuer)}，与“Issuer 地址”不一致。`,
      }),
      `${NOTE.otherIssuer} ${metadata.issuer}`,
    );
  return { config, metadata, clockOffsetMs: Date.parse(date ?? '') - Date.now() || 0 };
}

/** Adds the keys that sign ID tokens. Read them first, so that a failure does not waste a code or refresh token. */
export async function withKeys(provider: Provider): Promise<Provider> {
  const { status, json } = await request(provider.config, provider.metadata.jwks_uri);
  if (!Array.isArray(json.keys) || json.keys.length === 0)
    throw badResponse(`jwks_uri: HTTP ${status}, ${NOTE.noKeys}`);
  return { ...provider, keys: { keys: json.keys } };
}
