'use client';

import { type InputHTMLAttributes, type ReactNode, useState } from 'react';
import { controlClass, type FieldProps, useField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import { type Bounds, numberText } from '@/lib/core/input/words';

/** Text that is no number stays text, which every schema of a number refuses. It is never read as 0. */
export type TypedNumber = number | string | null | undefined;

interface Props
  extends Bounds,
    Omit<InputHTMLAttributes<HTMLInputElement>, 'value' | 'onChange' | 'min' | 'max'> {
  value: TypedNumber;
  onChange: (value: TypedNumber) => void;
  /** What an empty field means, if it may be empty. */
  empty?: 'null' | 'undefined';
  /** It takes a fraction too. */
  decimal?: boolean;
}

/** Reads decimal digits only, including full-width ones. `Number` would also take "", "0x23" and "1e3". */
export function typedNumber(text: string, empty?: Props['empty']): TypedNumber {
  const clean = text.normalize('NFKC').trim();
  if (clean === '' && empty) return empty === 'null' ? null : undefined;
  return /^-?(\d+\.?\d*|\.\d+)$/.test(clean) ? Number(clean) : clean;
}

/** A number without a label, as in a table. The browser's own field reports mistyped text as empty. */
export function NumberInput({ value, onChange, empty, decimal, min, max, ...rest }: Props): ReactNode {
  const t = useT();
  const [typed, setTyped] = useState<string>();
  const text = typed !== undefined && typedNumber(typed, empty) === value ? typed : String(value ?? '');
  const isWrong =
    typeof value === 'number'
      ? value < (min ?? value) || value > (max ?? value)
      : typeof value === 'string' && !(value === '' && empty);
  return (
    <input
      ref={(input) => input?.setCustomValidity(isWrong ? t(numberText({ min, max }, !decimal)) : '')}
      inputMode={decimal ? 'decimal' : 'numeric'}
      autoComplete="off"
      className={controlClass}
      {...rest}
      value={text}
      onChange={({ target }) => {
        setTyped(target.value);
        onChange(typedNumber(target.value, empty));
      }}
    />
  );
}

/** Give it `min` and `max` only if the request's schema does not have them. */
export function NumberField(props: FieldProps & Props): ReactNode {
  return useField(props, (control) => <NumberInput {...control} />);
}
