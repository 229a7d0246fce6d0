import { type Freeze, freezeAt } from '@/lib/change-control/calendar';
import type { Control, StartOptions } from '@/lib/change-control/schemas';
import { instantsOf, wallTime } from '@/lib/core/format/wall-time';
import { isoDate } from '@/lib/core/input/typed-date';
import type { Text } from '@/lib/core/text';

/** What the user has entered about when and why a run starts. */
export interface Terms {
  /** The value of a `DateField`, in the user's time zone. Absent: as soon as possible. */
  when?: string | undefined;
  reason: string;
  note: string;
}

/** A form that has the terms among its values. */
export interface TermsForm {
  values: { terms: Terms };
  set(change: { terms: Terms }): void;
  group(
    name: `terms.${keyof Terms}`,
    sentAs: string,
  ): { name: string; field: string; error: string | undefined };
}

export const noTerms: Terms = { reason: '', note: '' };

/** Returns a moment as the value of a `datetime-local` field, rounded up to the minute. */
export const fieldValue = (at: number, zone: string): string =>
  new Date(wallTime(Math.ceil(at / 60_000) * 60_000, zone)).toISOString().slice(0, 16);

export interface CheckedTerms {
  options: StartOptions;
  /** The freeze in force at the start time. */
  freeze?: Freeze | undefined;
  /** A freeze that will probably start before the run finishes. */
  ahead?: Freeze | undefined;
  /** Why the form cannot be submitted. */
  why?: Text | undefined;
}

function whyFrozen({ mayOverride }: Control): Text {
  return mayOverride
    ? {
        en: 'Choose a later start time, or give a reason to override the change freeze.',
        zh: '请选择更晚的时间，或填写强制执行的原因。',
      }
    : { en: 'Choose a start time after the change freeze ends.', zh: '请选择冻结期之后的时间。' };
}

/** Checks the terms against the freezes, as the server will. The run does not start before `earliest`. */
export function checkTerms(
  control: Control,
  { when, reason, note }: Terms,
  zone: string,
  earliest = 0,
): CheckedTerms {
  const wall = when && isoDate(when, 'moment');
  // The later of two equal wall times, so that the end of a freeze is never taken for a moment within it.
  const chosen = wall ? instantsOf(Date.parse(`${wall}Z`), zone).last : undefined;
  if (when !== undefined && (chosen ?? 0) <= Date.now())
    return { options: {}, why: { en: 'Enter a start time in the future.', zh: '请输入将来的开始时间。' } };
  const at = chosen ?? Math.max(earliest, Date.now());
  const freeze = freezeAt(control.freezes, at);
  const overrideReason = (freeze && control.mayOverride && reason.trim()) || undefined;
  const startAt = chosen === undefined ? undefined : new Date(chosen).toISOString();
  return {
    options: { startAt, overrideReason, note },
    freeze,
    ahead: freeze ? undefined : freezeAt(control.freezes, at, control.estimateMs),
    why: freeze && !overrideReason && !control.approval ? whyFrozen(control) : undefined,
  };
}

/** Returns the label of the submit button if the run will have to wait. */
export function waitingVerb({ approval }: Control, { when }: Terms): Text | undefined {
  if (approval) return { en: 'Request approval', zh: '提交审批' };
  return when === undefined ? undefined : { en: 'Schedule', zh: '定时执行' };
}
