'use client';

import { CalendarDays } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { cx } from '@/components/ui/cx';
import { controlClass, type FieldProps, useField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import { DATE_EXAMPLES, type DateKind, dateText, isoDate } from '@/lib/core/input/typed-date';
import type { Text } from '@/lib/core/text';

interface Props extends FieldProps {
  kind: DateKind;
  required?: boolean;
  title?: string;
  name?: string;
  min?: string | undefined;
  max?: string | undefined;
  /** In ISO form without an offset. Text that cannot be read is passed on as typed, so that it never counts as no date. */
  value: string;
  onChange: (value: string) => void;
}

const shown = (value: string): string => value.replace('T', ' ');

function problemOf(text: string, { kind, required, min, max }: Props): Text | undefined {
  const value = isoDate(text, kind);
  if (!value) return required || text.trim() ? dateText(kind) : undefined;
  if (min && value < min) return { en: `Enter ${shown(min)} or later.`, zh: `不能早于 ${shown(min)}。` };
  if (max && value > max) return { en: `Enter ${shown(max)} or earlier.`, zh: `不能晚于 ${shown(max)}。` };
  return undefined;
}

/** A date or time that is typed, pasted or picked. The browser's own field takes only its language's format. */
export function DateField(props: Props): ReactNode {
  const { kind, min, max, value, onChange, ...rest } = props;
  const t = useT();
  const input = useRef<HTMLInputElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const [hasLeft, setLeft] = useState(false);
  const [typed, setTyped] = useState<string>();
  const text = typed !== undefined && (isoDate(typed, kind) ?? typed.trim()) === value ? typed : shown(value);
  const problem = problemOf(text, props);
  const message = problem ? t(problem) : '';
  const isComplete = text.length >= DATE_EXAMPLES[kind].length;
  useEffect(() => input.current?.setCustomValidity(message), [message]);
  const change = (next: string) => {
    setTyped(next);
    onChange(isoDate(next, kind) ?? next.trim());
  };
  const calendar = t({ en: 'Calendar', zh: '日历' });
  return useField(
    { ...rest, error: (text && (isComplete || hasLeft) && message) || rest.error, value: text },
    (control) => (
      <div className="relative">
        <input
          ref={input}
          autoComplete="off"
          size={kind === 'moment' ? 19 : 10}
          placeholder={DATE_EXAMPLES[kind]}
          className={cx(controlClass, 'tabular-nums', kind !== 'time' && 'pr-8')}
          {...control}
          onChange={({ target }) => change(target.value)}
          onFocus={() => setLeft(false)}
          onBlur={() => setLeft(true)}
        />
        {kind === 'time' ? null : (
          <>
            <input
              ref={picker}
              type={kind === 'moment' ? 'datetime-local' : 'date'}
              // Belongs to no form, which would check it too.
              form=""
              className="invisible absolute inset-0 w-full"
              min={min}
              max={max}
              value={isoDate(value, kind) ?? ''}
              onChange={({ target }) => change(shown(target.value))}
            />
            <button
              type="button"
              title={calendar}
              className="absolute inset-y-0 right-0 flex w-8 items-center justify-center rounded text-muted hover:text-ink"
              onClick={() => picker.current?.showPicker()}
            >
              <CalendarDays aria-hidden className="size-4" />
              <span className="sr-only">{calendar}</span>
            </button>
          </>
        )}
      </div>
    ),
  );
}
