import type { ReactNode } from 'react';
import { healthTones } from '@/components/health/tones';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Table, Td } from '@/components/ui/table';
import { intlZone, typedForm } from '@/lib/core/format/offset-zone';
import { formatTime } from '@/lib/core/format/units';
import { withEnvironment } from '@/lib/core/names/cluster-environment';
import { type Locale, pick, type Text } from '@/lib/core/text';
import { headline } from '@/lib/health/reports/headline';
import type { Report } from '@/lib/health/reports/types';
import { changeCounts, changeWords, reportsPath, reportTitle } from '@/lib/health/reports/words';
import { areaWords, countWords, levelWords, verdictWords } from '@/lib/health/words';
import { PrintButton } from './print-button';
import { ReportEntry } from './report-entry';

function Section({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <section className="mt-6">
      <h2 className="mb-1 break-after-avoid border-line-strong border-b font-semibold text-lg">{title}</h2>
      {children}
    </section>
  );
}

const checked: Text = { en: 'What was checked', zh: '检查范围' };
const areaHeads: Text[] = [
  { en: 'Area', zh: '检查项' },
  { en: 'State', zh: '状态' },
  { en: 'Oldest result', zh: '最早的结果' },
];

export function ReportDocument({
  report,
  locale,
  zone,
}: {
  report: Report;
  locale: Locale;
  zone: string;
}): ReactNode {
  const { clusterName, createdBy, health, previous, changes } = report;
  const t = (text: Text): string => pick(text, locale);
  const time = (at: number): string => formatTime(new Date(at), locale, intlZone(zone));
  const open = health.entries.filter(({ accepted }) => !accepted);
  const lists = [
    {
      title: { en: 'Open problems', zh: '待处理的问题' },
      entries: open.filter(({ level }) => level !== 'info'),
    },
    {
      title: { en: 'Accepted risks', zh: '已接受的风险' },
      entries: health.entries.filter(({ accepted }) => accepted),
    },
    { title: { en: 'Notes', zh: '提示' }, entries: open.filter(({ level }) => level === 'info') },
  ].filter(({ entries }) => entries.length > 0);
  return (
    <main
      data-report
      data-theme="light"
      lang={t({ en: 'en', zh: 'zh-CN' })}
      className="wrap-anywhere mx-auto max-w-4xl bg-panel p-5 text-ink print:max-w-none print:p-0"
    >
      <nav className="mb-6 flex flex-wrap gap-2 print:hidden">
        <PrintButton>{t({ en: 'Print', zh: '打印' })}</PrintButton>
        <Link className={buttonClass()} href={locale === 'en' ? '?lang=zh' : '?lang=en'}>
          {locale === 'en' ? '中文' : 'English'}
        </Link>
        <Link className={buttonClass()} href={reportsPath(health.clusterId)}>
          {t({ en: 'All reports', zh: '全部报告' })}
        </Link>
        <Link className={buttonClass()} href={`/clusters/${health.clusterId}/health`}>
          {t({ en: 'Current health', zh: '当前健康状况' })}
        </Link>
      </nav>
      <h1 className="font-semibold text-2xl">
        {t(reportTitle)} · {t(withEnvironment(clusterName, report.environment))}
      </h1>
      <p className="text-muted">
        DolphinDB Deck · {time(health.at)} ({typedForm(zone)}) ·{' '}
        {t(
          createdBy
            ? { en: `Created by ${createdBy}`, zh: `由 ${createdBy} 生成` }
            : { en: 'Scheduled', zh: '定时生成' },
        )}
      </p>
      <p className="mt-3 flex flex-wrap items-center gap-2 font-medium text-lg">
        <Badge tone={healthTones[health.verdict]}>{t(verdictWords[health.verdict])}</Badge>
        {t(countWords(health))}
      </p>
      {previous ? (
        <Section title={t({ en: 'Since the last report', zh: '与上一份报告相比' })}>
          <p className="text-muted">
            {t({ en: 'Last report: ', zh: '上一份报告：' })}
            {time(previous.at)} · {t(verdictWords[previous.verdict])}
          </p>
          <p>{t(changeCounts(report))}</p>
          <ul>
            {changes.map((change) => (
              <li
                key={`${change.kind} ${change.key}`}
                className="flex break-inside-avoid gap-3 border-line border-b py-1"
              >
                <span className="w-32 shrink-0 font-semibold">{t(changeWords[change.kind])}</span>
                <span>
                  {t(levelWords[change.level])} · {t(headline(change))}
                </span>
              </li>
            ))}
          </ul>
        </Section>
      ) : null}
      {lists.map(({ title, entries }) => (
        <Section key={title.en} title={t(title)}>
          {entries.map((entry) => (
            <ReportEntry key={entry.key} entry={entry} t={t} time={time} />
          ))}
        </Section>
      ))}
      <Section title={t(checked)}>
        <Table label={t(checked)} heads={areaHeads.map(t)}>
          {health.areas.map((each) => (
            <tr key={each.area} className="break-inside-avoid">
              <Td>{t(areaWords[each.area])}</Td>
              <Td>{t(each.checked ? { en: 'Checked', zh: '已检查' } : verdictWords.unknown)}</Td>
              <Td>{each.at ? time(each.at) : '–'}</Td>
            </tr>
          ))}
        </Table>
      </Section>
    </main>
  );
}
