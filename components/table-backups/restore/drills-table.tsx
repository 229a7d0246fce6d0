import { Link } from '@/components/ui/link';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { actorName } from '@/lib/core/format/actor-name';
import { formatDuration } from '@/lib/core/format/units';
import type { Drill } from '@/lib/table-backups/restore/drill-report';
import { DrillStatus, type Translate } from './drill-status';

export function DrillsTable({ base, drills, t }: { base: string; drills: Drill[]; t: Translate }) {
  return (
    <Table
      label={t({ en: 'Restore drills', zh: '恢复演练' })}
      heads={[
        t({ en: 'Started', zh: '开始时间' }),
        t({ en: 'Result', zh: '结果' }),
        t({ en: 'Databases', zh: '数据库' }),
        t({ en: 'Restore point', zh: '恢复点' }),
        t({ en: 'Duration', zh: '耗时' }),
        t({ en: 'Started by', zh: '发起人' }),
        t({ en: 'Report', zh: '报告' }),
      ]}
    >
      {drills.map(({ id, startedAt, status, databases, durationMs, report }) => (
        <tr key={id} className="xl:whitespace-nowrap">
          <Td>
            <Time at={startedAt} exact />
          </Td>
          <Td>
            <DrillStatus status={status} t={t} />
          </Td>
          <Td className="break-all xl:w-full xl:min-w-32 xl:max-w-0 xl:truncate" title={databases.join('\n')}>
            {databases.length === 1 ? (
              <span className="font-mono text-sm">{databases[0]}</span>
            ) : (
              t({ en: `${databases.length} databases`, zh: `${databases.length} 个数据库` })
            )}
          </Td>
          <Td>
            <Time at={report.point.takenAt} exact />
          </Td>
          <Td className="whitespace-nowrap">{durationMs === undefined ? '–' : formatDuration(durationMs)}</Td>
          <Td>{t(actorName(report.requestedBy))}</Td>
          <Td>
            <Link className="whitespace-nowrap text-accent underline" href={`${base}/${id}`}>
              {t({ en: 'Open report', zh: '查看报告' })}
            </Link>
          </Td>
        </tr>
      ))}
    </Table>
  );
}
