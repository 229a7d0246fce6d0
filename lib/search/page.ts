import { type Access, can, highestRole } from '@/lib/core/access/access';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import type { Text } from '@/lib/core/text';
import type { LayoutCapabilities } from '@/lib/core/topology/roles';

interface Limits {
  /** The least role on the page's cluster, or else on Deck. */
  role?: RoleName;
  /** The role on one cluster is enough for this page of Deck. */
  onAnyCluster?: boolean;
  needs?: keyof LayoutCapabilities;
  lacks?: keyof LayoutCapabilities;
  /** The search finds it, but it has a tab only while it is open. */
  unlisted?: boolean;
}

export interface Page extends Limits {
  path: string;
  label: Text;
  /** Synonyms for the search, in both languages, with spaces between them. */
  words: string;
}

/** Pages that serve one task. The section's link opens the first. */
export interface Section {
  label: Text;
  pages: Page[];
}

export interface ClusterScope {
  id: string;
  capabilities: LayoutCapabilities;
}

export function page(path: string, label: Text, words: string, limits?: Limits): Page {
  return { path, label, words, ...limits };
}

/** Returns the pages of a cluster, or else of Deck, that the user may open, with their full paths. */
export function offered(pages: Page[], access: Access, cluster?: ClusterScope): Page[] {
  if (!cluster)
    return pages.filter(
      ({ role, onAnyCluster }) =>
        !role || (onAnyCluster ? hasRole(highestRole(access), role) : can(access, role)),
    );
  const { id, capabilities } = cluster;
  return pages
    .filter(({ role = 'viewer' }) => can(access, role, id))
    .filter(({ needs, lacks }) => (!needs || capabilities[needs]) && !(lacks && capabilities[lacks]))
    .map((each) => ({ ...each, path: `/clusters/${id}${each.path}` }));
}
