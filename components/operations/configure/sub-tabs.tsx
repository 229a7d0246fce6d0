'use client';

import { useRequest } from '@/components/form/use-request';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { PageTabs } from '@/components/shell/page-tabs';
import { useT } from '@/lib/core/i18n/client';
import type { NavSection } from '@/lib/search/locate';
import { useConfig } from './config-provider';

/** The pages that edit a cluster's shared files. The first page edits all other files. */
const PAGE_OF_FILE: Record<string, string> = { 'cluster.cfg': 'nodes', 'cluster.nodes': 'setup' };

/** The second row of tabs, with marks for edited config files, and counts of revisions and of drift. */
export function SubTabs({ sections }: { sections: NavSection[] }) {
  const t = useT();
  const { clusterId, drafts } = useConfig();
  const { controllers } = useCapabilities();
  const edited = Object.keys(drafts).map((key) => (controllers && PAGE_OF_FILE[key]) || 'controller');
  const drift = useRequest('getDrift', { clusterId }).data;
  const counts: Record<string, number | undefined> = {
    revisions: useRequest('getConfigHistory', { clusterId }).data?.revisions.length,
    drift: drift && drift.items.filter((item) => !item.ignored).length + (drift.images?.length ?? 0),
  };
  const markOf = (href: string) => {
    const page = href.replace(`/clusters/${clusterId}/config/`, '');
    if (edited.includes(page))
      return (
        <span className="rounded bg-starting-ground px-1.5 text-xs text-starting">
          {t({ en: 'edited', zh: '已修改' })}
        </span>
      );
    return counts[page] ? (
      <span className="rounded bg-raised px-1.5 text-xs text-muted">{counts[page]}</span>
    ) : null;
  };
  return <PageTabs sections={sections} markOf={markOf} secondary />;
}
