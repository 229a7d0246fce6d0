import * as openid from 'openid-client';
import { z } from 'zod';
import { env } from '@/lib/core/env';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { withAdvice } from '../symptoms';
import { badResponse, type Provider } from './discovery';
import { type Reply, request } from './request';

export const CLOCK_TOLERANCE_S = 120;
/** Only algorithms with a public key. Some providers list fewer than they use. */
const ALGORITHMS = ['RS', 'PS', 'ES']
  .flatMap((family) => [`${family}256`, `${family}384`, `${family}512`])
  .concat('EdDSA', 'Ed25519');

/** What Deck needs of a token response. openid-client would reject some providers for the other fields. */
const TokenResponse = z.object({
  access_token: z.string(),
  id_token: z.string().nullish(),
  refresh_token: z.string().nullish(),
});

export type Claims = Record<string, unknown>;

export interface Tokens {
  accessToken: string;
  refreshToken?: string;
  /** The verified claims of the ID token, if there is one. */
  claims?: Claims;
}

/** The provider's reason for rejecting a code or a refresh token. */
export interface Rejection {
  rejected: string;
}

/** The random values that tie the provider's response to one browser. */
export interface Challenge {
  state: string;
  nonce: string;
  codeVerifier: string;
}

export const newChallenge = (): Challenge => ({
  state: openid.randomState(),
  nonce: openid.randomNonce(),
  codeVerifier: openid.randomPKCECodeVerifier(),
});

/** The address to register at the provider. */
export const redirectUri = (): string => new URL('/sign-in/oidc/callback', env().DECK_URL).href;

export function scopesOf({ config, metadata }: Provider): string[] {
  const offered = metadata.scopes_supported ?? ['profile'];
  const usual = ['profile', 'email', 'groups', 'offline_access'].filter((scope) => offered.includes(scope));
  return [...new Set(['openid', ...(config.scopes ? config.scopes.split(/[\s,]+/) : usual)])];
}

/** Sets openid-client up with Deck's transport. `respond` decides what the library sees of each reply. */
function clientOf(
  { config, metadata, keys }: Provider,
  respond = (reply: Reply) => Response.json(reply.json),
  authentication?: openid.ClientAuth,
): openid.Configuration {
  const client = new openid.Configuration(
    { ...metadata, id_token_signing_alg_values_supported: ALGORITHMS },
    config.clientId,
    { [openid.clockTolerance]: CLOCK_TOLERANCE_S },
    authentication,
  );
  client[openid.customFetch] = async (url, { body, headers }) =>
    respond(
      await request(config, url, { body: body instanceof URLSearchParams ? body : undefined, headers }),
    );
  // Discovery has checked the endpoints, and allows HTTP on loopback.
  openid.allowInsecureRequests(client);
  openid.enableNonRepudiationChecks(client);
  if (keys) openid.setJwksCache(client, { jwks: keys, uat: Math.floor(Date.now() / 1000) });
  return client;
}

/** Returns what openid-client threw as an AppError. Only its message is kept, because its causes hold tokens. */
function explain(what: string, error: unknown): AppError {
  const reason =
    (error as Error).cause instanceof Error ? ((error as Error).cause as Error) : (error as Error);
  return isAppError(reason) ? reason : badResponse(`${what}: ${show(reason.message)}`);
}

/** Returns the provider's sign-in address, for the code flow with PKCE. */
export async function authorizationUrl(provider: Provider, challenge: Challenge): Promise<URL> {
  const scopes = scopesOf(provider);
  return openid.buildAuthorizationUrl(clientOf(provider), {
    redirect_uri: redirectUri(),
    scope: scopes.join(' '),
    state: challenge.state,
    nonce: challenge.nonce,
    code_challenge: await openid.calculatePKCECodeChallenge(challenge.codeVerifier),
    code_challenge_method: 'S256',
    // The standard lets a provider ignore offline_access without it.
    ...(provider.config.askConsent && scopes.includes('offline_access') && { prompt: 'consent' }),
  });
}

/** Returns an OAuth error response as one line. */
export const oauthError = ({ error, error_description: more }: Claims): string =>
  [error, more]
    .filter(Boolean)
    .map((part) => show(String(part)))
    .join(': ');

/** Returns an OAuth error response in full, to look up its symptom. */
export const oauthEvidence = (response: Claims): string => `${response.error} ${response.error_description}`;

/** Returns the rejection of a code or refresh token. Throws for every other refusal. */
function rejectionIn({ status, json }: Reply): Rejection {
  const evidence = oauthEvidence(json);
  const seen = `HTTP ${status} ${oauthError(json)}`;
  // AD FS can report a wrong secret as invalid_grant.
  const isClient = /^(invalid|unauthorized)_client |MSIS9622/.test(evidence);
  if (json.error === 'invalid_grant' && !isClient) return { rejected: evidence };
  const error =
    status === 401 || isClient
      ? new AppError('OIDC-CLIENT', {
          en: 'The provider rejected Deck’s client ID or client secret.',
          zh: '身份提供方拒绝了 Deck 的客户端 ID 或客户端密钥。',
          seen,
          remedy: {
            en: 'Copy the client ID and secret from the provider again. The client must be allowed to use the authorization code and refresh token grants.',
            zh: '请从身份提供方重新复制这两项，并确认该客户端可以使用授权码和刷新令牌模式。',
          },
        })
      : new AppError('OIDC-RESPONSE', {
          en: 'The provider did not issue tokens.',
          zh: '身份提供方未签发令牌。',
          seen,
        });
  throw withAdvice(error, evidence);
}

/** openid-client also escapes `-`, `_` and `.`, which fails at providers that do not decode the header. */
function basicAuthentication(clientId: string, secret: string): openid.ClientAuth {
  const encode = (text: string) => new URLSearchParams({ v: text }).toString().slice(2);
  return (_server, _client, _body, headers) =>
    headers.set('authorization', `Basic ${btoa(`${encode(clientId)}:${encode(secret)}`)}`);
}

type Grant = (
  client: openid.Configuration,
) => Promise<openid.TokenEndpointResponse & openid.TokenEndpointResponseHelpers>;

/** Returns verified tokens, or the reply that has none. `keep` gets a new refresh token even if verification fails. */
async function tryGrant(
  provider: Provider,
  authentication: openid.ClientAuth,
  grant: Grant,
  keep?: (refreshToken: string) => Promise<unknown>,
): Promise<Tokens | Reply> {
  let first: Reply | undefined;
  let issued: z.infer<typeof TokenResponse> | undefined;
  const respond = (reply: Reply) => {
    // Later requests read the signing keys again.
    if (first) return Response.json(reply.json);
    first = reply;
    issued = reply.status === 200 ? TokenResponse.safeParse(reply.json).data : undefined;
    const { access_token, id_token } = issued ?? {};
    return Response.json({ access_token, id_token: id_token || undefined, token_type: 'bearer' });
  };
  try {
    const tokens = await grant(clientOf(provider, respond, authentication));
    const claims = tokens.claims();
    if (claims?.azp !== undefined && claims.azp !== provider.config.clientId) throw new Error('wrong azp');
    return { accessToken: tokens.access_token, refreshToken: issued?.refresh_token || undefined, claims };
  } catch (error) {
    if (first && !issued) return first;
    throw explain('ID token', error);
  } finally {
    if (issued?.refresh_token) await keep?.(issued.refresh_token);
  }
}

/** A client is registered for one of the two ways to send its secret, and discovery does not report which. */
async function requestTokens(
  provider: Provider,
  grant: Grant,
  keep?: (refreshToken: string) => Promise<unknown>,
): Promise<Tokens | Rejection> {
  const { clientId, secret } = provider.config;
  const methods = provider.metadata.token_endpoint_auth_methods_supported ?? ['client_secret_basic'];
  const post = () => tryGrant(provider, openid.ClientSecretPost(secret), grant, keep);
  let result: Tokens | Reply;
  if (methods.includes('client_secret_basic')) {
    result = await tryGrant(provider, basicAuthentication(clientId, secret), grant, keep);
    if ('json' in result && result.json.error === 'invalid_client' && methods.includes('client_secret_post'))
      result = await post();
  } else result = await post();
  return 'json' in result ? rejectionIn(result) : result;
}

/** Returns the tokens for the provider's redirect, whose query is `response`. Throws OIDC-CLIENT and OIDC-RESPONSE. */
export const redeemCode = (
  provider: Provider,
  response: URLSearchParams,
  { state, nonce, codeVerifier }: Challenge,
): Promise<Tokens | Rejection> =>
  requestTokens(provider, (client) =>
    openid.authorizationCodeGrant(client, new URL(`?${response}`, redirectUri()), {
      expectedState: state,
      expectedNonce: nonce,
      pkceCodeVerifier: codeVerifier,
    }),
  );

/** Returns new tokens. `keep` must store a new refresh token, because the provider may no longer accept the old one. */
export const refresh = (
  provider: Provider,
  refreshToken: string,
  keep: (refreshToken: string) => Promise<unknown>,
): Promise<Tokens | Rejection> =>
  requestTokens(provider, (client) => openid.refreshTokenGrant(client, refreshToken), keep);

/** Returns the claims of the UserInfo endpoint about `sub`, or the HTTP status with which it refused. */
export async function userInfo(provider: Provider, tokens: Tokens, sub: string): Promise<Claims | number> {
  let status = 200;
  const client = clientOf(provider, (reply) => {
    status = reply.status;
    return Response.json(status === 200 ? reply.json : {});
  });
  try {
    return await openid.fetchUserInfo(client, tokens.accessToken, sub);
  } catch (error) {
    if (status !== 200) return status;
    throw explain('UserInfo', error);
  }
}
