import 'server-only';
import { singleton } from '@/lib/core/singleton';

interface Follower {
  /** Clusters, hosts or restart marks have changed. Resolves once they are reloaded. */
  inventory(): Promise<void>;
  /** A cluster's version or licence has changed. */
  facts(clusterId: string): void;
}

const followers = () => singleton('cluster-changes', () => new Set<Follower>());

/** Calls `follower` after Deck itself changes a cluster. Returns a function that unsubscribes. */
export function onOwnChange(follower: Follower): () => void {
  followers().add(follower);
  return () => {
    followers().delete(follower);
  };
}

/** Announces that clusters, hosts or restart marks changed; resolves once listeners have reloaded them. */
export async function inventoryChanged(): Promise<void> {
  await Promise.all([...followers()].map((follower) => follower.inventory()));
}

/** Announces a new version or licence, which are otherwise cached for minutes. */
export function clusterFactsChanged(clusterId: string): void {
  for (const follower of followers()) follower.facts(clusterId);
}
