import type { Text } from '@/lib/core/text';

/** Equally good matches are listed in this order. */
export const HIT_KINDS = ['cluster', 'page', 'action', 'host', 'node', 'table', 'parameter'] as const;
export type HitKind = (typeof HIT_KINDS)[number];

export const MAX_QUERY_LENGTH = 200;

export interface Hit {
  kind: HitKind;
  title: Text;
  /** The cluster, database or address that tells equal titles apart. */
  detail: string;
  href: string;
}

export interface Matches {
  hits: Hit[];
  /** How many further matches were left out. */
  more: number;
}

export interface SearchResult extends Matches {
  /** Tables are still being listed, so the same search may soon find more. */
  isListing: boolean;
  /** Names of the clusters whose tables cannot be listed now. Their last list, if any, was searched. */
  unlisted: string[];
}

export interface SearchedCluster {
  id: string;
  name: string;
  deployed: boolean;
  nodes: readonly { alias: string; role: string; host: string; port: number }[];
  databases: { path: string; tables: string[] }[];
}

export interface Inventory {
  clusters: SearchedCluster[];
  hosts: { id: string; name: string; address: string }[];
}
