'use client';

import type { ReactNode } from 'react';
import { Link } from '@/components/ui/link';
import { Time } from '@/components/ui/time';
import { formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { FinishedQuery, GroupBy, QueryGroup, Workload } from '@/lib/workspace/workload/types';
import { totalsWords } from '@/lib/workspace/workload/view/headline';

export interface GroupContext {
  clusterId: string;
  /** Operators can open the accounts. */
  isOperator: boolean;
  seesScripts: boolean;
  workload: Workload;
  by: GroupBy;
}

const code = 'whitespace-pre-wrap wrap-anywhere font-mono text-xs';

/** Leads to a user's limits. A guest has no account. */
export function LimitsLink({ clusterId, isOperator, user }: GroupContext & { user: string }): ReactNode {
  const t = useT();
  if (!isOperator || !user || user === 'guest') return null;
  return (
    <Link
      className="touch inline-block whitespace-nowrap text-sm text-accent underline"
      aria-label={t({ en: `Limits of ${user}`, zh: `${user} 的资源限制` })}
      href={`/clusters/${clusterId}/accounts?user=${encodeURIComponent(user)}#limits`}
    >
      {t({ en: 'Limits', zh: '资源限制' })}
    </Link>
  );
}

function Part({ name, children }: { name: Text; children: ReactNode }): ReactNode {
  return (
    <>
      <dt className="text-muted max-md:mt-2">{useT()(name)}</dt>
      <dd className="wrap-anywhere min-w-0">{children}</dd>
    </>
  );
}

function Example({
  query: { text, tookMs, user, node, startedAt, error },
}: {
  query: FinishedQuery;
}): ReactNode {
  const t = useT();
  const took = formatDuration(tookMs);
  return (
    <>
      <p>
        {t({
          en: `${took}, by ${user} on ${node}, started `,
          zh: `耗时 ${took}，由 ${user} 在 ${node} 上执行，开始于 `,
        })}
        <Time at={startedAt} exact />
      </p>
      <pre className={`${code} mt-1 rounded bg-panel p-2`}>{text}</pre>
      {error ? <p className={`${code} mt-1 text-failed`}>{error}</p> : null}
    </>
  );
}

function beforeWords({ before, change }: QueryGroup): Text {
  if (!before)
    return change === 'new'
      ? { en: 'None.', zh: '没有记录。' }
      : { en: 'Deck has no figures to compare with.', zh: '没有可供对比的数据。' };
  const { en, zh } = totalsWords(before);
  const mean = formatDuration(before.meanMs);
  const longest = formatDuration(before.longestMs);
  return { en: `${en}. Mean ${mean}, longest ${longest}.`, zh: `${zh}。平均 ${mean}，最长 ${longest}。` };
}

/** What an opened row shows. */
export function GroupDetails({ group, ...context }: GroupContext & { group: QueryGroup }): ReactNode {
  const t = useT();
  const isShape = context.by === 'shape';
  return (
    <dl className="grid gap-x-4 py-1 text-sm md:grid-cols-[max-content_minmax(0,1fr)] md:gap-y-2">
      <Part name={{ en: 'Period before', zh: '上一时间段' }}>{t(beforeWords(group))}</Part>
      <Part
        name={isShape ? { en: 'Run by', zh: '执行用户' } : { en: 'Heaviest queries', zh: '耗时最多的查询' }}
      >
        <ul>
          {group.top.map(({ key, count, totalMs }) => (
            <li key={key} className="flex flex-wrap items-baseline gap-x-2">
              <span className={isShape ? undefined : code}>{key}</span>
              <span className="text-muted">{t(totalsWords({ count, totalMs }))}</span>
              {isShape ? <LimitsLink user={key} {...context} /> : null}
            </li>
          ))}
        </ul>
      </Part>
      {group.example || !context.seesScripts ? (
        <Part name={{ en: 'Slowest example', zh: '最慢的一次' }}>
          {group.example ? (
            <Example query={group.example} />
          ) : (
            t({
              en: 'Your role does not show examples, because a query’s values can contain data.',
              zh: '查询中的具体值可能包含业务数据，因此您的角色无法查看示例。',
            })
          )}
        </Part>
      ) : null}
    </dl>
  );
}
