import type { Fields } from '@/components/form/use-fields';
import type { LdapConfig, OidcConfig, ProviderInput } from '@/lib/identity/sign-in/schemas';

/** A provider's form has only its own half of the settings, and names only those. */
export type ProviderValues = ProviderInput<LdapConfig & OidcConfig>;
export type ProviderFields = Fields<ProviderValues>;
