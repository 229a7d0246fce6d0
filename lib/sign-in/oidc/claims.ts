import { createLocalJWKSet, type JSONWebKeySet, jwtVerify } from 'jose';
import { show } from '@/lib/config/show';
import { AppError } from '@/lib/errors';
import type { Provider, Tokens } from './client';
import { request } from './request';

type Claims = Record<string, unknown>;
export type Keys = ReturnType<typeof createLocalJWKSet>;

const badResponse = (seen: string) =>
  new AppError('OIDC-RESPONSE', {
    en: 'Deck could not verify the sign-in response from the identity provider.',
    zh: 'Deck 无法验证身份提供方的响应。',
    seen,
    remedy: {
      en: 'Check that the clocks of Deck and the identity provider agree. Also check that the provider signs ID tokens with an algorithm such as RS256 and publishes the public key.',
      zh: '请确认 Deck 与身份提供方的时钟一致，且 ID 令牌使用已公开的密钥签名（如 RS256）。',
    },
  });

/** Reads the keys that sign the provider's ID tokens. */
export async function signingKeys({ config, metadata }: Provider): Promise<Keys> {
  const { status, json } = await request(config, metadata.jwks_uri);
  if (!Array.isArray(json.keys) || json.keys.length === 0)
    throw badResponse(`jwks_uri: HTTP ${status}, no keys`);
  return createLocalJWKSet(json as unknown as JSONWebKeySet);
}

/** Verifies signature, issuer, audience, expiry and, at sign-in, the nonce. Throws OIDC-RESPONSE. */
export async function verifyIdToken(
  { config, metadata }: Provider,
  keys: Keys,
  token: string,
  nonce?: string,
): Promise<Claims> {
  const { payload } = await jwtVerify(token, keys, {
    issuer: metadata.issuer,
    audience: config.clientId,
    requiredClaims: ['sub', 'exp'],
    clockTolerance: 120,
  }).catch((error: Error) => {
    throw badResponse(`ID token: ${show(error.message)}`);
  });
  if (nonce !== undefined && payload.nonce !== nonce) throw badResponse('ID token: wrong nonce');
  if (payload.azp !== undefined && payload.azp !== config.clientId) throw badResponse('ID token: wrong azp');
  return payload;
}

/** Reads a claim by its name, or by a path such as `realm_access.roles`. */
const claimAt = (claims: Claims, name: string): unknown =>
  claims[name] ??
  name.split('.').reduce<unknown>((value, key) => (value as Claims | undefined)?.[key], claims);

export const subjectOf = ({ metadata }: Provider, sub: unknown): string => `${metadata.issuer} ${sub}`;

interface Profile {
  name: string;
  /** Undefined if the provider sent no groups claim. */
  groups?: string[];
  /** The names of all claims, to help an administrator find the right one. */
  claims: string[];
}

/** Returns the name and groups of `subject`: from the ID token's claims, and from the UserInfo endpoint where those lack them. */
export async function profileOf(
  provider: Provider,
  subject: string,
  fromIdToken: Claims | undefined,
  tokens: Tokens,
): Promise<Profile> {
  const { config, metadata } = provider;
  let claims = fromIdToken ?? {};
  const verify = ({ sub }: Claims) => {
    if (subjectOf(provider, sub) !== subject) throw badResponse('another subject');
  };
  if (fromIdToken) verify(fromIdToken);
  if ((claims._claim_names as Claims | undefined)?.[config.groupsClaim])
    throw new AppError('OIDC-GROUPS', {
      en: 'The identity provider left the user’s groups out of the ID token, because the user is in too many groups.',
      zh: '该用户所属的组过多，身份提供方未将其写入令牌。',
      remedy: {
        en: 'Configure the identity provider to send only the user groups that are assigned to the Deck application.',
        zh: '请将身份提供方配置为仅发送已分配给 Deck 的用户组。',
      },
    });
  const lacks = (name: string) => claimAt(claims, name) === undefined;
  if (metadata.userinfo_endpoint && (lacks(config.groupsClaim) || lacks(config.nameClaim))) {
    const headers = { authorization: `Bearer ${tokens.access_token}` };
    const { status, json } = await request(config, metadata.userinfo_endpoint, { headers });
    if (status === 200) {
      verify(json);
      claims = { ...json, ...claims };
    } else if (lacks(config.groupsClaim)) throw badResponse(`UserInfo: HTTP ${status}`);
  }
  const groups = claimAt(claims, config.groupsClaim);
  const names = [claimAt(claims, config.nameClaim), claims.email, claims.upn, claims.sub];
  return {
    name: names.find((name): name is string => typeof name === 'string' && name !== '') ?? '',
    groups: groups === undefined ? undefined : [groups].flat().filter((group) => typeof group === 'string'),
    claims: Object.keys(claims).sort(),
  };
}
