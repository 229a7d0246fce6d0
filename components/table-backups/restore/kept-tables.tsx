'use client';

import { shownError, useRequest } from '@/components/form/use-request';
import { OperationButton } from '@/components/operations/review/operation-button';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { tablePath } from '@/lib/workspace/data/address';

/** The tables that restores have kept or left behind. Shows nothing if there are none. */
export function KeptTables({ clusterId, mayOperate }: { clusterId: string; mayOperate: boolean }) {
  const t = useT();
  const { data: kept, error } = useRequest('getKeptTables', { clusterId });
  const data = error ? { tables: kept?.tables ?? [], problem: shownError(error).text } : kept;
  const list = useShortList(data?.tables ?? [], { size: 5 });
  if (!data || (data.tables.length === 0 && !data.problem)) return null;
  const title = t({ en: 'Tables left by restores', zh: '恢复留下的表' });
  return (
    <Panel title={title}>
      <p className="px-4 py-2 text-muted">
        {data.problem
          ? t({
              en: `Deck cannot list these tables now. ${data.problem.en}`,
              zh: `暂时无法列出这些表。${data.problem.zh}`,
            })
          : t({
              en: 'These tables use disk space until you drop them. Rows that were written after a backup may exist only here.',
              zh: '这些表在删除之前会一直占用磁盘空间。备份之后写入的数据可能只存在于这些表中。',
            })}
      </p>
      {data.tables.length > 0 ? (
        <Table
          label={title}
          heads={[
            t({ en: 'Table', zh: '表' }),
            t({ en: 'Contents', zh: '内容' }),
            t({ en: 'Total on disk', zh: '总占用空间' }),
            ...(mayOperate ? [t({ en: 'Actions', zh: '操作' })] : []),
          ]}
        >
          {list.shown.map((table) => (
            <tr key={`${table.database}/${table.name}`}>
              <Td className="min-w-44 break-all font-mono text-sm">
                <Link className="text-accent underline" href={tablePath(clusterId, table)}>
                  {table.database}/{table.name}
                </Link>
              </Td>
              <Td>
                {table.keptAt ? (
                  <>
                    {t({ en: 'Data replaced by the restore of ', zh: '被恢复替换的数据，恢复时间：' })}
                    <Time at={table.keptAt} exact />
                  </>
                ) : (
                  t({ en: 'Temporary table of an unfinished restore', zh: '未完成的恢复所用的临时表' })
                )}
              </Td>
              <Td className="whitespace-nowrap">
                {table.bytes === undefined ? '–' : formatBytes(table.bytes)}
              </Td>
              {mayOperate ? (
                <Td>
                  <OperationButton
                    label={{ en: 'Drop…', zh: '删除表…' }}
                    kind="drop-kept-table"
                    input={{ clusterId, database: table.database, table: table.name }}
                    title={{ en: `Drop ${table.name}?`, zh: `删除表 ${table.name}？` }}
                    verb={{ en: 'Drop the table', zh: '删除表' }}
                    danger
                  />
                </Td>
              ) : null}
            </tr>
          ))}
        </Table>
      ) : null}
      {list.footer}
    </Panel>
  );
}
