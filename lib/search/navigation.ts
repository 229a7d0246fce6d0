import type { Access } from '@/lib/core/access/access';
import type { Text } from '@/lib/core/text';
import type { NavSection } from './locate';
import { type ClusterScope, offered } from './page';
import { CLUSTER_SECTIONS, DECK_SECTIONS } from './pages';

/** Returns a user's tabs for a cluster, or else their main menu. */
export function navigation(access: Access, t: (text: Text) => string, cluster?: ClusterScope): NavSection[] {
  return (cluster ? CLUSTER_SECTIONS : DECK_SECTIONS).flatMap((section) => {
    const pages = offered(section.pages, access, cluster).map(({ path, label, unlisted }) => ({
      href: path,
      label: t(label),
      ...(unlisted && { unlisted }),
    }));
    const first = pages.find(({ unlisted }) => !unlisted);
    return first ? [{ href: first.href, label: t(section.label), pages }] : [];
  });
}
