'use client';

import { Server } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import { healthWords } from '@/components/monitoring/picture/words';
import { useLiveSummary } from '@/components/monitoring/status/use-live';
import { Badge } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { lazily } from '@/components/ui/lazily';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import { isHeld } from '@/lib/monitoring/overview/cluster-state';
import { isUnavailable } from '@/lib/monitoring/overview/rows';
import { countsAsRunning } from '@/lib/monitoring/status/live-state';
import type { NodeStatus } from '@/lib/monitoring/status/types';

const HostUsage = lazily(() => import('./host-usage'));

export interface TableHost {
  address: string;
  name: string | undefined;
  id: string | undefined;
  /** All of its nodes, including those that the filters hide. */
  nodes: NodeStatus[];
}

interface Props {
  clusterId: string;
  host: TableHost;
  /** Position among all lines, from 0. */
  line: number;
  columnCount: number;
}

/** The heading above a host's nodes: how many are up, and the host's memory and disk. It is as high as a node's row. */
export const HostRow = memo(function HostRow({ clusterId, host, line, columnCount }: Props): ReactNode {
  const t = useT();
  const run = useLiveSummary(clusterId)?.activeRun;
  const { address, name = address, id, nodes } = host;
  const up = nodes.filter(countsAsRunning).length;
  const hasFault = nodes.some((node) => isUnavailable(node) && !isHeld(node, run));
  const isUnchecked = !hasFault && nodes.some(({ health }) => health === 'unknown');
  const words = t(
    isUnchecked
      ? healthWords.unknown.text
      : { en: `${up}/${nodes.length} up`, zh: `${up}/${nodes.length} 在线` },
  );
  return (
    <tr
      data-host={name}
      aria-rowindex={line + 2}
      className={cx('h-(--row)', hasFault ? 'bg-failed-ground' : 'bg-ground')}
    >
      <th scope="row" colSpan={columnCount} className="border-line border-b p-0 font-normal">
        {/* It keeps the visible width, however many columns the table scrolls through. */}
        <div className="sticky left-0 flex w-[100cqw] items-center gap-x-2 whitespace-nowrap px-2.5">
          <Server aria-hidden className="mr-3.5 ml-1 size-4 shrink-0 text-muted max-md:mr-3 max-md:ml-0" />
          <strong className="truncate font-semibold text-sm" title={address}>
            {id ? (
              <Link tabIndex={-1} className="hover:underline" href={`/hosts/${id}`}>
                {name}
              </Link>
            ) : (
              name
            )}
          </strong>
          {hasFault ? <Badge tone="failed">{words}</Badge> : <span className="text-muted">{words}</span>}
          {up > 0 ? <HostUsage clusterId={clusterId} hostId={id} nodes={nodes} /> : null}
        </div>
      </th>
    </tr>
  );
});
