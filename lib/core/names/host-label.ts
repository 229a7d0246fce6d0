import { groupBy } from '@/lib/core/group-by';

interface Host {
  address: string;
  name?: string | undefined;
}

const IP_ADDRESS = /^\d+(\.\d+){3}(:\d+)?$/;

/** Returns a host's name. A default name is only another address, so the given address is used instead. */
export const givenName = ({ address, name = address }: Host): string =>
  IP_ADDRESS.test(name) || name.startsWith(`${address}:`) ? address : name;

/** Returns a host's name, with the address if that says more. */
export function hostLabel(host: Host): string {
  const name = givenName(host);
  return name === host.address ? name : `${name} (${host.address})`;
}

/** Returns hosts by the addresses of their nodes. An address that several hosts use, such as loopback, names none. */
export function byNodeAddress(
  hosts: readonly { name: string; address: string; nodeAddress?: string | null | undefined }[],
): { name: string; address: string }[] {
  return [...groupBy(hosts, ({ address, nodeAddress }) => nodeAddress ?? address)].flatMap(
    ([address, [{ name }, other]]) => (other ? [] : { name, address }),
  );
}
