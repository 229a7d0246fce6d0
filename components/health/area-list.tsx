'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { FoldRow } from '@/components/ui/fold-row';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Health } from '@/lib/health/types';
import { areaWords, levelWords } from '@/lib/health/words';
import { healthTones } from './tones';

/** What Deck checked and when. An area with an accepted risk is not shown as good. */
export function AreaList({ health: { areas } }: { health: Health }): ReactNode {
  const t = useT();
  return (
    <FoldRow title={t({ en: 'What was checked', zh: '检查范围' })}>
      <p className="max-w-4xl px-4 pt-3 text-muted">
        {t({
          en: 'Health counts each kind of problem once, as soon as Deck finds it. Alerts counts incidents, and only after a rule’s delay. Config → Findings counts every finding in every file, including notes.',
          zh: '健康状况页在发现问题后立即列出，同类问题只计一项。告警页按事件计数，且问题须持续到规则设定的时长。“配置 → 检查结果”则逐个文件、逐条计数，提示也计算在内。',
        })}
      </p>
      <dl className="grid gap-x-10 gap-y-2 px-4 py-3 md:grid-cols-2 xl:grid-cols-3">
        {areas.map(({ area, at, level: worst }) => (
          <div key={area} className="flex items-center justify-between gap-2">
            <dt>{t(areaWords[area])}</dt>
            <dd className="flex items-center gap-2 text-xs text-muted">
              {at ? <Time at={at} /> : null}
              <Badge tone={healthTones[worst ?? 'healthy']}>
                {t(worst ? levelWords[worst] : { en: 'Good', zh: '正常' })}
              </Badge>
            </dd>
          </div>
        ))}
      </dl>
    </FoldRow>
  );
}
