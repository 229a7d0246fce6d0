'use server';

import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { checkUsers } from '@/lib/identity/sign-in/check-users';
import { saveProvider, testProvider } from '@/lib/identity/sign-in/configure';
import { LdapInput, OidcInput, TwoFactorPolicy } from '@/lib/identity/sign-in/schemas';
import { saveTwoFactorPolicy } from '@/lib/identity/sign-in/two-factor/policy';
import { resetTwoFactor } from '@/lib/identity/sign-in/two-factor/remove';
import { asChange } from '../../change';

const page = '/settings/sign-in';

export const saveLdapAction = defineAction(
  'administrator',
  LdapInput,
  asChange((input, actor) => saveProvider('ldap', input, actor), `${page}/ldap`),
  { exempt: 'deck-only' },
);

export const saveOidcAction = defineAction(
  'administrator',
  OidcInput,
  asChange((input, actor) => saveProvider('oidc', input, actor), `${page}/oidc`),
  { exempt: 'deck-only' },
);

export const testLdapAction = defineAction(
  'administrator',
  LdapInput,
  (input, { actor }) => testProvider('ldap', input, actor),
  { exempt: 'reads' },
);

export const testOidcAction = defineAction(
  'administrator',
  OidcInput,
  (input, { actor }) => testProvider('oidc', input, actor),
  { exempt: 'reads' },
);

export const checkUsersAction = defineAction(
  'administrator',
  z.object({ provider: z.enum(['ldap', 'oidc']) }),
  asChange(({ provider }) => checkUsers(provider), page),
  { exempt: 'deck-only' },
);

export const saveTwoFactorPolicyAction = defineAction(
  'administrator',
  z.object({ policy: TwoFactorPolicy }),
  asChange(({ policy }, actor) => saveTwoFactorPolicy(policy, actor), page),
  { exempt: 'deck-only' },
);

export const resetTwoFactorAction = defineAction(
  'administrator',
  z.object({ id: z.string() }),
  asChange(({ id }, actor) => resetTwoFactor(id, actor), page),
  { exempt: 'deck-only' },
);
