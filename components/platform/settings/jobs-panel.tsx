'use client';

import type { ReactNode } from 'react';
import { useRequest } from '@/components/form/use-request';
import { Badge, type Tone } from '@/components/ui/badge';
import { CodeLink } from '@/components/ui/code-link';
import { FoldRow } from '@/components/ui/fold-row';
import { Notice } from '@/components/ui/notice';
import { OpeningRow } from '@/components/ui/opening-row';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { ShownJob } from '@/lib/page-data/background-jobs';

const REFRESH_MS = 10_000;

const states: Record<ShownJob['health'], { text: Text; tone: Tone; rank: number }> = {
  failing: { text: { en: 'failing', zh: '持续失败' }, tone: 'failed', rank: 0 },
  retrying: { text: { en: 'retrying', zh: '正在重试' }, tone: 'attention', rank: 1 },
  ok: { text: { en: 'working', zh: '正常' }, tone: 'running', rank: 2 },
  waiting: { text: { en: 'no result yet', zh: '尚无结果' }, tone: 'plain', rank: 2 },
  unused: { text: { en: 'not in use', zh: '未使用' }, tone: 'plain', rank: 3 },
};

const heads = [
  { en: 'Job', zh: '作业' },
  { en: 'State', zh: '状态' },
  { en: 'Last success', zh: '最近一次成功' },
];

function LastError({ job: { lastError, failures } }: { job: ShownJob }): ReactNode {
  const t = useT();
  if (!lastError) return <p>{t({ en: 'No error since Deck started.', zh: 'Deck 启动以来没有出错。' })}</p>;
  const isCurrent = failures > 0;
  return (
    <div className={isCurrent ? undefined : 'text-muted'}>
      {t({ en: 'Last error: ', zh: '最近一次错误：' })}
      <Time at={lastError.at} />
      {failures > 1 ? t({ en: `, ${failures} times in a row`, zh: `，已连续 ${failures} 次` }) : null}
      <p className="break-words">{t(lastError.text)}</p>
      {lastError.seen ? <p className="break-all font-mono text-xs">{lastError.seen}</p> : null}
      {isCurrent && lastError.remedy ? <p className="text-sm">→ {t(lastError.remedy)}</p> : null}
      <p className="font-mono text-xs text-muted">
        <CodeLink code={lastError.code} />
      </p>
    </div>
  );
}

function JobTable({ label, jobs, size }: { label: string; jobs: ShownJob[]; size: number }): ReactNode {
  const t = useT();
  const { shown, footer } = useShortList(jobs, { size });
  return (
    <>
      <Table stack label={label} heads={heads.map(t)}>
        {shown.map((job) => (
          <OpeningRow
            key={job.name}
            columns={heads.length}
            title={t(job.title)}
            startsOpen={job === jobs[0] && job.failures > 0}
            details={
              <>
                <LastError job={job} />
                <p className="font-mono text-xs text-muted">{job.name}</p>
              </>
            }
          >
            <Td>
              <Badge tone={states[job.health].tone}>{t(states[job.health].text)}</Badge>
            </Td>
            <Td>{job.lastSuccessAt ? <Time at={job.lastSuccessAt} /> : '–'}</Td>
          </OpeningRow>
        ))}
      </Table>
      {footer}
    </>
  );
}

/** Whether Deck's background jobs work, those that do not, and all of them on demand. Refreshed every few seconds. */
export function JobsPanel({ first }: { first: ShownJob[] }): ReactNode {
  const t = useT();
  const jobs = useRequest('listBackgroundJobs', {}, { refetchInterval: REFRESH_MS, gcTime: 0 }).data ?? first;
  const sorted = [...jobs].sort((a, b) => states[a.health].rank - states[b.health].rank);
  const troubled = sorted.filter(({ health }) => health === 'failing' || health === 'retrying');
  const trouble = t({
    en: `${troubled.length} of ${jobs.length} background jobs ${troubled.length === 1 ? 'has' : 'have'} a problem`,
    zh: `${jobs.length} 个后台作业中有 ${troubled.length} 个出现问题`,
  });
  const all = t({ en: 'All background jobs', zh: '全部后台作业' });
  return (
    <>
      {troubled.length > 0 ? (
        <>
          <Notice kind={troubled[0]?.health === 'failing' ? 'error' : 'warning'} title={trouble} />
          <Panel>
            <JobTable label={trouble} jobs={troubled} size={8} />
          </Panel>
        </>
      ) : (
        <Notice kind="ok" title={t({ en: 'No background job is failing', zh: '后台作业均无异常' })} />
      )}
      <Panel>
        <FoldRow title={all} hint={jobs.length}>
          <JobTable label={all} jobs={sorted} size={jobs.length} />
        </FoldRow>
      </Panel>
    </>
  );
}
