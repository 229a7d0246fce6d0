'use client';

import { ChevronRight, ShieldCheck } from 'lucide-react';
import { Badge, type Tone } from '@/components/ui/badge';
import { DiffView } from '@/components/ui/diff-view';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useHostLabel } from '@/components/ui/host-names';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { joinTexts, type Text } from '@/lib/core/text';
import type { FileDiff, PlanDryRun, StepDryRun } from '@/lib/runs/view';

const states: Record<StepDryRun['state'], { tone: Tone; text: Text }> = {
  done: { tone: 'running', text: { en: 'already done', zh: '已满足' } },
  needed: { tone: 'stopped', text: { en: 'to do', zh: '待执行' } },
  refused: { tone: 'failed', text: { en: 'blocked', zh: '无法执行' } },
  unknown: { tone: 'attention', text: { en: 'unknown', zh: '无法判断' } },
};

/** The safety checks at one point of a plan. */
export function Checks({ checks }: { checks: Text[] }) {
  const t = useT();
  if (checks.length === 0) return null;
  return (
    <p className="flex gap-x-3 pb-2 text-sm text-muted">
      <ShieldCheck aria-hidden className="mt-0.5 size-4 shrink-0" />
      {t({ en: 'Safety checks: ', zh: '安全检查：' }) + t(checks.reduce(joinTexts))}
    </p>
  );
}

/** One stage of a dry run: its steps, what each would do, and the files compared. */
export function StagePanel({ title, steps }: { title: Text; steps: PlanDryRun['steps'] }) {
  const t = useT();
  const labelOf = useHostLabel();
  return (
    <Panel title={t(title)}>
      <ul className="divide-y divide-line">
        {steps.map((step) => (
          <li key={step.key} className="px-4 py-2">
            <Checks checks={step.checks} />
            <details className="group">
              <summary className="flex items-center gap-x-3 max-md:flex-wrap">
                <ChevronRight
                  aria-hidden
                  className="size-4 shrink-0 text-muted transition-transform group-open:rotate-90"
                />
                <Badge tone={states[step.state].tone}>{t(states[step.state].text)}</Badge>
                <span>{t(step.title)}</span>
                {step.host && !t(step.title).includes(labelOf(step.host)) ? (
                  <span className="font-mono text-sm text-muted">{labelOf(step.host)}</span>
                ) : null}
              </summary>
              <div className="mt-2 flex flex-col gap-2 pl-2">
                {step.commands.length > 0 ? (
                  // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
                  <pre tabIndex={0} className="overflow-x-auto rounded bg-raised p-2 font-mono text-xs">
                    {step.commands.join('\n')}
                  </pre>
                ) : null}
                {step.files.map((file) => (
                  <FileView key={file.path} file={file} />
                ))}
              </div>
            </details>
            <ErrorNotice error={step.why} />
          </li>
        ))}
      </ul>
    </Panel>
  );
}

const fileStates: Record<FileDiff['state'], Text> = {
  new: { en: 'new file', zh: '新文件' },
  same: { en: 'unchanged', zh: '无变化' },
  changed: { en: 'changed', zh: '有变化' },
  unknown: { en: 'cannot be compared', zh: '无法比对' },
};

function FileView({ file }: { file: FileDiff }) {
  const t = useT();
  return (
    <div className="rounded border border-line">
      <p className="border-line border-b px-2 py-1 font-mono text-xs">
        {file.path} · {t(fileStates[file.state])}
      </p>
      {file.lines.length > 0 ? <DiffView lines={file.lines} label={file.path} /> : null}
      <ErrorNotice error={file.error} />
    </div>
  );
}
