import type { ReactNode } from 'react';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { actorName } from '@/lib/core/format/actor-name';
import { grouped } from '@/lib/core/format/exact';
import { formatBytes, formatDuration } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import type { Drill, DrillResult } from '@/lib/table-backups/restore/drill-report';
import { DrillStatus, type Translate } from './drill-status';

function Facts({ rows, t }: { rows: [Text, ReactNode][]; t: Translate }) {
  return (
    <dl className="grid grid-cols-[15rem_minmax(0,1fr)] gap-x-4 gap-y-1">
      {rows.map(([label, value]) => (
        <div key={label.en} className="contents">
          <dt className="text-muted">{t(label)}</dt>
          <dd className="break-words">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

const took = (ms: number | undefined) => (ms === undefined ? '–' : formatDuration(ms));

function Attempt({ result, t }: { result: DrillResult; t: Translate }) {
  const { database, startedAt, copied, checkMs, restoreMs, tables, error } = result;
  const files = copied && `${grouped(copied.files)} (${formatBytes(copied.bytes)})`;
  return (
    <section className="flex flex-col gap-2 border-line border-t pt-3">
      <h3 className="flex items-center gap-2 font-mono font-semibold">
        {database}
        <DrillStatus status={error ? 'failed' : 'passed'} t={t} />
      </h3>
      <Facts
        t={t}
        rows={[
          [{ en: 'Started', zh: '开始时间' }, <Time key="at" at={startedAt} exact />],
          [{ en: 'Files with matching hashes', zh: '哈希一致的文件数' }, files ?? '–'],
          [{ en: 'Copying and hashing', zh: '复制与哈希校验耗时' }, took(copied?.ms)],
          [{ en: 'DolphinDB’s checksum test', zh: 'checkBackup 耗时' }, took(checkMs)],
          [{ en: 'Restoring and comparing', zh: '恢复与核对耗时' }, took(restoreMs)],
        ]}
      />
      <ErrorNotice
        error={error && { code: error.code, text: error.text, ...(error.seen && { seen: error.seen }) }}
      />
      {tables ? (
        <Table
          label={t({ en: `Tables of ${database}`, zh: `${database} 的表` })}
          heads={[
            t({ en: 'Table', zh: '表' }),
            t({ en: 'Matching partitions', zh: '行数一致的分区数' }),
            t({ en: 'Rows restored', zh: '恢复的行数' }),
            t({ en: 'Size', zh: '大小' }),
          ]}
        >
          {tables.map(({ name, partitions, rows, bytes }) => (
            <tr key={name}>
              <Td className="break-all font-mono text-sm">{name}</Td>
              <Td>{grouped(partitions)}</Td>
              <Td>{grouped(rows)}</Td>
              <Td>{formatBytes(bytes)}</Td>
            </tr>
          ))}
        </Table>
      ) : null}
    </section>
  );
}

/** The record of one drill. When the page is printed, only this part appears. */
export function DrillReport({ drill, t }: { drill: Drill; t: Translate }) {
  const { id, status, databases, startedAt, durationMs, report } = drill;
  const { point, results } = report;
  const untested = databases.filter((path) => !results.some(({ database }) => database === path));
  const code = (text: string) => <span className="break-all font-mono text-sm">{text}</span>;
  const facts: [Text, ReactNode][] = [
    [{ en: 'Result', zh: '结果' }, <DrillStatus key="status" status={status} t={t} />],
    [{ en: 'Duration', zh: '耗时' }, took(durationMs)],
    [{ en: 'Cluster', zh: '集群' }, report.clusterName],
    [{ en: 'Started', zh: '开始时间' }, <Time key="started" at={startedAt} exact />],
    [{ en: 'Started by', zh: '发起人' }, t(actorName(report.requestedBy))],
    [{ en: 'Data node', zh: '数据节点' }, report.nodeAlias || '–'],
    [{ en: 'DolphinDB version', zh: 'DolphinDB 版本' }, report.serverVersion || '–'],
    [{ en: 'Backup taken', zh: '备份时间' }, <Time key="taken" at={point.takenAt} exact />],
    [
      { en: 'Source cluster and policy', zh: '来源集群与备份策略' },
      `${point.clusterName} · ${point.policyName}`,
    ],
    [{ en: 'Restore point', zh: '恢复点' }, code(point.id)],
    [{ en: 'SHA-256 of its manifest', zh: '清单文件的 SHA-256' }, code(point.manifestSha256)],
    [{ en: 'Report number', zh: '报告编号' }, code(id)],
  ];
  if (untested.length > 0)
    facts.push([
      { en: 'Not tested', zh: '未演练' },
      <span key="untested" className="line-clamp-4 print:line-clamp-none">
        {code(untested.join(', '))}
      </span>,
    ]);
  return (
    <article data-print className="flex flex-col gap-3 rounded border border-line bg-panel p-5">
      <h2 className="font-semibold text-xl">{t({ en: 'Restore drill report', zh: '恢复演练报告' })}</h2>
      <Facts rows={facts} t={t} />
      <ErrorNotice error={report.startError} />
      <p className="text-muted">
        {t({
          en: 'A restore drill checks the hash of every backup file and restores each database into a temporary database. The drill passes if every partition has as many rows as the backup recorded.',
          zh: '演练会校验每个备份文件的哈希，并将每个数据库恢复到临时库。所有分区的行数均与备份时的记录一致即为通过。',
        })}
      </p>
      <section
        aria-label={t({ en: 'Results by database', zh: '各数据库的结果' })}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
        tabIndex={0}
        className="flex max-h-[48rem] flex-col gap-3 overflow-y-auto *:shrink-0 empty:hidden print:max-h-none print:overflow-visible"
      >
        {results.map((result) => (
          <Attempt key={`${result.database} ${result.startedAt}`} result={result} t={t} />
        ))}
      </section>
      <div className="mt-10 hidden grid-cols-2 gap-8 print:grid">
        <p className="border-line-strong border-t pt-1">{t({ en: 'Reviewed by', zh: '复核人' })}</p>
        <p className="border-line-strong border-t pt-1">{t({ en: 'Date', zh: '日期' })}</p>
      </div>
    </article>
  );
}
