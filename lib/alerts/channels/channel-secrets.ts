import 'server-only';
import { unseal } from '@/lib/platform/secrets/seal';

/** A channel's secrets: a webhook's address and signing key, or a mailbox's password. */
export interface ChannelSecrets {
  url?: string;
  secret?: string;
  password?: string;
}

export const sealContext = (id: string) => `alert-channel:${id}`;

/** Decrypts a channel's secrets. Throws SECRET-UNREADABLE. */
export function openSecrets(channel: { id: string; secretSealed: string | null }): ChannelSecrets {
  if (!channel.secretSealed) return {};
  return JSON.parse(unseal(channel.secretSealed, sealContext(channel.id))) as ChannelSecrets;
}
