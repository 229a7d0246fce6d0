'use client';

import { usePathname } from 'next/navigation';
import { useRequest } from '@/components/form/use-request';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import type { LinkedProblem } from '@/lib/cluster/records/connection-problems';
import { useT } from '@/lib/core/i18n/client';

/** Warns on every page that Deck has stopped signing in somewhere, and links to the fix. */
export function ConnectionBanner({ initial }: { initial: LinkedProblem[] }) {
  const t = useT();
  const path = usePathname();
  const { data = initial } = useRequest('listConnectionProblems', {}, { initialData: initial });
  // The page on which a problem is fixed shows it itself.
  const [problem, ...more] = data.filter(({ href }) => href.split('#')[0] !== path);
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
