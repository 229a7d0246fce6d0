'use client';

import { useState } from 'react';
import { shownError } from '@/components/form/use-request';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import type { RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import { Pager } from '../parts';
import { DatabaseLine } from './database-ages';
import type { useTimeDatabases } from './requests';

const PAGE = 5;

interface Props {
  clusterId: string;
  userRole: RoleName;
  list: ReturnType<typeof useTimeDatabases>;
  /** Whether the page's filter lets a database through. */
  matches: (database: string) => boolean;
}

/** The databases that are partitioned by time, with what can be deleted from each. */
export function FreeSpace({ clusterId, userRole, list: { data, error }, matches }: Props) {
  const t = useT();
  const [offset, setOffset] = useState(0);
  const databases = data?.databases.filter(({ database }) => matches(database)) ?? [];
  const unread = data?.unread.filter(matches) ?? [];
  const from = offset < databases.length ? offset : 0;
  const shown = databases.slice(from, from + PAGE);
  const some = `${unread.slice(0, PAGE).join(', ')}${unread.length > PAGE ? ` (+${unread.length - PAGE})` : ''}`;
  return (
    <div id="free-space">
      <Panel title={t({ en: 'Free up space', zh: '释放空间' })}>
        <ul id="time-partitions" className="divide-y divide-line empty:hidden">
          {shown.map((listed, index) => (
            <DatabaseLine
              key={listed.database}
              clusterId={clusterId}
              listed={listed}
              userRole={userRole}
              startsOpen={index === 0}
              named={data?.missed.map(({ node }) => node) ?? []}
            />
          ))}
        </ul>
        <Pager offset={from} shown={shown.length} total={databases.length} size={PAGE} onGo={setOffset} />
        <div className="flex flex-col gap-2 px-4 py-3 empty:hidden">
          {error ? <ErrorNotice error={shownError(error)} /> : null}
          {data || error ? null : <Spinner label={t({ en: 'loading…', zh: '正在加载…' })} />}
          {data && databases.length + unread.length === 0 ? (
            <p className="text-muted">
              {t(
                data.databases.length > 0
                  ? {
                      en: 'No matching database is partitioned by time.',
                      zh: '名称匹配的数据库均未按时间分区。',
                    }
                  : {
                      en: 'No database is partitioned by time, so Deck cannot delete data by age. To add a disk, select a node on the Overview tab.',
                      zh: '没有按时间分区的数据库，Deck 无法按日期删除数据。如需添加磁盘，请在“概览”页选择节点。',
                    },
              )}
            </p>
          ) : null}
          {unread.length > 0 ? (
            <p className="wrap-anywhere text-muted">
              {t({
                en: `Deck could not read the partition scheme of ${some}.`,
                zh: `Deck 未能读取 ${some} 的分区方案。`,
              })}
            </p>
          ) : null}
        </div>
      </Panel>
    </div>
  );
}
