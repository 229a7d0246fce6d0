'use client';

import { createContext, type ReactNode, useContext, useMemo } from 'react';
import { hostLabel } from '@/lib/core/names/host-label';

const Context = createContext<ReadonlyMap<string, string>>(new Map());

interface Props {
  /** Names from the Hosts page, never from a spec. */
  hosts: readonly { name: string; address: string }[];
  children: ReactNode;
}

/** Adds hosts to those that the components below can name. */
export function HostNames({ hosts, children }: Props): ReactNode {
  const outer = useContext(Context);
  const names = useMemo(
    () => new Map([...outer, ...hosts.map(({ address, name }) => [address, name] as const)]),
    [outer, hosts],
  );
  return <Context value={names}>{children}</Context>;
}

/** Returns the function that names the host at an address. A host that Deck does not have goes by the address. */
export function useHostName(): (address: string) => string {
  const names = useContext(Context);
  return (address) => names.get(address) ?? address;
}

/** Like `useHostName`, as text with the address beside the name. What is not a host's address stays as it is. */
export function useHostLabel(): (address?: string) => string {
  const nameOf = useHostName();
  return (address = '') => hostLabel({ address, name: nameOf(address) });
}

/** The same text, for a component that renders on the server or has no other use for the hook. */
export function HostLabel({ address }: { address: string | undefined }): ReactNode {
  return useHostLabel()(address);
}

/** A host's name, with the address if that says more. */
export function HostName({ address }: { address: string }): ReactNode {
  const name = useHostName()(address);
  return (
    <>
      {name}
      {name === address ? null : <span className="font-mono text-sm text-muted"> {address}</span>}
    </>
  );
}

/** The hosts as options of a select, whose values are their addresses. */
export function HostOptions({ hosts }: { hosts: readonly { address: string }[] }): ReactNode {
  const nameOf = useHostName();
  return hosts.map(({ address }) => (
    <option key={address} value={address}>
      {nameOf(address) === address ? address : `${nameOf(address)} (${address})`}
    </option>
  ));
}
