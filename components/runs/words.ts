import type { Tone } from '@/components/ui/badge';
import type { Text } from '@/lib/core/text';
import { leftOutName, runNames, stepNames, warningName } from '@/lib/runs/status-names';
import type { RunStatus, RunSummary, StepStatus, StepView } from '@/lib/runs/view';

const runWords: Record<RunStatus, { text: Text; tone: Tone }> = {
  queued: { text: runNames.queued, tone: 'plain' },
  running: { text: runNames.running, tone: 'starting' },
  cancelling: { text: runNames.cancelling, tone: 'attention' },
  paused: { text: runNames.paused, tone: 'attention' },
  succeeded: { text: runNames.succeeded, tone: 'running' },
  failed: { text: runNames.failed, tone: 'failed' },
  cancelled: { text: runNames.cancelled, tone: 'stopped' },
  interrupted: { text: runNames.interrupted, tone: 'attention' },
};

const stepWords: Record<StepStatus, { text: Text; tone: Tone }> = {
  pending: { text: stepNames.pending, tone: 'plain' },
  running: { text: stepNames.running, tone: 'starting' },
  succeeded: { text: stepNames.succeeded, tone: 'running' },
  skipped: { text: stepNames.skipped, tone: 'running' },
  failed: { text: stepNames.failed, tone: 'failed' },
  cancelled: { text: stepNames.cancelled, tone: 'stopped' },
  interrupted: { text: stepNames.interrupted, tone: 'attention' },
};

type Words = (typeof stepWords)[StepStatus];

const leftOutWords: Words = {
  text: leftOutName,
  tone: 'attention',
};

const isLeftOut = ({ status, error }: StepView): boolean => status === 'skipped' && error !== undefined;

export const wordsOfStep = (step: StepView): Words =>
  isLeftOut(step) ? leftOutWords : stepWords[step.status];

/** A phase or a lane in which a step was left out is not shown as simply done. */
export const wordsOfSteps = ({ status, steps }: { status: StepStatus; steps: StepView[] }): Words =>
  status === 'succeeded' && steps.some(isLeftOut) ? leftOutWords : stepWords[status];

export const activeStatuses: RunStatus[] = ['queued', 'running', 'cancelling'];

/** Returns the label of a run's state. A run that left a warning is not shown as simply good. */
export function wordsOf({
  status,
  warning,
}: Pick<RunSummary, 'status' | 'warning'>): (typeof runWords)[RunStatus] {
  return warning ? { text: warningName, tone: 'attention' } : runWords[status];
}
