'use client';

import { createContext, type ReactNode, type RefObject } from 'react';
import type { Outdated } from './conflict';
import { lazily } from './lazily';

const OutdatedNotice = lazily(async () => ({ default: (await import('./conflict')).OutdatedNotice }));

/** Shows messages at the fields that their paths name, until `clear`. Returns those that have no field. */
type Place = (messages: Record<string, string>) => { rest: string[]; clear?(): void };

/** What `useFields` and `useRequestForm` give to a `Form`. */
export interface FormBinding {
  ref: RefObject<HTMLFormElement | null>;
  place: Place;
  /** Checks the values, and calls `submit` unless a field then shows an error. */
  ifValid(submit: () => void): void;
  isChecking: boolean;
  /** Sends the values. */
  send?(): void;
  /** It replaces a stored value, which may have changed since it was read. */
  saves?: { outdated: Outdated | undefined } | undefined;
}

const nowhere: Place = (messages) => ({ rest: Object.values(messages) });

/** Lets an `ErrorNotice` inside a form move its messages to the fields. */
export const PlaceContext = createContext(nowhere);

interface Props {
  /** Only a form without fields has none. */
  form?: FormBinding | undefined;
  className?: string;
  onSubmit?: () => void;
  children: ReactNode;
}

/** A form with stacked fields. It is submitted only if they are valid, and shows Deck's messages, not the browser's. */
export function Form({ form, className = 'flex flex-col gap-3', onSubmit, children }: Props): ReactNode {
  const submit = (): void => (onSubmit ?? form?.send)?.();
  return (
    <form
      noValidate
      // Before its script has loaded, a form that used GET would put a password into the address.
      method="dialog"
      ref={form?.ref}
      className={className}
      data-saves={form?.saves && ''}
      onSubmit={(event) => {
        event.preventDefault();
        // React passes on the event of a form in a dialog inside this one.
        if (event.target !== event.currentTarget) return;
        if (form) form.ifValid(submit);
        else submit();
      }}
    >
      {form?.saves?.outdated ? <OutdatedNotice {...form.saves.outdated} /> : null}
      <PlaceContext value={form?.place ?? nowhere}>{children}</PlaceContext>
    </form>
  );
}
