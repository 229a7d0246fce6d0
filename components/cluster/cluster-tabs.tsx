'use client';

import { usePathname } from 'next/navigation';
import { StatusAge } from '@/components/monitoring/status/status-age';
import { PageTabs } from '@/components/shell/page-tabs';
import { cx } from '@/components/ui/cx';
import { lazily } from '@/components/ui/lazily';
import { LinkTabs } from '@/components/ui/link-tabs';
import { useT } from '@/lib/core/i18n/client';
import { locate, type NavSection } from '@/lib/search/locate';

const ClusterFacts = lazily(() => import('./cluster-facts'), <div className="h-6 max-lg:hidden" />);
const LinkedDialog = lazily(() => import('./linked-dialog'));

interface Props {
  clusterId: string;
  name: string;
  sections: NavSection[];
  installDir: string;
  /** Aliases of the nodes that serve HTTPS. */
  https: string[];
  /** Ids of the hosts by address. */
  hostIds: Record<string, string>;
  mayOperate: boolean;
}

/** A cluster's sections, and a second row: the open section's pages, or on Overview the cluster's details. */
export function ClusterTabs({ clusterId, name, sections, installDir, https, hostIds, mayOperate }: Props) {
  const t = useT();
  const path = usePathname();
  const base = `/clusters/${clusterId}`;
  return (
    <>
      {/* On a phone, Overview's answer comes before the tabs, and the status's age only if it is a warning. */}
      <div className="flex max-md:contents print:hidden">
        <div className={cx('md:flex md:grow', path === base && 'max-md:order-1')}>
          <LinkTabs
            label={t({ en: 'Cluster', zh: '集群' })}
            tabs={sections}
            current={locate(sections, path.startsWith('/runs/') ? base + path : path)?.section.href}
          />
        </div>
        <div className="flex items-center border-line max-md:not-has-[.stale]:order-last md:border-b">
          <StatusAge clusterId={clusterId} />
        </div>
      </div>
      {/* The config layout draws this row itself, to mark the pages that have edits. */}
      {path.startsWith(`${base}/config/`) ? null : <PageTabs sections={sections} secondary />}
      {path === base ? (
        <>
          <ClusterFacts clusterId={clusterId} name={name} installDir={installDir} https={https} />
          <LinkedDialog
            clusterId={clusterId}
            name={name}
            https={https}
            hostIds={hostIds}
            mayOperate={mayOperate}
          />
        </>
      ) : null}
    </>
  );
}
