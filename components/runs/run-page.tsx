'use client';

import { type ReactNode, useState } from 'react';
import { useRequest } from '@/components/form/use-request';
import { useWatchedCluster } from '@/components/monitoring/status/use-live';
import { ErrorNotice } from '@/components/ui/error-notice';
import { lazily } from '@/components/ui/lazily';
import { Notice } from '@/components/ui/notice';
import type { HostVersion } from '@/lib/cluster/rollout/lanes';
import type { RunLayout } from '@/lib/cluster/rollout/run-layout';
import { useT } from '@/lib/core/i18n/client';
import type { RunResult } from '@/lib/runs/result';
import type { RunView } from '@/lib/runs/view';
import type { Undo } from '@/lib/safety/rewind/undo';
import { PauseRequestNotice } from './pause-request';
import { type DroppedView, ResultNotice } from './result-notice';
import { RunActions } from './run-actions';
import { RunHeader } from './run-header';
import { RunProgress } from './run-progress';
import { StoppedNotice } from './stopped-notice';
import { UndoNotice } from './undo-notice';
import { useNow } from './use-now';
import { useRunStream } from './use-run-stream';
import { WaitNotices } from './wait-notices';
import { activeStatuses } from './words';

const AGAIN_MS = 5000;
const RunPicture = lazily(() => import('./run-picture'));

interface Props {
  initial: RunView;
  /** By address. */
  versions: Record<string, HostVersion>;
  mayOperate: boolean;
  maySkip: boolean;
  layout: RunLayout | undefined;
  /** The run is the whole page, because its cluster has no header. */
  isPage?: boolean | undefined;
  /** `otherwise` explains a pause, and has the button that resumes the run. */
  ownControls?: boolean | undefined;
  result: RunResult | undefined;
  Dropped: DroppedView;
  /** The page of a task shows its own next step after success, in place of the result. */
  next?: ReactNode;
  /** Shown instead when the run has ended early. */
  otherwise?: ReactNode;
  undo?: Undo | undefined;
}

export function RunPage(props: Props): ReactNode {
  const { initial, versions, layout, mayOperate, maySkip, next, otherwise, undo } = props;
  const { isPage = false, ownControls, result } = props;
  const t = useT();
  const { run: stored, lines, link, clockSkewMs } = useRunStream(initial);
  const { id: runId, clusterId, status, attempt } = stored;
  const active = activeStatuses.includes(status);
  const isStopped = !active && status !== 'succeeded';
  // Without an answer the page offers Resume, and its review decides.
  const asking = useRequest('getWaysOn', mayOperate && isStopped ? { runId } : undefined, {
    queryKey: ['getWaysOn', { runId, clusterId, status, attempt }],
    gcTime: 0,
    refetchInterval: ({ state }) => (state.data?.obstacle ? AGAIN_MS : false),
  });
  const ways = asking.data;
  const run = { ...stored, canResume: stored.canResume && ways?.canResume !== false };
  const now = useNow(active, Date.parse(initial.serverTime)) - clockSkewMs;
  useWatchedCluster(initial.clusterId);
  // Today's nodes say nothing about a run that was over before the page opened.
  const [wasOver] = useState(initial.status === 'succeeded' && next === undefined);
  // The failed step already shows this error, with its host.
  const told = run.stages.some(({ steps }) => steps.some(({ error }) => error?.code === run.error?.code));
  const errorShown = run.error && !told;
  // Skipped waits have their own notices.
  const warning = run.warning?.code === 'RUN-WAIT-SKIPPED' ? undefined : run.warning;
  return (
    <div className="flex flex-col gap-3">
      <RunHeader
        run={run}
        now={now}
        isPage={isPage}
        actions={
          <RunActions
            run={{ ...run, canResume: run.canResume && !ownControls }}
            mayOperate={mayOperate}
            onRefused={() => asking.refetch()}
          />
        }
      />
      {link === 'lost' && active ? (
        <Notice kind="warning">
          {t({
            en: 'The connection to Deck was lost, so this page may be out of date. Reconnecting…',
            zh: '与 Deck 的连接已断开，以下内容可能不是最新。正在重连…',
          })}
        </Notice>
      ) : null}
      <PauseRequestNotice run={run} mayOperate={mayOperate} />
      <ErrorNotice error={warning} kind="warning" />
      {errorShown ? <ErrorNotice error={run.error} /> : null}
      <WaitNotices run={run} now={now} maySkip={maySkip} />
      {run.status === 'succeeded'
        ? (next ?? (
            <ResultNotice
              runId={run.id}
              clusterId={run.clusterId}
              initial={result}
              mayOperate={mayOperate}
              Dropped={props.Dropped}
            />
          ))
        : null}
      {isStopped ? (
        <>
          <StoppedNotice run={run} ways={ways} ownControls={ownControls} />
          {otherwise}
        </>
      ) : null}
      {undo && isStopped ? <UndoNotice run={run} undo={undo} mayOperate={mayOperate} /> : null}
      <RunProgress run={run} lines={lines} versions={versions} now={now} mayOperate={mayOperate}>
        {layout && !wasOver ? <RunPicture run={run} layout={layout} /> : null}
      </RunProgress>
    </div>
  );
}
