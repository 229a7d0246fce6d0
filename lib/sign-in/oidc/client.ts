import {
  authorizationCodeRequest,
  createAuthorizationURL,
  refreshAccessTokenRequest,
} from 'better-auth/oauth2';
import { z } from 'zod';
import { show } from '@/lib/config/show';
import { env } from '@/lib/env';
import { AppError } from '@/lib/errors';
import { isSafeUrl, type Oidc, type Reply, request } from './request';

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

const Tokens = z.object({
  access_token: z.string(),
  id_token: z.string().optional(),
  refresh_token: z.string().optional(),
});
export type Tokens = z.infer<typeof Tokens>;

/** A provider's settings and what it publishes about itself. */
export interface Provider {
  config: Oidc;
  metadata: z.infer<typeof Metadata>;
}

/** The random values that tie the provider's response to one browser. */
export interface Challenge {
  state: string;
  nonce: string;
  codeVerifier: string;
}

/** The address to register at the provider. */
export const redirectUri = (): string => new URL('/sign-in/oidc/callback', env().DECK_URL).href;

const withoutSuffix = (issuer: string) => issuer.replace(WELL_KNOWN, '').replace(/\/$/, '');

/** Reads the provider's discovery document; throws OIDC-DISCOVERY. */
export async function discover(config: Oidc): Promise<Provider> {
  const url = withoutSuffix(config.issuer) + WELL_KNOWN;
  const { status, json } = await request(config, url);
  const { data: metadata, error } = Metadata.safeParse(json);
  if (!metadata)
    throw new AppError('OIDC-DISCOVERY', {
      en: `${show(url)} is not an OpenID Connect discovery document with HTTPS endpoints.`,
      zh: `${show(url)} 不是有效的 OpenID Connect 发现文档，或其端点未使用 HTTPS。`,
      seen: status === 200 ? error.issues.map(({ path }) => path.join('.')).join(', ') : `HTTP ${status}`,
      remedy: {
        en: 'Copy the issuer URL from the identity provider’s settings. The URL often includes the name of a realm or tenant.',
        zh: '请从身份提供方的设置中复制 Issuer，其中通常包含 realm 或租户。',
      },
    });
  if (withoutSuffix(metadata.issuer) !== withoutSuffix(config.issuer))
    throw new AppError('OIDC-DISCOVERY', {
      en: `The provider reports its issuer as ${show(metadata.issuer)}. Enter that address in the issuer field.`,
      zh: `身份提供方声明的 Issuer 是 ${show(metadata.issuer)}，请填写该地址。`,
    });
  return { config, metadata };
}

export function scopesOf({ config, metadata }: Provider): string[] {
  const offered = metadata.scopes_supported ?? ['profile'];
  const usual = ['profile', 'email', 'groups', 'offline_access'].filter((scope) => offered.includes(scope));
  return [...new Set(['openid', ...(config.scopes ? config.scopes.split(/[\s,]+/) : usual)])];
}

/** Returns the provider's sign-in address, for the code flow with PKCE. */
export async function authorizationUrl(provider: Provider, challenge: Challenge): Promise<URL> {
  const { config, metadata } = provider;
  const scopes = scopesOf(provider);
  return createAuthorizationURL({
    ...challenge,
    id: 'oidc',
    options: { clientId: config.clientId },
    authorizationEndpoint: metadata.authorization_endpoint,
    redirectURI: redirectUri(),
    scopes,
    // The standard lets a provider ignore offline_access without it.
    prompt: config.askConsent && scopes.includes('offline_access') ? 'consent' : undefined,
  });
}

/** Returns an OAuth error response as one line. */
export const oauthError = ({ error, error_description: more }: Record<string, unknown>): string =>
  [error, more]
    .filter(Boolean)
    .map((part) => show(String(part)))
    .join(': ');

function tokensIn({ status, json }: Reply): Tokens | undefined {
  const { data } = Tokens.safeParse(json);
  if (status === 200 && data) return data;
  if (json.error === 'invalid_grant') return undefined;
  const seen = `HTTP ${status} ${oauthError(json)}`;
  if (status === 401 || json.error === 'invalid_client' || json.error === 'unauthorized_client')
    throw new AppError('OIDC-CLIENT', {
      en: 'The provider rejected Deck’s client ID or client secret.',
      zh: '身份提供方拒绝了 Deck 的客户端 ID 或客户端密钥。',
      seen,
      remedy: {
        en: 'Copy the client ID and secret from the provider again. The client must be allowed to use the authorization code and refresh token grants.',
        zh: '请从身份提供方重新复制这两项，并确认该客户端可以使用授权码和刷新令牌模式。',
      },
    });
  throw new AppError('OIDC-RESPONSE', {
    en: 'The provider did not issue tokens.',
    zh: '身份提供方未签发令牌。',
    seen,
  });
}

type Authentication = {
  options: { clientId: string; clientSecret: string };
  authentication: 'basic' | 'post';
};
type Build = (how: Authentication) => Promise<{ body: URLSearchParams; headers: Record<string, string> }>;

/** A client is registered for one of the two ways to send its secret, and discovery does not report which. */
async function requestTokens({ config, metadata }: Provider, build: Build): Promise<Tokens | undefined> {
  const options = { clientId: config.clientId, clientSecret: config.secret };
  const send = async (authentication: Authentication['authentication']) =>
    request(config, metadata.token_endpoint, await build({ options, authentication }));
  const methods = metadata.token_endpoint_auth_methods_supported ?? ['client_secret_basic'];
  if (!methods.includes('client_secret_basic')) return tokensIn(await send('post'));
  const reply = await send('basic');
  const tryPost = reply.json.error === 'invalid_client' && methods.includes('client_secret_post');
  return tokensIn(tryPost ? await send('post') : reply);
}

/** Returns the tokens for an authorization code, or undefined if the provider rejects the code. */
export const redeemCode = (
  provider: Provider,
  code: string,
  codeVerifier: string,
): Promise<Tokens | undefined> =>
  requestTokens(provider, (how) =>
    authorizationCodeRequest({ ...how, code, codeVerifier, redirectURI: redirectUri() }),
  );

/** Returns new tokens, or undefined if the provider rejects the refresh token. */
export const refresh = (provider: Provider, refreshToken: string): Promise<Tokens | undefined> =>
  requestTokens(provider, (how) => refreshAccessTokenRequest({ ...how, refreshToken }));
