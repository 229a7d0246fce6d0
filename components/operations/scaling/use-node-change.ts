'use client';

import { useMemo } from 'react';
import { useTabState } from '@/components/form/use-tab-state';
import { siteOf } from '@/lib/core/config/site';
import type { NewNode, NodeChange } from '@/lib/core/topology/change-nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';

const nothing: NodeChange = { hosts: [], add: [], remove: [] };

/** Drops the lines of nodes that the change no longer adds. */
const withOwnLines = ({ settings, ...rest }: NodeChange): NodeChange => {
  const left = settings?.filter(({ qualifier }) => rest.add.some(({ alias }) => alias === qualifier));
  return left?.length ? { ...rest, settings: left } : rest;
};

/** Drops the parts of a saved change that have since been applied or become impossible. */
function stillOpen(nodeChange: NodeChange, spec: ClusterSpec): NodeChange {
  if (nodeChange.ha && spec.ha) return nothing;
  const known = new Set(spec.nodes.map(({ alias }) => alias));
  const there = new Set(spec.nodes.map(siteOf));
  if (nodeChange.addresses && nodeChange.add.some((node) => there.has(siteOf(node)))) return nothing;
  const leaves = (alias: string) => nodeChange.remove.includes(alias);
  const isOpen = (node: NewNode) => (leaves(node.alias) ? !there.has(siteOf(node)) : !known.has(node.alias));
  const arrived = nodeChange.add.filter((node) => !isOpen(node)).map(({ alias }) => alias);
  const own = new Set(spec.hosts.map(({ address }) => address));
  return {
    ...nodeChange,
    hosts: nodeChange.hosts.filter(({ address }) => !own.has(address)),
    add: nodeChange.add.filter(isOpen),
    remove: nodeChange.remove.filter((alias) => known.has(alias) && !arrived.includes(alias)),
  };
}

/** The pending node change, stored in the browser tab so that it survives navigation. */
export function useNodeChange(clusterId: string, spec: ClusterSpec) {
  const { value, update } = useTabState(`deck-setup:${clusterId}`, nothing);
  const nodeChange = useMemo(() => withOwnLines(stillOpen(value, spec)), [value, spec]);
  const change = (next: NodeChange): void => update(() => next);
  return {
    nodeChange,
    isEmpty: nodeChange.add.length + nodeChange.remove.length === 0,
    clear: () => change(nothing),
    replace: change,
    /**
     * Drops a node from the change, so that it is neither removed nor added. A high availability change is
     * discarded as a whole, and so is a change of addresses.
     */
    keep: (alias: string) => {
      const add = nodeChange.add.filter((node) => node.alias !== alias);
      if (nodeChange.ha || nodeChange.addresses?.length || (nodeChange.addresses && add.length === 0))
        return change(nothing);
      change({
        ...nodeChange,
        add,
        remove: nodeChange.remove.filter((each) => each !== alias),
        hosts: nodeChange.hosts.filter(({ address }) => add.some((n) => n.host === address)),
      });
    },
  };
}
