'use client';

import { Download } from 'lucide-react';
import { addressOf } from '@/components/form/requests';
import { buttonClass } from '@/components/ui/button';
import { Menu } from '@/components/ui/menu';
import { useT } from '@/lib/core/i18n/client';
import type { LogQuery } from './log-query';

/** Downloads the log file: a link for one node, or a list of links for several. */
export function DownloadMenu({ clusterId, query }: { clusterId: string; query: LogQuery }) {
  const t = useT();
  const [first, ...others] = query.nodes;
  const { kind, via } = query;
  const fileOf = (node: string): string => addressOf('downloadLog', { clusterId, node, kind, via });
  if (!first) return null;
  const label = (
    <>
      <Download aria-hidden className="size-4" />
      {t({ en: 'Download', zh: '下载' })}
    </>
  );
  return others.length === 0 ? (
    <a className={buttonClass()} href={fileOf(first)} download>
      {label}
    </a>
  ) : (
    <Menu label={label} ofActions>
      {query.nodes.map((alias) => (
        <a key={alias} className={`${buttonClass('quiet')} font-mono`} href={fileOf(alias)} download>
          {alias}
        </a>
      ))}
    </Menu>
  );
}
