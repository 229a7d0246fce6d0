'use client';

import type { ReactNode } from 'react';
import { Notice } from '@/components/ui/notice';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Workload } from '@/lib/workspace/workload/types';
import { gapsOf } from '@/lib/workspace/workload/view/gaps';

/** Warns about what the figures leave out. */
export function Coverage({ workload }: { workload: Workload }): ReactNode {
  const t = useT();
  const { time } = useWhen();
  const gaps = gapsOf(workload, (at) => time(new Date(at)));
  if (gaps.length === 0) return null;
  return (
    <Notice kind="warning" title={t({ en: 'These figures are incomplete', zh: '以下统计不完整' })}>
      <ul className="wrap-anywhere text-sm">
        {gaps.map((gap) => (
          <li key={gap.en}>{t(gap)}</li>
        ))}
      </ul>
    </Notice>
  );
}
