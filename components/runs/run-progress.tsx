'use client';

import { Download } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { addressOf } from '@/components/form/requests';
import { buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Fold } from '@/components/ui/fold';
import { useHostLabel } from '@/components/ui/host-names';
import type { HostVersion } from '@/lib/cluster/rollout/lanes';
import { useT } from '@/lib/core/i18n/client';
import { causesOf } from '@/lib/runs/causes';
import type { LogLine, RunView } from '@/lib/runs/view';
import { RunLanes } from './run-lanes';
import { RunLog } from './run-log';

interface Props {
  run: RunView;
  lines: LogLine[];
  /** By address. */
  versions: Record<string, HostVersion>;
  now: number;
  mayOperate: boolean;
  /** Shown below the lanes. */
  children: ReactNode;
}

const MOST_CAUSES = 3;

/** A run's lanes, with its errors above them and its log on demand. A failed step opens its log by itself. */
export function RunProgress({ run, lines, versions, now, mayOperate, children }: Props): ReactNode {
  const t = useT();
  const labelOf = useHostLabel();
  const log = useRef<HTMLDetailsElement>(null);
  // The user's choice wins until the run is resumed.
  const [choice, setChoice] = useState<{ attempt: number; stepKey?: string | undefined }>();
  const [isToggled, setToggled] = useState<boolean>();
  const troubled = run.stages.flatMap(({ steps }) => steps).filter(({ error }) => error);
  const failed = troubled.find(({ status }) => status === 'failed');
  const hasLines = lines.some(({ stepKey }) => stepKey === failed?.key);
  const stepKey = choice?.attempt === run.attempt ? choice.stepKey : hasLines ? failed?.key : undefined;
  // The Upgrade page leads with the cause and the way out, and the log would only repeat the cause.
  const isOpen = isToggled ?? (failed !== undefined && !run.kind.startsWith('upgrade'));
  const choose = (key?: string): void => {
    setChoice({ attempt: run.attempt, stepKey: key });
    setToggled(true);
    requestAnimationFrame(() => log.current?.scrollIntoView({ block: 'nearest' }));
  };
  const causes = causesOf(troubled, run.error).map(({ steps, error }) => (
    <div key={steps[0]?.key}>
      <p className="mb-1 line-clamp-3 font-medium">
        {steps
          .map(({ title, host }) =>
            t(title).includes(labelOf(host)) ? t(title) : `${t(title)} · ${labelOf(host)}`,
          )
          .join(t({ en: '; ', zh: '；' }))}
      </p>
      <ErrorNotice error={error} />
    </div>
  ));
  const more = causes.slice(MOST_CAUSES);
  return (
    <>
      {causes.slice(0, MOST_CAUSES)}
      {more.length > 0 ? (
        <Fold title={t({ en: `More errors (${more.length})`, zh: `其他错误（${more.length}）` })}>
          {more}
        </Fold>
      ) : null}
      <RunLanes run={run} lines={lines} versions={versions} now={now} chosen={stepKey} onChoose={choose} />
      {children}
      <div className="relative rounded border border-line bg-panel">
        <details
          ref={log}
          open={isOpen}
          onToggle={({ currentTarget: { open } }) => {
            if (open !== isOpen) setToggled(open);
          }}
        >
          <summary className="px-4 py-2 font-semibold">{t({ en: 'Log', zh: '日志' })}</summary>
          <RunLog key={String(isOpen)} lines={lines} run={run} stepKey={stepKey} onClear={() => choose()} />
        </details>
        <div className="absolute top-0 right-4 flex gap-1 md:top-1">
          {mayOperate ? (
            <a
              className={`${buttonClass('quiet', true)} max-md:hidden`}
              href={addressOf('downloadRunScript', { runId: run.id })}
              download
            >
              {t({ en: 'Download as shell script', zh: '导出为脚本' })}
            </a>
          ) : null}
          <a
            className={buttonClass('quiet', true)}
            href={addressOf('downloadRunLog', { runId: run.id, stepKey })}
            download
          >
            <Download aria-hidden className="size-3.5" />
            {t({ en: 'Download', zh: '下载' })}
          </a>
        </div>
      </div>
    </>
  );
}
