'use client';

import { usePathname, useRouter } from 'next/navigation';
import { useEffect, useState } from 'react';
import { read } from '@/components/form/requests';
import { useAlertCounts } from '@/components/monitoring/status/use-live';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import type { LinkedProblem } from '@/lib/cluster/records/connection-problems';
import { useT } from '@/lib/core/i18n/client';

/** Warns on every page that Deck has stopped signing in somewhere, and links to the fix. */
export function ConnectionBanner({ initial }: { initial: LinkedProblem[] }) {
  const t = useT();
  const path = usePathname();
  const router = useRouter();
  // The page on which a problem is fixed shows it itself.
  const isElsewhere = ({ href }: LinkedProblem): boolean => href.split('#')[0] !== path;
  const trigger = useAlertCounts().open;
  const [first] = useState(trigger);
  const [fetched, setFetched] = useState<{ over: LinkedProblem[]; problems: LinkedProblem[] }>();
  const [hasMoved, setMoved] = useState(false);
  if (trigger !== first && !hasMoved) setMoved(true);
  // Each problem raises an alert, so a change in the live alert count triggers a refetch.
  // biome-ignore lint/correctness/useExhaustiveDependencies: `trigger` is the reason to fetch
  useEffect(() => {
    if (!hasMoved) return;
    const stale = new AbortController();
    read('listConnectionProblems', {}, stale.signal)
      .then((problems) => {
        setFetched({ over: initial, problems });
        if (!problems.every(isElsewhere)) router.refresh();
      })
      .catch(() => undefined);
    return () => stale.abort();
  }, [trigger, hasMoved]);
  const [problem, ...more] = (fetched?.over === initial ? fetched.problems : initial).filter(isElsewhere);
  if (!problem) return null;
  return (
    <div className="mb-4">
      <Notice
        kind="warning"
        title={t({ en: 'Some logins are paused', zh: '部分登录已暂停' })}
        action={
          <Link className={buttonClass('primary', true)} href={problem.href}>
            {t({ en: 'Fix', zh: '去处理' })}
          </Link>
        }
      >
        {t(problem.message)}
        {more.length > 0 ? t({ en: ` And ${more.length} more.`, zh: `另有 ${more.length} 项。` }) : null}
      </Notice>
    </div>
  );
}
