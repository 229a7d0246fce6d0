'use client';

import { type ReactNode, useState } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { useShortList } from '@/components/ui/short-list';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { RestoreOffer, WayBack } from '@/lib/runs/result';

const RestoreDialog = lazily(() => import('./restore-dialog'));

interface Props {
  clusterId: string;
  dropped: WayBack;
  mayOperate: boolean;
}

/** Says where a drop's partitions are, and offers to restore exactly those. */
export function DroppedPartitions({ clusterId, dropped, mayOperate }: Props): ReactNode {
  const t = useT();
  const [chosen, setChosen] = useState<RestoreOffer>();
  const list = useShortList([...dropped.restores, ...dropped.older], { size: 5 });
  return (
    <>
      <p className="wrap-anywhere">{t(dropped.text)}</p>
      <ul className="flex flex-col gap-1 empty:hidden">
        {list.shown.map((offer) => {
          const { pointId, database, table, partitions } = offer;
          const range = [...new Set([partitions[0], partitions.at(-1)])].join(' … ');
          return (
            <li key={`${pointId} ${table} ${range}`} className="flex flex-wrap items-center gap-2">
              <span className="wrap-anywhere">
                <span className="font-mono text-sm">
                  {database}/{table}
                </span>
                {t({
                  en: `: ${counted(partitions.length, 'partition')} (${range})`,
                  zh: `：${partitions.length} 个分区（${range}）`,
                })}
              </span>
              {dropped.older.includes(offer) ? (
                <Badge tone="attention">{t({ en: 'may be older', zh: '可能较旧' })}</Badge>
              ) : null}
              {mayOperate ? (
                <Button small onClick={() => setChosen(offer)}>
                  {t({ en: 'Restore these partitions…', zh: '恢复这些分区…' })}
                </Button>
              ) : null}
            </li>
          );
        })}
      </ul>
      {list.footer}
      {chosen ? (
        <RestoreDialog
          clusterId={clusterId}
          pointId={chosen.pointId}
          part={chosen}
          onClose={() => setChosen(undefined)}
        />
      ) : null}
    </>
  );
}
