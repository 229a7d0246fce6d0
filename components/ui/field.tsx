'use client';

import {
  type ComponentProps,
  type InputHTMLAttributes,
  type ReactNode,
  type SelectHTMLAttributes,
  type TextareaHTMLAttributes,
  useId,
} from 'react';
import { useT } from '@/lib/core/i18n/client';
import { cx } from './cx';
import { useProblem } from './use-problem';

export const controlClass =
  'w-full rounded border border-line-strong bg-panel text-ink px-2 h-8 placeholder:text-muted disabled:opacity-60 aria-invalid:border-failed';

interface FieldProps {
  label: ReactNode;
  help?: ReactNode;
  error?: ReactNode;
  /** The input's key in the request, or the end of its path. The server's message for that key appears here. */
  field?: string;
  className?: string;
}

type Ties = { id: string; 'data-field'?: string; 'aria-describedby'?: string; 'aria-invalid'?: true };

function FieldError({ id, children }: { id: string; children: ReactNode }): ReactNode {
  return (
    <p id={id} className="text-sm text-failed" aria-live="polite">
      {children}
    </p>
  );
}

/**
 * Wraps a control with its label, help and error. The control gets the remaining props and the attributes that link
 * it to them.
 */
export function useField<P extends FieldProps>(
  { label, help, error: own, field, className, ...rest }: P,
  control: (props: Ties & Omit<P, keyof FieldProps>) => ReactNode,
) {
  const id = useId();
  const t = useT();
  const { problem, listeners } = useProblem((rest as { value?: unknown }).value);
  const error = own || (problem && t(problem));
  const describedBy =
    [help ? `${id}-help` : '', error ? `${id}-error` : ''].filter(Boolean).join(' ') || undefined;
  return (
    <div className={cx('flex flex-col gap-1', className)} {...listeners}>
      <label htmlFor={id} className="font-medium">
        {label}
      </label>
      {control({
        id,
        'data-field': field,
        'aria-describedby': describedBy,
        'aria-invalid': error ? true : undefined,
        ...rest,
      })}
      {help ? (
        <p id={`${id}-help`} className="text-sm text-muted">
          {help}
        </p>
      ) : null}
      {error ? <FieldError id={`${id}-error`}>{error}</FieldError> : null}
    </div>
  );
}

type TextProps = FieldProps & { mono?: boolean };

/** Returns an input's props without `value`, which React would copy into the page's HTML. */
export function withSecretValue({ value, ...props }: ComponentProps<'input'>): ComponentProps<'input'> {
  if (value === undefined) return props;
  return {
    ...props,
    ref(input) {
      if (input && input.value !== value) input.value = String(value);
    },
  };
}

export function TextField({ mono, ...props }: TextProps & InputHTMLAttributes<HTMLInputElement>) {
  const refresh = cx(controlClass, mono && 'font-mono text-sm');
  return useField(props, (control) => (
    <input className={refresh} {...(props.type === 'password' ? withSecretValue(control) : control)} />
  ));
}

export function TextAreaField({ mono, ...props }: TextProps & TextareaHTMLAttributes<HTMLTextAreaElement>) {
  const refresh = cx(controlClass, 'h-auto py-1.5', mono && 'font-mono text-sm');
  return useField(props, (control) => <textarea className={refresh} {...control} />);
}

export function SelectField(props: FieldProps & SelectHTMLAttributes<HTMLSelectElement>) {
  return useField(props, (control) => <select className={controlClass} {...control} />);
}

/** Select options for items with an id and a name. */
export function NamedOptions({ of }: { of: { id: string; name: string }[] }) {
  return of.map(({ id, name }) => (
    <option key={id} value={id}>
      {name}
    </option>
  ));
}

/** Select options whose values are also their labels. */
export function Options({ of }: { of: string[] }) {
  return of.map((value) => <option key={value}>{value}</option>);
}

interface CheckboxProps {
  checked: boolean;
  disabled?: boolean;
  required?: boolean;
  /** Uses the browser's default size. */
  small?: boolean;
  onChange: (checked: boolean) => void;
  children: ReactNode;
}

/** A checkbox with its label. */
export function CheckboxField({ small, onChange, children, ...rest }: CheckboxProps) {
  const id = useId();
  const t = useT();
  const { problem, listeners } = useProblem(rest.checked);
  return (
    <>
      <label className="flex items-center gap-2" {...listeners}>
        <input
          type="checkbox"
          className={small ? undefined : 'size-4'}
          aria-invalid={problem && true}
          aria-describedby={problem && id}
          {...rest}
          onChange={(e) => onChange(e.target.checked)}
        />
        {children}
      </label>
      {problem ? <FieldError id={id}>{t(problem)}</FieldError> : null}
    </>
  );
}
