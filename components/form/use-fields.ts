'use client';

import { useCallback, useReducer, useRef } from 'react';
import {
  type DefaultValues,
  type FieldError,
  type FieldErrors,
  type FieldValues,
  get,
  type Path,
  type PathValue,
  set,
  useForm,
} from 'react-hook-form';
import type { FormBinding } from '@/components/ui/form';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { constraintText } from './constraint-text';
import { controlsOf, focusFirst, placeErrors } from './place-errors';

interface Named {
  name: string;
  field: string;
  error: string | undefined;
}

export interface Fields<V extends FieldValues> extends FormBinding {
  values: V;
  isDirty: boolean;
  /** Returns the values that last passed the checks. The user may have typed more since. */
  checked(): V;
  /** Returns the props of the field for a value. `sentAs` is its key in the request, if that differs. */
  field<P extends Path<V>>(
    name: P,
    sentAs?: string,
  ): Named & { value: PathValue<V, P>; onChange(next: unknown): void };
  /** The same for a `CheckboxField`. */
  box(name: Path<V>, sentAs?: string): Named & { checked: boolean; onChange(next: boolean): void };
  /** The same for a `FieldGroup`, which shows the errors of a list or a choice. */
  group(name: Path<V>, sentAs?: string): Named;
  set(change: Partial<V>): void;
  /** Starts over, by default with the first values as they would be now. */
  reset(values?: V): void;
}

export interface Checks<V> {
  /** For rules that no request's schema has, such as that two passwords match. */
  check?: ((values: V) => { [P in Path<V>]?: Text | false | undefined }) | undefined;
  /** Returns the errors of a schema, by their paths in the request. */
  schema?: (values: V) => Promise<Record<string, Text>>;
}

const isEvent = (given: unknown): given is { target: HTMLInputElement } =>
  typeof given === 'object' && given !== null && 'nativeEvent' in given;

/**
 * Holds a form's values and errors, for a form that feeds a review or does not send one request. Otherwise use
 * `useRequestForm`. It keeps its `first` values even if they change.
 */
export function useFields<V extends FieldValues>(first: V, { check, schema }: Checks<V> = {}): Fields<V> {
  const t = useT();
  const ref = useRef<HTMLFormElement>(null);
  /** A review that follows each keystroke must leave the focus where the user types. */
  const isTyping = useRef(false);
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const passed = useRef(first);
  const form = useForm<V>({
    defaultValues: first as DefaultValues<V>,
    reValidateMode: 'onSubmit',
    async resolver(changing) {
      const values = structuredClone(changing);
      const controls = controlsOf(ref.current);
      const invalid = controls.filter(({ willValidate, validity }) => willValidate && !validity.valid);
      const textsOf = (some: typeof invalid) =>
        some.map((each) => [each.name, constraintText(each)] as const);
      // Later ones replace earlier ones: a schema knows a number's bounds, but only a date's field knows what was typed.
      // A schema's error that no field can show is left to the request itself.
      const found = new Map([
        ...textsOf(invalid),
        ...Object.entries(placeErrors((await schema?.(values)) ?? {}, controls).placed),
        ...Object.entries(check?.(values) ?? {}).filter((entry): entry is [string, Text] =>
          Boolean(entry[1]),
        ),
        ...textsOf(invalid.filter(({ validity, inputMode }) => validity.customError && !inputMode)),
      ]);
      if (found.size === 0) return { values, errors: {} };
      const errors: FieldErrors<V> = {};
      for (const [name, text] of found) set(errors, name, { type: 'validate', message: t(text) });
      focusFirst([...found.keys()], controls);
      return { values: {}, errors };
    },
  });
  const { formState, setError, clearErrors } = form;
  const { errors, isDirty, isSubmitting } = formState;
  const values = form.watch();
  const change = (name: Path<V>, value: unknown): void => {
    isTyping.current = true;
    form.setValue(name, value as PathValue<V, Path<V>>, { shouldDirty: true });
    clearErrors(name);
    // React replays what was entered before the scripts had loaded, when the form does not listen yet.
    rerender();
  };
  const group = (name: Path<V>, field: string = name): Named => ({
    name,
    field,
    error: (get(errors, name) as FieldError | undefined)?.message,
  });
  const place: FormBinding['place'] = useCallback(
    (messages) => {
      const controls = controlsOf(ref.current);
      const { placed, rest } = placeErrors(messages, controls);
      const names = Object.keys(placed) as Path<V>[];
      for (const name of names) setError(name, { type: 'server', message: placed[name] });
      if (!isTyping.current) focusFirst(names, controls);
      return { rest, clear: () => clearErrors(names) };
    },
    [setError, clearErrors],
  );
  return {
    ref,
    values,
    isDirty,
    checked: () => passed.current,
    isChecking: isSubmitting,
    place,
    group,
    field: (name, sentAs) => ({
      ...group(name, sentAs),
      value: get(values, name),
      onChange: (next) => change(name, isEvent(next) ? next.target.value : next),
    }),
    box: (name, sentAs) => ({
      ...group(name, sentAs),
      checked: Boolean(get(values, name)),
      onChange: (next) => change(name, next),
    }),
    set(changes) {
      for (const [name, value] of Object.entries(changes)) change(name as Path<V>, value);
    },
    reset: (next = first) => form.reset(next),
    ifValid(submit) {
      isTyping.current = false;
      if (isSubmitting) return;
      void form.handleSubmit((checked) => {
        passed.current = checked;
        submit();
      })();
    },
  };
}
