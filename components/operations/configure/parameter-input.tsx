'use client';

import { Eye, EyeOff } from 'lucide-react';
import { type InputHTMLAttributes, useState } from 'react';
import { cx } from '@/components/ui/cx';
import type { Parameter } from '@/lib/core/config/catalogue';
import { sameValue } from '@/lib/core/config/same-value';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

/** Classes for an input in a dense row. */
export const cellClass =
  'h-7 min-w-0 scroll-mt-28 scroll-mb-20 rounded border border-line-strong bg-panel px-1.5 font-mono text-sm placeholder:text-muted disabled:border-line disabled:bg-ground aria-invalid:border-failed aria-invalid:ring-1 aria-invalid:ring-failed';

/** A text input in a dense row, for names and values that no browser should complete or correct. */
export function CellInput({ className, ...rest }: InputHTMLAttributes<HTMLInputElement>) {
  return <input className={cx(cellClass, className)} autoComplete="off" spellCheck={false} {...rest} />;
}

interface TypedInputProps
  extends Omit<InputHTMLAttributes<HTMLInputElement>, 'value' | 'onChange' | 'onBlur'> {
  value: string;
  /** Called with the trimmed input. */
  onType: (value: string) => void;
  /** Called when the field is left empty. Without it, an empty value is treated like any other. */
  onEmpty?: () => void;
}

/** Keeps showing input that the config file drops, such as trailing spaces or an empty value. */
function TypedInput({ value, onType, onEmpty, ...rest }: TypedInputProps) {
  const [typed, setTyped] = useState<string>();
  return (
    <CellInput
      {...rest}
      value={typed ?? value}
      onChange={(event) => {
        setTyped(event.target.value);
        const next = event.target.value.trim();
        if (next !== '' || !onEmpty) onType(next);
      }}
      onBlur={() => {
        if (typed?.trim() === '' && value !== '') onEmpty?.();
        setTyped(undefined);
      }}
    />
  );
}

const unitsInChinese: Record<string, string> = { days: '天', min: '分钟', s: '秒', bytes: '字节' };

const unitText = (unit: string): Text => ({ en: unit, zh: unitsInChinese[unit] ?? unit });

interface Props {
  parameter: Parameter | undefined;
  value: string | undefined;
  placeholder: string;
  disabled: boolean;
  label: string;
  /** Masks the value like a password. */
  secret: boolean;
  invalid: boolean;
  describedBy?: string | undefined;
  /** The line is never removed, whatever its value. */
  required?: boolean;
  /** `undefined` removes the setting. */
  onChange: (value: string | undefined) => void;
}

const booleans = { true: 'true (1)', false: 'false (0)' };

/** The input that fits a parameter's type. */
export function ParameterInput(props: Props) {
  const { parameter } = props;
  if (parameter?.type === 'bool') {
    const value = Object.keys(booleans).find((each) => sameValue(each, props.value ?? '')) ?? props.value;
    return <Choice {...props} value={value} choices={Object.entries(booleans)} />;
  }
  if (parameter?.enum)
    return <Choice {...props} choices={parameter.enum.map((each) => [`${each}`, `${each}`])} />;
  return <Line {...props} />;
}

function Choice({
  value,
  placeholder,
  disabled,
  label,
  invalid,
  describedBy,
  onChange,
  choices,
  required,
}: Props & { choices: [value: string, label: string][] }) {
  return (
    <select
      className={cx(cellClass, 'block w-full', !value && 'text-muted')}
      aria-label={label}
      aria-invalid={invalid || undefined}
      aria-describedby={describedBy}
      disabled={disabled}
      value={value ?? ''}
      onChange={(event) => onChange(event.target.value === '' ? undefined : event.target.value)}
    >
      {required && value ? null : <option value="">{placeholder}</option>}
      {value && !new Map(choices).has(value) ? <option>{value}</option> : null}
      {choices.map(([choice, text]) => (
        <option key={choice} value={choice}>
          {text}
        </option>
      ))}
    </select>
  );
}

function Line({
  parameter,
  value,
  placeholder,
  disabled,
  label,
  secret,
  invalid,
  describedBy,
  onChange,
  required,
}: Props) {
  const t = useT();
  const [shown, setShown] = useState(false);
  const numeric = parameter && ['int', 'long', 'double'].includes(parameter.type);
  const Icon = shown ? EyeOff : Eye;
  return (
    <span className="relative flex items-center">
      <TypedInput
        className={cx('w-full text-ellipsis', parameter?.unit ? 'pr-14' : secret && 'pr-7')}
        type={secret && !shown ? 'password' : 'text'}
        inputMode={numeric ? 'decimal' : 'text'}
        aria-label={label}
        aria-invalid={invalid || undefined}
        aria-describedby={describedBy}
        disabled={disabled}
        placeholder={placeholder}
        value={value ?? ''}
        onType={onChange}
        {...(required ? {} : { onEmpty: () => onChange(undefined) })}
      />
      {parameter?.unit ? (
        <span className="pointer-events-none absolute right-2 text-xs text-muted">
          {t(unitText(parameter.unit))}
        </span>
      ) : null}
      {secret ? (
        <button
          type="button"
          className="absolute right-0.5 rounded p-1.25 text-muted hover:bg-raised"
          aria-pressed={shown}
          aria-label={t({ en: 'Show the value', zh: '显示取值' })}
          onClick={() => setShown(!shown)}
        >
          <Icon aria-hidden className="size-3.5" />
        </button>
      ) : null}
    </span>
  );
}
