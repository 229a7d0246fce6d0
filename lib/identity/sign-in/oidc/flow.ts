import 'server-only';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { type PublicError, publicError } from '@/lib/core/http/http';
import { returnUrl } from '@/lib/identity/auth/return-url';
import { auditRefusal } from '../audit';
import { signInCookie } from '../cookies';
import { admit } from '../identities';
import { activeProvider } from '../providers';
import { afterFirstStep, signInExpired } from '../steps';
import { withAdvice } from '../symptoms';
import { profileOf, subjectOf } from './claims';
import {
  authorizationUrl,
  type Challenge,
  newChallenge,
  oauthError,
  oauthEvidence,
  redeemCode,
} from './client';
import { discover, type Provider, withKeys } from './discovery';

const started = signInCookie<Challenge & { back: string }>('oidc');
/** The sign-in page shows this, rather than a message in its address that anyone could write. */
export const oidcFailure = signInCookie<PublicError>('oidc_failure');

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
  const back = returnUrl(wanted);
  try {
    const challenge = newChallenge();
    const url = await authorizationUrl(await currentProvider(), challenge);
    await started.write({ ...challenge, back });
    return url.href;
  } catch (error) {
    return failurePage(error, back);
  }
}

async function userOf(query: URLSearchParams, challenge: Challenge): Promise<string> {
  const response = Object.fromEntries(query);
  if (query.has('error'))
    throw withAdvice(
      new AppError('OIDC-DENIED', {
        en: 'The identity provider did not sign you in.',
        zh: '身份提供方未允许您登录。',
        seen: oauthError(response),
      }),
      oauthEvidence(response),
    );
  const provider = await withKeys(await currentProvider());
  const tokens = await redeemCode(provider, query, challenge);
  if ('rejected' in tokens) throw withAdvice(signInExpired(), tokens.rejected);
  const subject = subjectOf(provider, tokens.claims?.sub);
  const { name, groups, claims, evidence } = await profileOf(provider, subject, tokens);
  try {
    const identity = { subject, name, groups: groups ?? [], refreshToken: tokens.refreshToken };
    return await admit({ source: 'oidc', ...identity }, provider.config);
  } catch (error) {
    await auditRefusal(name, 'oidc', error, groups ? { groups } : { claims });
    throw isAppError(error) && error.code === 'SIGN-IN-NO-ROLE' ? withAdvice(error, evidence) : error;
  }
}

/** Handles the provider's redirect. Returns where the browser goes next. */
export async function finishOidc(query: URLSearchParams): Promise<string> {
  const challenge = await started.read();
  const back = returnUrl(challenge?.back);
  try {
    if (!challenge || challenge.state !== query.get('state')) throw signInExpired();
    await started.clear();
    return await afterFirstStep(await userOf(query, challenge), back);
  } catch (error) {
    return failurePage(error, back);
  }
}
