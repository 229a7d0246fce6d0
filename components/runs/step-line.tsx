'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { HostLabel } from '@/components/ui/host-names';
import { Progress } from '@/components/ui/progress';
import { formatProgress, timeLeft } from '@/lib/core/format/progress';
import { formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { LogLine, StepView } from '@/lib/runs/view';
import { wordsOfStep } from './words';

const SILENCE_SHOWN_MS = 5000;

interface Timed {
  step: StepView;
  now: number;
}

function Duration({ step: { startedAt, endedAt }, now }: Timed): ReactNode {
  if (!startedAt) return null;
  const ms = (endedAt ? Date.parse(endedAt) : now) - Date.parse(startedAt);
  return <span className="whitespace-nowrap text-muted">{formatDuration(Math.max(0, ms))}</span>;
}

/** A step that is running: its time, its progress, and what it last said. */
export function CurrentStep({
  step,
  now,
  last,
  host,
}: Timed & { last: LogLine | undefined; host: boolean }): ReactNode {
  const t = useT();
  const { progress, lastOutputAt } = step;
  const silence = lastOutputAt ? now - Date.parse(lastOutputAt) : 0;
  const said = last && t({ en: last.text, zh: last.zh ?? last.text });
  return (
    <div data-step={step.key} className="text-sm">
      <p className="flex flex-wrap gap-x-2">
        <span className="font-medium">{t(step.title)}</span>
        {host ? (
          <span className="font-mono text-muted">
            <HostLabel address={step.host} />
          </span>
        ) : null}
        <Duration step={step} now={now} />
        {progress ? <span className="text-muted">{formatProgress(progress)}</span> : null}
        {progress?.remainingMs ? (
          <span className="text-muted">{t(timeLeft(progress.remainingMs))}</span>
        ) : null}
        {progress?.partitions ? (
          <span className="text-muted">
            {t({ en: 'Partitions: ', zh: '分区：' })}
            {progress.partitions.done} / {progress.partitions.total}
          </span>
        ) : null}
        {silence > SILENCE_SHOWN_MS ? (
          <span className="text-attention">
            {t({
              en: `no output for ${formatDuration(silence)}`,
              zh: `已 ${formatDuration(silence)} 无输出`,
            })}
          </span>
        ) : null}
      </p>
      {progress && progress.total > 0 ? (
        <Progress value={progress.done} max={progress.total} label={t(step.title)} />
      ) : null}
      {said ? (
        <p title={said} className="truncate text-muted">
          {said}
        </p>
      ) : null}
    </div>
  );
}

interface RowProps extends Timed {
  host: boolean;
  isChosen: boolean;
  onChoose: (key: string) => void;
}

/** A step in a lane's list. A click shows its log. */
export function StepRow({ step, now, host, isChosen, onChoose }: RowProps): ReactNode {
  const t = useT();
  const { tone, text } = wordsOfStep(step);
  return (
    <li>
      <button
        type="button"
        aria-pressed={isChosen}
        onClick={() => onChoose(step.key)}
        className={cx(
          'flex w-full flex-wrap items-center gap-x-2 rounded border px-1 py-0.5 text-left text-sm hover:bg-raised',
          isChosen ? 'border-accent' : 'border-transparent',
        )}
      >
        <span className="flex md:w-32">
          <Badge tone={tone}>{t(text)}</Badge>
        </span>{' '}
        <span>{t(step.title)}</span>{' '}
        {host ? (
          <span className="font-mono text-muted">
            <HostLabel address={step.host} />
          </span>
        ) : null}
        <Duration step={step} now={now} />
      </button>
    </li>
  );
}
