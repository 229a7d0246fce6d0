import { z } from 'zod';
import { roles } from '@/lib/core/access/roles';
import { DisplayName } from '@/lib/core/names/display-name';

export type ProviderId = 'ldap' | 'oidc';

const Line = z.string().trim().max(1000);
const Certificates = z.string().trim().max(100_000);

/** Maps a group to a role: on the listed clusters, or with null on Deck and all clusters. */
const Mapping = z.object({
  group: Line,
  role: z.enum(roles),
  clusterIds: z.array(z.string().max(100)).max(1000).nullable(),
});
export type Mapping = z.infer<typeof Mapping>;
const Mappings = z.array(Mapping).max(200);

/** See `Limits`. */
const limits = {
  pauseAfterHours: z.number().int().min(1).max(720).optional(),
  revokeAfterDays: z.number().int().min(0).max(90).optional(),
};

export const LdapConfig = z.object({
  /** Servers in order of preference, separated by spaces. */
  urls: Line,
  ca: Certificates,
  /** Empty for anonymous searches. */
  bindDn: Line,
  userBase: Line,
  userFilter: Line,
  nameAttribute: Line,
  /** Where to search for groups. Empty: read `memberOf`. */
  groupBase: Line,
  /** The domain in `DOMAIN\name`, for a directory that does not report it. */
  domain: Line.optional(),
  mappings: Mappings,
  ...limits,
});
export type LdapConfig = z.infer<typeof LdapConfig>;

export const OidcConfig = z.object({
  /** The provider's name on the sign-in page. */
  label: DisplayName.max(40),
  issuer: Line,
  ca: Certificates,
  clientId: Line,
  /** Empty: chosen from those that the provider offers. */
  scopes: Line,
  nameClaim: Line,
  groupsClaim: Line,
  askConsent: z.boolean(),
  mappings: Mappings,
  ...limits,
});
export type OidcConfig = z.infer<typeof OidcConfig>;

export interface Configs {
  ldap: LdapConfig;
  oidc: OidcConfig;
}

/** A provider's settings with its bind password or client secret. */
export type WithSecret<Config> = Config & { secret: string };

const form = {
  enabled: z.boolean(),
  /** Empty keeps the stored secret. */
  secret: z.string().max(1000),
  /** Saves even if users lose access. */
  confirmed: z.boolean().optional(),
};
export const LdapInput = z.object({ ...form, config: LdapConfig, testUser: Line.optional() });
export const OidcInput = z.object({ ...form, config: OidcConfig });

export interface ProviderInput<Config> {
  enabled: boolean;
  secret: string;
  confirmed?: boolean;
  config: Config;
  testUser?: string;
}

/** Who must use a second factor. `passwords` exempts OpenID Connect users, whose provider may have its own. */
export const TwoFactorPolicy = z.enum(['optional', 'passwords', 'everyone']);
export type TwoFactorPolicy = z.infer<typeof TwoFactorPolicy>;

export const CodeInput = z.object({ code: z.string().max(100) });

export const EnrolInput = CodeInput.extend({
  ticket: z.string().max(500),
  /** A code of the authenticator that is being replaced, or a recovery code. */
  current: z.string().max(100).optional(),
});
export type EnrolInput = z.infer<typeof EnrolInput>;
