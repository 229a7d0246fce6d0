import { resolveInstallations, type StoredInstallation, storedOf } from '@/lib/cluster/records/layout';
import { type ResolvedCluster, resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { diffOf } from '@/lib/cluster/revisions/file-locations';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import type { ConfigDocument } from '@/lib/core/config/document';
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import { addressAfter, isInPlace } from '@/lib/core/topology/change-sites';

/**
 * Returns the cluster after a node change. `hosts` are its current and joining hosts; for `earlier`, see `carried`.
 * Throws the errors of `resolveLayout`.
 */
export function changedCluster(
  before: ResolvedCluster,
  nodeChange: NodeChange,
  hosts: ResolvedCluster['hosts'],
  earlier?: StoredInstallation[],
): ResolvedCluster {
  const spec = changedSpec(before.spec, nodeChange);
  if (isInPlace(nodeChange)) {
    const now = before.hosts.map(({ id, address }) => ({ id, address: addressAfter(nodeChange, address) }));
    return {
      ...before,
      spec,
      hosts: now,
      installations: resolveInstallations(before.installations.map(storedOf), spec, now),
    };
  }
  const own = spec.hosts.flatMap(({ address }) => hosts.find((host) => host.address === address) ?? []);
  return resolveLayout({ ...before, spec }, own, earlier);
}

/** Returns how a node change affects each config file: `was` before, `is` after. */
export function changesOf(
  [before, was]: [ResolvedCluster, ConfigDocument[]],
  [after, is]: [ResolvedCluster, ConfigDocument[]],
): DocumentDiff[] {
  const textIn = (documents: ConfigDocument[], key: string) =>
    documents.find((document) => document.key === key)?.text;
  const changed = is.filter(({ key, text }) => textIn(was, key) !== text);
  const gone = was.filter(({ key }) => textIn(is, key) === undefined);
  return [
    ...changed.map(({ key, text }) => diffOf(after, key, textIn(was, key) ?? '', text)),
    ...gone.map(({ key, text }) => diffOf(before, key, text, '')),
  ];
}
