'use client';

import type { FieldValues } from 'react-hook-form';
import type { ShownError } from '@/components/ui/error-notice';
import type { Replaced, RequestName, ResultOf, SaveName } from '@/lib/api/requests';
import { fetchJson } from '@/lib/core/http/fetch-json';
import { post } from './requests';
import { type Noted, type Outcomes, useAction } from './use-action';
import { type Checks, type Fields, useFields } from './use-fields';
import { shownError } from './use-request';
import { useKeptSave } from './use-save';

type Options<N extends RequestName, V> = Outcomes<ResultOf<N>> &
  Pick<Checks<V>, 'check'> & { values: V } & ([N & SaveName] extends [never]
    ? unknown
    : {
        /** The value that the request replaces, as the page shows it. Undefined if the form creates one instead. */
        read: Replaced<N & SaveName> | undefined;
      });

export interface RequestForm<V extends FieldValues> extends Fields<V> {
  send(): void;
  busy: boolean;
  error: ShownError | undefined;
  clear(): void;
}

/**
 * Returns a form that is bound to a request. Deck checks its values against that request's schema before they are
 * sent, so the browser needs no copy of it (ADR 098). `input` converts the values, if they are not the request's.
 */
export function useRequestForm<N extends RequestName, V extends FieldValues>(
  name: N,
  options: Options<N, V> & { input(values: V): Noted<N> },
): RequestForm<V>;
export function useRequestForm<N extends RequestName>(
  name: N,
  options: Options<N, Noted<N>>,
): RequestForm<Noted<N>>;
export function useRequestForm(
  name: RequestName,
  options: Outcomes<never> &
    Checks<FieldValues> & { values: FieldValues; read?: unknown; input?(values: FieldValues): object },
): RequestForm<FieldValues> {
  const { values, read, check, input = (same) => same } = options;
  const fields = useFields(values, {
    check,
    // Any other error is left to the request itself.
    schema: (now) =>
      fetchJson(`/api/${name}?check`, { body: input(now) }).then(
        () => ({}),
        (error) => shownError(error).fields ?? {},
      ),
  });
  const { save, outdated } = useKeptSave(name as SaveName, read as never);
  const isSave = read !== undefined;
  const { run, busy, error, clear } = useAction(
    (sent: never) => (isSave ? save(sent) : post(name, sent)) as Promise<never>,
    options,
  );
  const startOver = (): void => {
    outdated?.accept();
    clear();
    fields.reset();
  };
  // A refused save shows the same differences.
  const notice = outdated && !busy && !error?.conflict ? { ...outdated, accept: startOver } : undefined;
  return {
    ...fields,
    error,
    clear,
    busy: busy || fields.isChecking,
    saves: isSave ? { outdated: notice } : undefined,
    ifValid(submit) {
      if (busy) return;
      clear();
      fields.ifValid(submit);
    },
    send: () => run(input(fields.checked()) as never),
  };
}
