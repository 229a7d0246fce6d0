'use client';

import { Download } from 'lucide-react';
import { addressOf } from '@/components/form/requests';
import { buttonClass } from '@/components/ui/button';
import { useT } from '@/lib/core/i18n/client';
import type { LogQuery } from './log-query';

/** Downloads the log file: a link for one node, or a list of links for several. */
export function DownloadMenu({ clusterId, query }: { clusterId: string; query: LogQuery }) {
  const t = useT();
  const [first, ...others] = query.nodes;
  const word = t({ en: 'Download', zh: '下载' });
  const { kind, via } = query;
  const fileOf = (node: string): string => addressOf('downloadLog', { clusterId, node, kind, via });
  if (!first) return null;
  if (others.length === 0) {
    return (
      <a className={buttonClass()} href={fileOf(first)} download>
        <Download aria-hidden className="size-4" />
        {word}
      </a>
    );
  }
  return (
    <details className="relative">
      <summary className={`${buttonClass()} list-none`}>
        <Download aria-hidden className="size-4" />
        {word}
      </summary>
      <ul className="absolute top-full right-0 z-20 mt-1 min-w-40 rounded border border-line-strong bg-panel py-1 shadow-lg">
        {query.nodes.map((alias) => (
          <li key={alias}>
            <a className="block px-3 py-1 font-mono text-sm hover:bg-raised" href={fileOf(alias)} download>
              {alias}
            </a>
          </li>
        ))}
      </ul>
    </details>
  );
}
