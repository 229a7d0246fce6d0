import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Credential, Host } from '@/lib/platform/db/generated/client';
import { hostWithCredential, type LoginCredential, type LoginHost } from '@/lib/platform/db/host-login';
import { unseal } from '@/lib/platform/secrets/seal';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import { locationOf } from './address-range';
import { requireAllowedAddress } from './allowed-addresses';
import { mayBecome } from './credential-schemas';
import { dedicatedUserKey } from './dedicated-user';
import { type FoundSudo, foundSudo } from './found-sudo';
import { unstoredAddress } from './unstored-addresses';

const opened = (sealed: string | null, context: string) => (sealed ? unseal(sealed, context) : undefined);

/** Returns a credential's secrets by name. Call it only to mask or compare them; code that connects gets them from `targetFor`. */
export function secretsOf(
  c: Pick<Credential, 'id' | Extract<keyof Credential, `${string}Sealed`>>,
): Partial<Record<'password' | 'privateKey' | 'passphrase' | 'sudoPassword', string>> {
  const context = (field: string) => `credential:${c.id}:${field}`;
  const secrets = {
    password: opened(c.passwordSealed, context('password')),
    privateKey: opened(c.privateKeySealed, context('privateKey')),
    passphrase: opened(c.passphraseSealed, context('passphrase')),
    sudoPassword: opened(c.sudoPasswordSealed, context('sudoPassword')),
  };
  return Object.fromEntries(Object.entries(secrets).filter(([, value]) => value !== undefined));
}

/** Until a password is known to work, Deck sends none. A switch of user is always tried, so that sudo says why it fails. */
function sudoOf({ sudo, workAs }: LoginCredential, found: FoundSudo | undefined): SshTarget['sudo'] {
  if (sudo !== 'auto') return sudo as SshTarget['sudo'];
  if (found === 'password') return found;
  return workAs || (found !== 'none' && found !== 'rejected') ? 'nopasswd' : 'none';
}

export function targetOf(
  host: LoginHost & { credential: LoginCredential },
  via: SshTarget | undefined,
  found?: FoundSudo,
): SshTarget {
  const { credential } = host;
  requireAllowedAddress(credential, [host]);
  const secrets = secretsOf(credential);
  return {
    address: host.address,
    port: host.port,
    username: credential.username,
    sudo: sudoOf(credential, found),
    ...(credential.workAs && { workAs: credential.workAs }),
    ...(found === 'password' && { sudoPassword: secrets.password }),
    ...secrets,
    ...(host.hostKey ? { hostKey: host.hostKey } : {}),
    ...(host.hostKeyType && { hostKeyType: host.hostKeyType }),
    ...(via && { via }),
  };
}

/** Returns a host whose credential may go to its address, for a machine that its pinned key identifies. */
export const provedAt = <T extends LoginHost & { credential: LoginCredential }>(host: T): T => ({
  ...host,
  credential: { ...host.credential, addresses: locationOf(host) },
});

/**
 * Returns the connection details of an inventory host and its jump hosts. Throws HOST-KEY-MISSING until its host
 * key is accepted, and CREDENTIAL-ADDRESS if its credential may not be sent there.
 */
export async function targetFor(hostId: string): Promise<SshTarget> {
  const host = await hostWithCredential(hostId, dedicatedUserKey(hostId));
  if (!host)
    throw new AppError('NOT-FOUND', {
      en: 'This host is no longer in Deck’s list of hosts.',
      zh: '该主机已不在主机列表中。',
    });
  if (!host.hostKey) {
    throw new AppError('HOST-KEY-MISSING', {
      en: `The host key of ${host.address} has not been accepted yet.`,
      zh: `尚未接受 ${host.address} 的主机密钥。`,
      remedy: {
        en: 'On the Hosts page, verify the fingerprint of the SSH host key, then accept the key.',
        zh: '请在“主机”页核对指纹后接受。',
        targets: ['POST /hosts/{hostId}/key/scan', 'POST /hosts/{hostId}/key/accept'],
      },
    });
  }
  const found = host.credential.sudo === 'auto' ? await foundSudo(host.credential.id, hostId) : undefined;
  const address = unstoredAddress(hostId);
  const target = targetOf(address ? provedAt({ ...host, address }) : host, await viaOf(host), found);
  const workAs = target.workAs ?? (mayBecome(target) ? host.dedicatedUser : undefined);
  return workAs ? { ...target, workAs } : target;
}

/** Returns the connection details of this host's jump host, if any. Throws like `targetFor`. */
export async function viaOf({ viaId }: Pick<Host, 'viaId'>): Promise<SshTarget | undefined> {
  return viaId ? targetFor(viaId) : undefined;
}
