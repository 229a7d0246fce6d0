import type { Area } from '../rules';

export default {
  rules: {
    public: [
      'page /sign-in/two-factor',
      'GET /sign-in/oidc',
      'GET /sign-in/oidc/callback',
      'cancelSignInAction',
      'enrolAtSignInAction',
      'secondStepAction',
    ],
    'viewer on any': [
      'page /settings/two-factor',
      'enrolAuthenticatorAction',
      'offerAuthenticatorAction',
      'renewRecoveryCodesAction',
      'turnOffTwoFactorAction',
    ],
    'administrator on deck': [
      'page /settings/sign-in',
      'page /settings/sign-in/ldap',
      'page /settings/sign-in/oidc',
      'checkUsersAction',
      'resetTwoFactorAction',
      'saveLdapAction',
      'saveOidcAction',
      'saveTwoFactorPolicyAction',
      'testLdapAction',
      'testOidcAction',
    ],
  },
} satisfies Area;
