'use client';

import {
  type ChangeEvent,
  type ComponentProps,
  type InputHTMLAttributes,
  type ReactNode,
  type SelectHTMLAttributes,
  type SyntheticEvent,
  type TextareaHTMLAttributes,
  useId,
  useState,
} from 'react';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { cx } from './cx';

export const controlClass =
  'w-full rounded border border-line-strong bg-panel text-ink px-2 h-8 placeholder:text-muted disabled:opacity-60 aria-invalid:border-failed';

/** A message in both languages, or anything that can be rendered. */
export type Words = Text | ReactNode;

export function Said({ words }: { words: Words }): ReactNode {
  const t = useT();
  return words && typeof words === 'object' && 'zh' in words ? t(words) : words;
}

export interface FieldProps {
  label: Words;
  help?: Words;
  error?: Words;
  /** The input's key in the request, or the end of its path. The server's message for that key appears here. */
  field?: string;
  className?: string;
}

type Ties = { id: string; 'data-field'?: string; 'aria-describedby'?: string; 'aria-invalid'?: true };

export function FieldError({ id, error }: { id?: string; error: Words }): ReactNode {
  return error ? (
    <p id={id} className="text-sm text-failed" aria-live="polite">
      <Said words={error} />
    </p>
  ) : null;
}

/**
 * Wraps a control with its label, help and error. The control gets the remaining props and the attributes that link
 * it to them.
 */
export function useField<P extends FieldProps>(
  { label, help, error, field, className, ...rest }: P,
  control: (props: Ties & Omit<P, keyof FieldProps>) => ReactNode,
) {
  const id = useId();
  const describedBy =
    [help ? `${id}-help` : '', error ? `${id}-error` : ''].filter(Boolean).join(' ') || undefined;
  return (
    <div className={cx('flex flex-col gap-1', className)}>
      <label htmlFor={id} className="font-medium">
        <Said words={label} />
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
          <Said words={help} />
        </p>
      ) : null}
      <FieldError id={`${id}-error`} error={error} />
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

type InputProps = TextProps &
  InputHTMLAttributes<HTMLInputElement> & {
    /** Spaces at its ends can be meant, as in a pattern. They always are in a password. */
    asTyped?: boolean;
  };

/** Returns handlers that remove the spaces and invisible characters which come along when text is copied. */
export function trimming({
  onChange,
  onBlur,
  onKeyDown,
}: InputHTMLAttributes<HTMLInputElement>): ComponentProps<'input'> {
  const trim = ({ currentTarget: input }: SyntheticEvent<HTMLInputElement>): boolean => {
    const clean = input.value.replace(/[\u200B\u2060\uFEFF]/g, '').trim();
    const differs = clean !== input.value;
    if (differs) input.value = clean;
    return differs;
  };
  const finish = (event: SyntheticEvent<HTMLInputElement>): void => {
    if (trim(event)) onChange?.(event as ChangeEvent<HTMLInputElement>);
  };
  return {
    onChange(event) {
      if ((event.nativeEvent as InputEvent).inputType?.startsWith('insertFrom')) trim(event);
      onChange?.(event);
    },
    onBlur(event) {
      finish(event);
      onBlur?.(event);
    },
    onKeyDown(event) {
      if (event.key === 'Enter' && !event.nativeEvent.isComposing) finish(event);
      onKeyDown?.(event);
    },
  };
}

/** Passes on what was entered before the page's scripts had loaded. The first render after that would undo it. */
function useEarlyInput(
  onChange: ((event: never) => void) | undefined,
): (control: HTMLInputElement | HTMLSelectElement | null) => void {
  const [adopt] = useState(() => (control: HTMLInputElement | HTMLSelectElement | null) => {
    if (!control) return;
    const rendered =
      'options' in control
        ? [...control.options].find((each) => each.defaultSelected)?.value
        : control.getAttribute('value');
    if ((rendered ?? control.value) !== control.value)
      onChange?.({ target: control, nativeEvent: {} } as never);
  });
  return adopt;
}

export function TextField({ mono, asTyped, ...props }: InputProps) {
  const ref = useEarlyInput(props.onChange);
  const className = cx(controlClass, mono && 'font-mono text-sm');
  const isSecret = props.type === 'password';
  return useField(props, (control) => (
    <input
      ref={ref}
      className={className}
      {...(isSecret ? withSecretValue(control) : control)}
      {...(isSecret || asTyped ? undefined : trimming(props))}
    />
  ));
}

export function TextAreaField({ mono, ...props }: TextProps & TextareaHTMLAttributes<HTMLTextAreaElement>) {
  const refresh = cx(controlClass, 'h-auto py-1.5', mono && 'font-mono text-sm');
  return useField(props, (control) => <textarea className={refresh} {...control} />);
}

export function SelectField(props: FieldProps & SelectHTMLAttributes<HTMLSelectElement>) {
  const ref = useEarlyInput(props.onChange);
  return useField(props, (control) => <select ref={ref} className={controlClass} {...control} />);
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

interface GroupProps extends FieldProps {
  name?: string;
  /** Only screen readers get the label. */
  hidesLabel?: boolean;
  children: ReactNode;
}

/** Several controls for one value, such as the boxes of a list, with that value's error. */
export function FieldGroup({ label, hidesLabel, help, error, field, name, className, children }: GroupProps) {
  const id = useId();
  return (
    <fieldset
      name={name}
      data-field={field}
      aria-describedby={error ? id : undefined}
      className="min-w-0 space-y-1"
    >
      <legend className={hidesLabel ? 'sr-only' : 'font-medium'}>
        <Said words={label} />
      </legend>
      <div className={className ?? 'flex flex-col gap-1'}>{children}</div>
      {help ? (
        <p className="text-muted text-sm">
          <Said words={help} />
        </p>
      ) : null}
      <FieldError id={id} error={error} />
    </fieldset>
  );
}

interface CheckboxProps extends Pick<FieldProps, 'error' | 'field'> {
  name?: string;
  checked: boolean;
  disabled?: boolean;
  required?: boolean;
  /** Uses the browser's default size. */
  small?: boolean;
  onChange: (checked: boolean) => void;
  /** In place of `children`. */
  label?: Words;
  children?: ReactNode;
}

/** A checkbox with its label. */
export function CheckboxField({ small, onChange, label, children, error, field, ...rest }: CheckboxProps) {
  const id = useId();
  return (
    <>
      <label className="flex items-center gap-2">
        <input
          type="checkbox"
          className={small ? undefined : 'size-4'}
          data-field={field}
          aria-invalid={error ? true : undefined}
          aria-describedby={error ? id : undefined}
          {...rest}
          onChange={(e) => onChange(e.target.checked)}
        />
        {children ?? <Said words={label} />}
      </label>
      <FieldError id={id} error={error} />
    </>
  );
}
