import type { Action } from '@/components/form/use-action';
import type { BetweenReport } from '@/lib/hosts/check-connectivity';
import type { CredentialInput } from '@/lib/hosts/credential-schemas';
import type { OfferedKey } from '@/lib/hosts/host-key';
import type { AddHostsInput } from '@/lib/hosts/schemas';
import type { Text } from '@/lib/text';

/** The server actions of the Hosts page, which passes them in. */
export interface HostActions {
  add: Action<AddHostsInput, string[]>;
  check: Action<{ ids: string[] }, { reached: number; failed: number }>;
  between: Action<{ ids: string[]; ports: string }, BetweenReport>;
  remove: Action<{ id: string }, void>;
  offer: Action<{ ids: string[] }, { keys: OfferedKey[]; silent: { hostId: string; why: Text }[] }>;
  accept: Action<{ keys: { hostId: string; fingerprint: string }[] }, { reached: number; failed: number }>;
  createCredential: Action<CredentialInput, string>;
}
