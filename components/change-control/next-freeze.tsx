'use client';

import { useEffect, useState } from 'react';
import { Time } from '@/components/ui/time';
import { freezesFrom } from '@/lib/change-control/calendar';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { isZone } from '@/lib/core/format/zones';
import { useT } from '@/lib/core/i18n/client';
import { isoDate } from '@/lib/core/input/typed-date';

/** The current or next freeze in the user's own time zone, where a wrong zone in the rules stands out. */
export function NextFreeze({ rules }: { rules: ChangeRules }) {
  const t = useT();
  const [now, setNow] = useState<number>();
  useEffect(() => {
    setNow(Date.now());
    const timer = setInterval(() => setNow(Date.now()), 30_000);
    return () => clearInterval(timer);
  }, []);
  const windows = rules.windows.filter(({ from, to }) => isoDate(from, 'time') && isoDate(to, 'time'));
  if (!now || windows.length + rules.exceptions.length === 0 || !isZone(rules.timeZone)) return null;
  const [freeze] = freezesFrom({ ...rules, windows }, now);
  if (!freeze)
    return (
      <p className="text-muted">
        {t({ en: 'No freeze in the next five weeks.', zh: '未来五周内没有冻结期。' })}
      </p>
    );
  return (
    <p className="text-muted">
      {freeze.from <= now
        ? t({ en: 'Current freeze, in your local time: ', zh: '当前冻结期（本地时间）：' })
        : t({ en: 'Next freeze, in your local time: ', zh: '下一个冻结期（本地时间）：' })}
      <Time at={freeze.from} exact />
      {' – '}
      {freeze.to ? <Time at={freeze.to} exact /> : t({ en: 'more than five weeks ahead', zh: '五周以后' })}
    </p>
  );
}
