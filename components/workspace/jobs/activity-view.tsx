'use client';

import { useState } from 'react';
import { shownError, useRequest } from '@/components/form/use-request';
import { Pending } from '@/components/operations/configure/pending';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { EmptyState, Panel } from '@/components/ui/panel';
import { SearchField } from '@/components/ui/search-field';
import { Missed } from '@/components/workspace/data/parts';
import { useT } from '@/lib/core/i18n/client';
import type { ScheduledJob } from '@/lib/workspace/jobs/types';
import { JobsTable, ScheduledTable } from './job-tables';
import { OutputDialog } from './output-dialog';
import { type Ending, StopDialog } from './stop-dialog';
import { RunningTable, SessionsTable } from './tables';
import { endWords } from './words';

interface Props {
  clusterId: string;
  mayEnd: boolean;
  mayReadOutput: boolean;
}

const renewMs = 5000;
const keyOf = ({ kind, node, id }: Ending) => `${kind} ${node} ${id}`;

/** Returns the rows that contain every word of the text. */
function having<R extends object>(rows: R[], text: string): R[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return rows;
  return rows.filter((row) => {
    const all = Object.values(row).join(' ').toLowerCase();
    return words.every((word) => all.includes(word));
  });
}

/** A cluster's running work by user, the results of its background jobs, and its connected sessions. */
export function ActivityView({ clusterId, mayEnd, mayReadOutput }: Props) {
  const t = useT();
  const [text, setText] = useState('');
  const [asked, setAsked] = useState<Ending>();
  const [opened, setOpened] = useState<ScheduledJob>();
  const [ended, setEnded] = useState<ReadonlySet<string>>(new Set());
  const { data, error } = useRequest('getWork', { clusterId }, { refetchInterval: renewMs });
  if (!data) return <Pending error={error} label={{ en: 'loading…', zh: '正在查询各节点…' }} />;
  if (data.nodes === 0)
    return (
      <EmptyState title={t({ en: 'No node is running', zh: '当前没有运行中的节点' })}>
        {t({
          en: 'Queries, jobs and sessions appear here once the cluster is started.',
          zh: '启动集群后，此处会显示查询、作业和会话。',
        })}
      </EmptyState>
    );
  const button = (ending: Ending) => {
    if (ended.has(keyOf(ending)))
      return <Badge tone="starting">{t({ en: 'stopping', zh: '正在终止' })}</Badge>;
    if (!mayEnd) return null;
    return (
      <Button
        small
        onClick={() => setAsked(ending)}
        aria-label={`${t(endWords[ending.kind].verb)}: ${ending.user}`}
      >
        {ending.kind === 'session' ? t({ en: 'Close…', zh: '关闭…' }) : t({ en: 'Stop…', zh: '终止…' })}
      </Button>
    );
  };
  const outputButton = (job: ScheduledJob) =>
    mayReadOutput ? (
      <Button
        small
        onClick={() => setOpened(job)}
        aria-label={t({ en: `Output of ${job.id}`, zh: `${job.id} 的输出` })}
      >
        {t({ en: 'Output', zh: '输出' })}
      </Button>
    ) : null;
  const { now } = data;
  const list = { now, isFiltered: text.trim() !== '' };
  return (
    <div className="flex flex-col gap-3">
      {error ? <ErrorNotice error={shownError(error)} /> : null}
      <Missed missed={data.missed} title={{ en: 'Some nodes did not respond', zh: '部分节点未返回信息' }} />
      <RunningTable
        running={having(data.running, text)}
        jobs={having(data.jobs, text)}
        now={now}
        button={button}
        search={
          <SearchField
            label={t({ en: 'Filter by user, text or node', zh: '按用户、内容或节点筛选' })}
            value={text}
            onChange={setText}
          />
        }
      />
      <Panel className="divide-y divide-line">
        <ScheduledTable {...list} jobs={having(data.scheduled, text)} button={outputButton} />
        <JobsTable {...list} jobs={having(data.jobs, text)} />
        <SessionsTable {...list} sessions={having(data.sessions, text)} button={button} />
      </Panel>
      {opened ? (
        <OutputDialog clusterId={clusterId} job={opened} onClose={() => setOpened(undefined)} />
      ) : null}
      {asked ? (
        <StopDialog
          clusterId={clusterId}
          ending={asked}
          onEnded={() => setEnded((before) => new Set([...before, keyOf(asked)]))}
          onClose={() => setAsked(undefined)}
        />
      ) : null}
    </div>
  );
}
