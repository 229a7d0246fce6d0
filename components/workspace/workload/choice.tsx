'use client';

import type { ReactNode } from 'react';
import { cx } from '@/components/ui/cx';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

interface Props<Value> {
  label: Text;
  options: (Text & { value: Value })[];
  value: Value | undefined;
  onChange: (value: Value) => void;
}

/** A row of buttons, of which at most one is pressed. */
export function Choice<Value>({ label, options, value, onChange }: Props<Value>): ReactNode {
  const t = useT();
  return (
    <fieldset className="flex shrink-0 flex-wrap text-sm max-md:w-full" aria-label={t(label)}>
      {options.map((option) => (
        <button
          key={option.en}
          type="button"
          aria-pressed={option.value === value}
          onClick={() => onChange(option.value)}
          className={cx(
            'h-7 whitespace-nowrap rounded px-1.5 max-md:flex-1',
            option.value === value ? 'bg-starting-ground font-medium' : 'text-muted hover:bg-raised',
          )}
        >
          {t(option)}
        </button>
      ))}
    </fieldset>
  );
}
