// None of these has a path: with any of them, a token's holder could get a session, or lock its owner out.
import 'server-only';
import { z } from 'zod';
import { ChangeOwnPasswordInput, changeOwnPassword } from '@/lib/identity/auth/change-own-password';
import { checkUsers } from '@/lib/identity/sign-in/check-users';
import { savedProvider, saveProvider, testProvider } from '@/lib/identity/sign-in/configure';
import { providerNames, providerView } from '@/lib/identity/sign-in/providers';
import { CodeInput, EnrolInput, LdapInput, OidcInput, TwoFactorPolicy } from '@/lib/identity/sign-in/schemas';
import { enrol, offerAuthenticator, renewRecoveryCodes } from '@/lib/identity/sign-in/two-factor/enrol';
import { saveTwoFactorPolicy, twoFactorPolicy } from '@/lib/identity/sign-in/two-factor/policy';
import { resetTwoFactor, turnOffTwoFactor } from '@/lib/identity/sign-in/two-factor/remove';
import { savedPolicy } from '@/lib/identity/sign-in/words';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { request } from '../request';

const test = { method: 'POST', role: 'administrator', exempt: 'reads' } as const;
const write = { ...test, exempt: 'deck-only' } as const;
const own = { method: 'POST', role: 'viewer', on: 'any', exempt: 'deck-only' } as const;

export const signIn = {
  saveLdap: request({
    ...write,
    audit: 'sign-in.save',
    input: LdapInput,
    replaces: async () => savedProvider(await providerView('ldap')),
    run: (input, actor) => saveProvider('ldap', input, actor),
  }),
  saveOidc: request({
    ...write,
    audit: 'sign-in.save',
    input: OidcInput,
    replaces: async () => savedProvider(await providerView('oidc')),
    run: (input, actor) => saveProvider('oidc', input, actor),
  }),
  testLdap: request({ ...test, input: LdapInput, run: (input, actor) => testProvider('ldap', input, actor) }),
  testOidc: request({ ...test, input: OidcInput, run: (input, actor) => testProvider('oidc', input, actor) }),
  checkUsers: request({
    ...write,
    audit: 'sign-in.check-users',
    input: z.object({ provider: z.enum(['ldap', 'oidc']) }),
    async run({ provider }, actor) {
      const error = await checkUsers(provider);
      await writeAudit(db(), actor, {
        action: 'sign-in.check-users',
        ...about('setting', provider, providerNames[provider]),
        ...(error && { outcome: 'failed', details: { code: error.code, reason: error.text } }),
      });
    },
  }),
  saveTwoFactorPolicy: request({
    ...write,
    audit: 'sign-in.two-factor',
    input: z.object({ policy: TwoFactorPolicy }),
    replaces: async () => savedPolicy(await twoFactorPolicy()),
    run: ({ policy }, actor) => saveTwoFactorPolicy(policy, actor),
  }),
  resetTwoFactor: request({
    ...write,
    audit: 'two-factor.reset',
    input: z.object({ userId: z.string() }),
    run: ({ userId }, actor) => resetTwoFactor(userId, actor),
  }),
  changeOwnPassword: request({
    ...own,
    audit: 'user.change-own-password',
    input: ChangeOwnPasswordInput,
    run: (input, actor) => changeOwnPassword(actor.userId, input, actor),
  }),
  offerAuthenticator: request({
    ...own,
    audit: 'two-factor.enrol',
    subjects: [],
    run: (_input, _actor, { user }) => offerAuthenticator(user),
  }),
  enrolAuthenticator: request({
    ...own,
    audit: 'two-factor.enrol',
    input: EnrolInput,
    run: (input, actor, { user }) => enrol(user, input, actor),
  }),
  renewRecoveryCodes: request({
    ...own,
    audit: 'two-factor.recovery-codes',
    input: CodeInput,
    run: ({ code }, actor) => renewRecoveryCodes(actor.userId, code, actor),
  }),
  turnOffTwoFactor: request({
    ...own,
    audit: 'two-factor.turn-off',
    input: CodeInput,
    run: ({ code }, actor) => turnOffTwoFactor(actor.userId, code, actor),
  }),
};
