// What a save replaces. The browser, the server and the audit log must see the same value.
import type { CredentialRow } from './credential-schemas';
import type { HostRow } from './schemas';

type SavedHost = Pick<
  HostRow,
  'name' | 'address' | 'port' | 'nodeAddress' | 'credential' | 'via' | 'nodePorts' | 'allowPlain'
>;

export function savedHost(host: HostRow): SavedHost {
  const { name, address, port, nodeAddress, credential, via, nodePorts, allowPlain } = host;
  return { name, address, port, nodeAddress, credential, via, nodePorts, allowPlain };
}

export const savedHosts = (hosts: HostRow[]): Record<string, SavedHost> =>
  Object.fromEntries(hosts.map((host) => [host.name, savedHost(host)]));

export interface SavedCredential
  extends Pick<CredentialRow, 'name' | 'username' | 'kind' | 'sudo' | 'addresses'> {
  workAs?: string | null;
  secretMark?: string;
}

export function savedCredential({
  name,
  username,
  kind,
  sudo,
  workAs = null,
  addresses,
  secretMark,
}: SavedCredential): SavedCredential {
  return { name, username, kind, sudo, workAs, addresses, secretMark };
}
