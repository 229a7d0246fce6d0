import { AppError } from '@/lib/core/errors/errors';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import type { Mapping } from '../schemas';
import { type Claims, type Tokens, userInfo } from './client';
import { badResponse, type Provider } from './discovery';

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
  /** What the groups claim looks like, to look up the symptom if it gives no role. */
  evidence: string;
}

/** The endpoint shows which product the provider is. */
const noGroupsClaim = ({ metadata }: Provider) => `${NOTE.noGroupsClaim} ${metadata.authorization_endpoint}`;

function hasSimilar(groups: string[], mappings: Mapping[]): boolean {
  const bare = (name: string) => name.replace(/^.*[/\\]/, '').toLowerCase();
  return groups.some((name) => mappings.some(({ group }) => bare(group) === bare(name)));
}

/** Returns the name and groups of `subject`: from the ID token's claims, and from the UserInfo endpoint where those lack them. */
export async function profileOf(provider: Provider, subject: string, tokens: Tokens): Promise<Profile> {
  const { config, metadata } = provider;
  const sub = subject.slice(subjectOf(provider, '').length);
  let claims = tokens.claims ?? {};
  if (tokens.claims && claims.sub !== sub) throw badResponse('another subject');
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
    const more = await userInfo(provider, tokens, sub);
    if (typeof more !== 'number') claims = { ...more, ...claims };
    else if (lacks(config.groupsClaim)) throw badResponse(`UserInfo: HTTP ${more}`, noGroupsClaim(provider));
  }
  const sent = claimAt(claims, config.groupsClaim);
  const names = [claimAt(claims, config.nameClaim), claims.email, claims.upn, claims.sub];
  const profile = {
    name: names.find((name): name is string => typeof name === 'string' && name !== '') ?? '',
    claims: Object.keys(claims).sort(),
  };
  if (sent === undefined) return { ...profile, evidence: noGroupsClaim(provider) };
  const groups = [sent].flat().filter((group) => typeof group === 'string');
  const evidence = hasSimilar(groups, config.mappings)
    ? NOTE.similarGroup
    : `${NOTE.sentGroups} ${JSON.stringify(sent)}`;
  return { ...profile, groups, evidence };
}
