import 'server-only';
import { randomBytes } from 'node:crypto';
import { wayBack } from '@/lib/auth/return-url';
import { AppError } from '@/lib/errors';
import { type PublicError, publicError } from '@/lib/http';
import { auditRefusal } from '../audit';
import { signInCookie } from '../cookies';
import { admit } from '../identities';
import { activeProvider } from '../providers';
import { afterFirstStep, signInExpired } from '../steps';
import { profileOf, signingKeys, subjectOf, verifyIdToken } from './claims';
import { authorizationUrl, type Challenge, discover, oauthError, type Provider, redeemCode } from './client';

const started = signInCookie<Challenge & { back: string }>('deck.oidc');
/** The sign-in page shows this, rather than a message in its address that anyone could write. */
export const oidcFailure = signInCookie<PublicError>('deck.oidc_failure');

export function newChallenge(): Challenge {
  const random = () => randomBytes(32).toString('base64url');
  return { state: random(), nonce: random(), codeVerifier: random() };
}

async function currentProvider(): Promise<Provider> {
  const config = await activeProvider('oidc');
  if (!config) throw signInExpired();
  return discover(config);
}

async function failurePage(error: unknown, back: string): Promise<string> {
  await oidcFailure.write(publicError(error));
  return `/sign-in?failed=1&back=${encodeURIComponent(back)}`;
}

/** Starts a sign-in at the provider. Returns where the browser goes next. */
export async function startOidc(wanted: unknown): Promise<string> {
  const back = wayBack(wanted);
  try {
    const challenge = newChallenge();
    const url = await authorizationUrl(await currentProvider(), challenge);
    await started.write({ ...challenge, back });
    return url.href;
  } catch (error) {
    return failurePage(error, back);
  }
}

async function userOf(query: URLSearchParams, { nonce, codeVerifier }: Challenge): Promise<string> {
  if (query.has('error'))
    throw new AppError('OIDC-DENIED', {
      en: 'The identity provider did not sign you in.',
      zh: '身份提供方未允许您登录。',
      seen: oauthError(Object.fromEntries(query)),
    });
  const provider = await currentProvider();
  const tokens = await redeemCode(provider, query.get('code') ?? '', codeVerifier);
  if (!tokens) throw signInExpired();
  const verified = await verifyIdToken(provider, await signingKeys(provider), tokens.id_token ?? '', nonce);
  const subject = subjectOf(provider, verified.sub);
  const { name, groups, claims } = await profileOf(provider, subject, verified, tokens);
  try {
    const identity = { subject, name, groups: groups ?? [], refreshToken: tokens.refresh_token };
    return await admit({ source: 'oidc', ...identity }, provider.config.mappings);
  } catch (error) {
    await auditRefusal(name, 'oidc', error, groups ? { groups } : { claims });
    throw error;
  }
}

/** Handles the provider's redirect. Returns where the browser goes next. */
export async function finishOidc(query: URLSearchParams): Promise<string> {
  const challenge = await started.read();
  const back = wayBack(challenge?.back);
  try {
    if (!challenge || challenge.state !== query.get('state')) throw signInExpired();
    await started.clear();
    return await afterFirstStep(await userOf(query, challenge), back);
  } catch (error) {
    return failurePage(error, back);
  }
}
