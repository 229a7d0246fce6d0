import { groupBy } from '@/lib/core/group-by';
import type { RunError, StepView } from './view';

type Step = Pick<StepView, 'key' | 'title' | 'host' | 'error'>;

/** One error, with all the steps that it ended. */
export interface Cause {
  steps: Step[];
  error: RunError;
}

/** The step's title names its node and host. */
function withoutNames(text: string, { title, host }: Step): string {
  const names = [...title.en.split(/[\s,]+/), host];
  return text.replace(/\w(?:[\w.-]*\w)?/g, (word) => (names.includes(word) ? '' : word));
}

function keyOf(step: Step, { code, text, remedy, startCause }: RunError): string {
  // A crashing process may be seen to exit on one host, and never be seen on another.
  const cause = startCause ?? text.en;
  return [code, withoutNames(cause, step), remedy?.en].join('\n');
}

/**
 * Groups the steps that failed for one reason. Evidence that differs only in its time or names appears once. The
 * run's own error speaks for its group, because it also says what happened after the step. Pure.
 */
export function causesOf(steps: Step[], ofRun?: RunError): Cause[] {
  const failed = steps.flatMap((step) => (step.error ? [{ step, error: step.error }] : []));
  return [...groupBy(failed, ({ step, error }) => keyOf(step, error)).values()].map((alike) => {
    const lines = alike.flatMap(({ step, error }) =>
      (error.seen?.split('\n') ?? []).map((line) => ({
        line,
        key: withoutNames(line.replace(/^\d{4}-\d\d-\d\d[ T][\d:.]+(,[\da-f]+)?/, ''), step),
      })),
    );
    const seen = [...groupBy(lines, ({ key }) => key).values()].map(([{ line }]) => line).join('\n');
    const isOfRun = ofRun && alike.some(({ error }) => ofRun.text.en.startsWith(error.text.en));
    return {
      steps: alike.map(({ step }) => step),
      error: { ...(isOfRun ? ofRun : alike[0].error), ...(seen && { seen }) },
    };
  });
}
