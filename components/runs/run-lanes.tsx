'use client';

import { ChevronDown } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Badge, ToneIcon } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useHostName } from '@/components/ui/host-names';
import { type HostVersion, type Lane, lanesOf, type Phase, versionNow } from '@/lib/cluster/rollout/lanes';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { LogLine, RunView } from '@/lib/runs/view';
import { CurrentStep, StepRow } from './step-line';
import { wordsOfSteps } from './words';

interface Props {
  run: RunView;
  lines: LogLine[];
  /** By address. */
  versions: Record<string, HostVersion>;
  now: number;
  chosen: string | undefined;
  onChoose: (key: string) => void;
}

const laneNames: Record<string, Text> = {
  before: { en: 'Preparation', zh: '准备' },
  cluster: { en: 'Shared steps', zh: '公共步骤' },
  after: { en: 'Final checks', zh: '最终检查' },
};
/** Beside a host, “running” would read as the state of its nodes. */
const inProgress: Text = { en: 'in progress', zh: '执行中' };
const MOST_CURRENT = 3;
const MOST_NAMED = 16;

/** A `brief` bar names its phases only on hover. */
function PhaseBar({ phases, brief }: { phases: Phase[]; brief: boolean }): ReactNode {
  const t = useT();
  return (
    <ol className="flex flex-wrap gap-x-1 gap-y-2">
      {phases.map((phase) => {
        const { tone, text } = wordsOfSteps(phase);
        const isPending = phase.status === 'pending';
        return (
          <li
            key={phase.key}
            title={`${t(phase.title)} · ${t(text)}`}
            className="relative min-w-0 flex-auto overflow-hidden"
          >
            <div className="h-1.5 rounded" style={{ background: `var(--${isPending ? 'line' : tone})` }} />
            <p
              className={cx(
                brief ? 'sr-only' : 'mt-1 flex items-center gap-1 text-xs',
                isPending && 'text-muted',
              )}
            >
              <ToneIcon tone={isPending ? 'stopped' : tone} />
              <span className="truncate pr-2 max-md:sr-only">{t(phase.title)}</span>
              <span className="sr-only">, {t(text)}</span>
            </p>
          </li>
        );
      })}
    </ol>
  );
}

function Version({ version, run }: { version: HostVersion; run: RunView }): ReactNode {
  const t = useT();
  return (
    <span className="text-sm text-muted" title={t({ en: 'Binaries on disk', zh: '磁盘上的程序' })}>
      {versionNow(version, run.stages) ?? t({ en: 'partly replaced', zh: '部分已替换' })}
    </span>
  );
}

function LaneRow({ lane, run, lines, versions, now, chosen, onChoose }: Props & { lane: Lane }): ReactNode {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const steps = lane.phases.flatMap((phase) => phase.steps);
  const { tone, text } = wordsOfSteps({ status: lane.status, steps });
  const fixed = lane.isHost ? undefined : laneNames[lane.name];
  const nameOf = useHostName();
  const name = fixed ? t(fixed) : nameOf(lane.name);
  const brief = !lane.isHost && lane.name !== 'cluster';
  const version = lane.isHost ? versions[lane.name] : undefined;
  return (
    <section
      aria-label={name}
      className="grid grid-cols-[1fr_auto] gap-x-4 gap-y-1.5 px-4 py-1.5 md:grid-cols-[13rem_minmax(0,1fr)_auto] lg:grid-cols-[15rem_minmax(0,1fr)_auto]"
    >
      <div className="flex min-w-0 flex-wrap content-start items-center gap-x-2">
        <h2 className={cx('wrap-anywhere font-semibold', !brief && 'w-full', lane.isHost && 'font-mono')}>
          {name}
        </h2>
        <Badge tone={tone}>{t(lane.status === 'running' ? inProgress : text)}</Badge>
        {version ? <Version version={version} run={run} /> : null}
      </div>
      <div className="flex min-w-0 flex-col gap-1.5 pt-2 max-md:order-1 max-md:col-span-2">
        <PhaseBar phases={lane.phases} brief={brief || lane.phases.length > MOST_NAMED} />
        {steps
          .filter(({ status }) => status === 'running')
          .slice(0, MOST_CURRENT)
          .map((step) => (
            <CurrentStep
              key={step.key}
              step={step}
              now={now}
              host={!lane.isHost}
              last={lines.findLast(({ stepKey, stream }) => stepKey === step.key && stream === 'info')}
            />
          ))}
        {isOpen ? (
          <ol aria-label={t({ en: 'Steps', zh: '步骤' })}>
            {steps.map((step) => (
              <StepRow
                key={step.key}
                step={step}
                now={now}
                host={!lane.isHost}
                isChosen={chosen === step.key}
                onChoose={onChoose}
              />
            ))}
          </ol>
        ) : null}
      </div>
      <Button small kind="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t({ en: 'Steps', zh: '步骤' })}
        <ChevronDown aria-hidden className={cx('size-3.5', isOpen && 'rotate-180')} />
      </Button>
    </section>
  );
}

/** Where a run is: one lane per host, with its phases and its current step. */
export function RunLanes(props: Props): ReactNode {
  return (
    <div data-lanes className="divide-y divide-line rounded border border-line bg-panel empty:hidden">
      {lanesOf(props.run.stages, props.run.kind).map((lane) => (
        <LaneRow key={`${lane.isHost} ${lane.name}`} lane={lane} {...props} />
      ))}
    </div>
  );
}
