import type { Remedy, Text } from '@/lib/core/text';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import type { Certificate } from '@/lib/protocols/dolphindb/tls';

/** How a node responded: with this certificate, or unencrypted. */
export type Transport = Certificate | 'plain';

/** What Deck knows about a node when it connects. */
export interface Expectation {
  /** The pinned certificate, or `plain` if an administrator allowed unencrypted logins. */
  trusted?: Transport | undefined;
  /** The configuration enabled HTTPS when the certificate was last seen. */
  wasConfigured: boolean;
  configured: boolean;
  /** The node has not been restarted since its configuration changed. */
  awaitsRestart: boolean;
}

/** `pin`: trust it from now on. `forget`: HTTPS was turned off in the configuration. `block`: send no password. */
export type Trust = 'allow' | 'pin' | 'forget' | 'block';

/** Returns what identifies a transport when an administrator accepts it. */
export const fingerprintOf = (transport: Transport): string =>
  transport === 'plain' ? transport : transport.fingerprint;

/** Decides whether a password may be sent to a node that responded with this transport. */
export function trustOf(
  { trusted, wasConfigured, configured, awaitsRestart }: Expectation,
  seen: Transport,
): Trust {
  if (trusted && fingerprintOf(trusted) === fingerprintOf(seen)) return 'allow';
  const isPinned = trusted !== undefined && trusted !== 'plain';
  if (seen !== 'plain') return !isPinned || seen.verified ? 'pin' : 'block';
  if (isPinned) return wasConfigured && !configured ? 'forget' : 'block';
  // The rolling restart that turns HTTPS on has to sign in to nodes that do not serve it yet.
  return !configured || awaitsRestart ? 'allow' : 'block';
}

/** Explains why no password is sent to a node. */
export function blockedText(node: string, seen: Transport): Text {
  return seen === 'plain'
    ? {
        en: `${node} should use HTTPS but responded without encryption. Deck will not send a password to this node.`,
        zh: `${node} 应使用 HTTPS，但以明文应答。Deck 不会向其发送密码。`,
      }
    : {
        en: `The certificate of ${node} has changed. Deck will not send a password to this node.`,
        zh: `${node} 的证书已变更。Deck 不会向其发送密码。`,
      };
}

const reviewIt: Text = {
  en: 'Ask an administrator to review the certificate on the cluster’s Health page.',
  zh: '请联系管理员在集群的“健康”页核实该证书。',
};

/** Returns DDB-CERTIFICATE or DDB-UNENCRYPTED. */
export function blockedError(node: string, seen: Transport, remedy: Remedy = reviewIt): DdbError {
  return new DdbError(seen === 'plain' ? 'DDB-UNENCRYPTED' : 'DDB-CERTIFICATE', {
    ...blockedText(node, seen),
    ...(seen !== 'plain' && { seen: `SHA-256 ${seen.fingerprint}` }),
    remedy,
  });
}
