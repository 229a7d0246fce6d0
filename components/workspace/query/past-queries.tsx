'use client';

import { useRequest } from '@/components/form/use-request';
import { Badge } from '@/components/ui/badge';
import { Panel } from '@/components/ui/panel';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { PastQuery } from '@/lib/workspace/query/history';

/** The user's earlier queries on this cluster. A click opens one in a new tab. */
export function PastQueries({ clusterId, onPick }: { clusterId: string; onPick: (past: PastQuery) => void }) {
  const t = useT();
  const when = useWhen();
  const { data = [] } = useRequest('listPastQueries', { clusterId });
  return (
    <Panel title={t({ en: 'My history', zh: '我的历史' })}>
      <ul className="max-h-80 divide-y divide-line overflow-y-auto text-sm">
        {data.length === 0 ? (
          <li className="p-3 text-muted">
            {t({
              en: 'Scripts you run appear here, with passwords removed.',
              zh: '执行过的脚本会显示在此处，其中的密码会被移除。',
            })}
          </li>
        ) : null}
        {data.map((past) => (
          <li key={past.id}>
            <button
              type="button"
              className="w-full px-3 py-1.5 text-left hover:bg-raised"
              onClick={() => onPick(past)}
            >
              <span className="line-clamp-2 font-mono text-xs wrap-anywhere">{past.script}</span>
              <span className="text-muted">
                {past.node} · {when.moment(Date.parse(past.at), Date.now())}
              </span>{' '}
              {past.failed ? <Badge tone="failed">{t({ en: 'failed', zh: '失败' })}</Badge> : null}
            </button>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
