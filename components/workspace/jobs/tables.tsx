'use client';

import type { ReactNode } from 'react';
import { OpeningRow } from '@/components/ui/opening-row';
import { Panel } from '@/components/ui/panel';
import { Td } from '@/components/ui/table';
import { bytes } from '@/lib/core/format/figures';
import { ago, span } from '@/lib/core/format/when';
import { useT } from '@/lib/core/i18n/client';
import type { BatchJob, RunningQuery, ServerSession } from '@/lib/workspace/jobs/types';
import { ActivityTable, FoldedTable, FullText, type ListProps } from './cells';
import type { Ending } from './stop-dialog';
import { headWords } from './words';

type EndButton = (ending: Ending) => ReactNode;

const figure = 'whitespace-nowrap tabular-nums';
const { user, node, what, from, none } = headWords;

interface Row extends Omit<RunningQuery, 'tasks' | 'session'> {
  kind: 'query' | 'job';
  tasks?: RunningQuery['tasks'];
  queued?: boolean;
}

const asRow = ({ node, id, user, text, state, startedAt, receivedAt }: BatchJob): Row => ({
  kind: 'job',
  node,
  id,
  user,
  from: '',
  startedAt: startedAt ?? receivedAt,
  text: text || id,
  queued: state === 'queued',
});

/** Shows the owner. For work submitted through Deck, shows the Deck user and the DolphinDB account. */
function User({ user, by }: { user: string; by?: string | undefined }) {
  const t = useT();
  if (!by) return user;
  return (
    <>
      {by}{' '}
      <span className="text-xs text-muted">
        {t({ en: `as ${user}, through Deck`, zh: `经 Deck，账户 ${user}` })}
      </span>
    </>
  );
}

/** Running queries and jobs, longest first. */
export function RunningTable(props: {
  running: RunningQuery[];
  jobs: BatchJob[];
  now: number;
  button: EndButton;
  search: ReactNode;
}) {
  const { running, jobs, now, button, search } = props;
  const t = useT();
  const active = jobs.filter(({ state }) => state === 'running' || state === 'queued');
  const rows = [...running.map((query): Row => ({ ...query, kind: 'query' })), ...active.map(asRow)];
  rows.sort((a, b) => a.startedAt - b.startedAt);
  const title = { en: 'Running now', zh: '正在运行' };
  return (
    <Panel
      title={
        <>
          {t(title)} <span className="font-normal text-muted">{rows.length}</span>
        </>
      }
      actions={search}
    >
      <ActivityTable
        title={title}
        heads={[{ en: 'Duration', zh: '已运行' }, user, what, node, { en: 'Progress', zh: '进度' }, none]}
        rows={rows}
        none={{ en: 'Nothing is running.', zh: '当前没有正在运行的查询或作业。' }}
      >
        {({ kind, id, startedAt, tasks, queued, ...row }) => (
          <OpeningRow
            key={`${kind} ${row.node} ${id}`}
            columns={6}
            before={
              <>
                <Td className={figure}>{t(span(now - startedAt))}</Td>
                <Td>
                  <User {...row} />
                </Td>
              </>
            }
            title={<span className="font-mono text-xs">{row.text}</span>}
            details={
              <>
                <FullText text={row.text} />
                {row.from ? (
                  <p className="text-sm text-muted">
                    {t({ en: `From ${row.from}`, zh: `来源：${row.from}` })}
                  </p>
                ) : null}
              </>
            }
          >
            <Td>{row.node}</Td>
            <Td className={figure}>
              {tasks
                ? t({
                    en: `${tasks.done} of ${tasks.total} tasks`,
                    zh: `${tasks.done} / ${tasks.total} 个子任务`,
                  })
                : t(queued ? { en: 'job, queued', zh: '作业，排队中' } : { en: 'job', zh: '作业' })}
            </Td>
            <Td className="text-right">
              {button({ kind, id, node: row.node, user: row.by ?? row.user, about: row.text })}
            </Td>
          </OpeningRow>
        )}
      </ActivityTable>
    </Panel>
  );
}

/** Connected sessions, highest memory usage first. */
export function SessionsTable(props: ListProps & { sessions: ServerSession[]; button: EndButton }) {
  const { sessions, now, isFiltered, button } = props;
  const t = useT();
  return (
    <FoldedTable
      isFiltered={isFiltered}
      title={{ en: 'Sessions', zh: '会话' }}
      heads={[user, { en: 'Memory', zh: '内存' }, { en: 'Last active', zh: '最近活动' }, from, node, none]}
      rows={sessions.filter(({ own }) => !own)}
      none={{ en: 'No open sessions.', zh: '当前没有会话。' }}
    >
      {(session) => {
        const memory = bytes(session.memoryBytes);
        return (
          <tr key={`${session.node} ${session.id}`}>
            <Td>
              <User {...session} />
            </Td>
            <Td className={figure}>
              <span title={memory?.full}>{String(memory?.short ?? '—')}</span>
            </Td>
            <Td className={figure}>
              {session.activeAt === undefined ? '—' : t(ago(now - session.activeAt))}
            </Td>
            <Td className={figure}>{session.from}</Td>
            <Td>{session.node}</Td>
            <Td className="text-right">
              {button({
                kind: 'session',
                id: session.id,
                node: session.node,
                user: session.by ?? session.user,
                about: session.from,
              })}
            </Td>
          </tr>
        );
      }}
    </FoldedTable>
  );
}
