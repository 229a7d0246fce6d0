'use client';

import { useMutation } from '@tanstack/react-query';
import { post } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { ResultTable } from '@/components/workspace/query/result-table';
import { useT } from '@/lib/core/i18n/client';
import type { TableRef } from '@/lib/workspace/data/types';

/** Rows are shown only on request, and only to users who may run queries. */
export function FirstRows(props: { clusterId: string; table: TableRef; mayRead: boolean }) {
  const { clusterId, table, mayRead } = props;
  const t = useT();
  const read = useMutation({ mutationFn: () => post('readFirstRows', { clusterId, ...table }) });
  const { data } = read;
  return (
    <Panel
      title={t({ en: 'First rows', zh: '数据预览' })}
      actions={
        mayRead ? (
          <Button small busy={read.isPending} onClick={() => read.mutate()}>
            {data ? t({ en: 'Reload', zh: '重新读取' }) : t({ en: 'Show 100 rows', zh: '查看前 100 行' })}
          </Button>
        ) : undefined
      }
    >
      {read.error ? <ErrorNotice error={shownError(read.error)} /> : null}
      {data?.form === 'table' && data.rows.length > 0 ? (
        <div className="max-h-96 overflow-y-auto">
          <ResultTable table={data} />
        </div>
      ) : (
        <p className="px-4 py-3 text-muted">
          {data
            ? t({ en: 'The table is empty.', zh: '该表没有数据。' })
            : mayRead
              ? t({
                  en: 'When you view this table’s rows, Deck records the access in the audit log.',
                  zh: '读取数据会记入审计日志。',
                })
              : t({ en: 'You need the operator role to view rows.', zh: '查看表中的数据需要操作员角色。' })}
        </p>
      )}
    </Panel>
  );
}
