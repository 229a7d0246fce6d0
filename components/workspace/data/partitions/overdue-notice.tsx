'use client';

import type { ReactNode } from 'react';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { bytesIn } from '@/lib/partitions/ages/bars';
import type { Overdue } from '@/lib/partitions/ages/types';
import { bytesWords, sizeWords } from './words';

interface Props {
  overdue: Overdue;
  isPartial: boolean;
  action: ReactNode;
}

export function OverdueNotice({ overdue, isPartial, action }: Props) {
  const t = useT();
  const all = sizeWords(overdue, isPartial);
  const part = bytesWords(bytesIn(overdue.overlooked), isPartial);
  const isOverlooked = overdue.overlooked.partitions > 0;
  const which =
    overdue.overlooked.partitions === overdue.partitions
      ? { en: 'this data', zh: '这些数据' }
      : { en: `the oldest part (${part.en})`, zh: `其中最早的部分（${part.zh}）` };
  return (
    <Notice
      kind={isOverlooked ? 'warning' : 'info'}
      title={t({
        en: `Past its retention, but still here: ${all.en}`,
        zh: `已超过保留时间但尚未删除：${all.zh}`,
      })}
      action={action}
    >
      {t(
        isOverlooked
          ? {
              en: `DolphinDB looks only ten days back from the retention limit, so it will never delete ${which.en}.`,
              zh: `DolphinDB 只清理保留期限之前 10 天内的分区，因此${which.zh}不会被自动删除。`,
            }
          : {
              en: 'DolphinDB should delete this data at its next check.',
              zh: 'DolphinDB 应会在下次检查时删除这些数据。',
            },
      )}
    </Notice>
  );
}
