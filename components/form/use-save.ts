'use client';

import { useRef } from 'react';
import type { Outdated } from '@/components/ui/conflict';
import type { Replaced, ResultOf, SaveName } from '@/lib/api/requests';
import { canonicalJson } from '@/lib/core/changes/differences';
import { versionOf } from '@/lib/core/changes/versions';
import { post } from './requests';
import type { Action, Noted } from './use-action';
import { shownError } from './use-request';

interface Saving<N extends SaveName> {
  save: Action<Noted<N>, ResultOf<N>>;
  /** `read` is no longer what the next save would replace. */
  outdated: Outdated | undefined;
}

/** Like `useSave`, for a form: its input rests on what it showed first, even if the page under it changes. */
export function useKeptSave<N extends SaveName>(name: N, read: Replaced<N> | undefined): Saving<N> {
  const current = canonicalJson(read ?? null);
  // After a save, `read` lags behind for a moment, and is still the one that is `known`.
  const seen = useRef({ value: read as unknown, known: current }).current;
  if (current === canonicalJson(seen.value ?? null)) seen.known = current;
  const towards = (after: unknown): Outdated => ({
    before: seen.value,
    after,
    accept: () => void Object.assign(seen, { value: after, known: current }),
  });
  const save = async (input: Noted<N>): Promise<ResultOf<N>> => {
    try {
      const answer = await post(name, { ...(input as object), version: versionOf(seen.value) } as never);
      const { data, saved } = answer as { data: ResultOf<N>; saved?: unknown };
      if (saved !== undefined) seen.value = saved;
      return data;
    } catch (thrown) {
      const error: ReturnType<typeof shownError> & { saved?: unknown; current?: { value: unknown } } =
        shownError(thrown);
      if (error.saved !== undefined) seen.value = error.saved;
      if (error.current) error.conflict = towards(error.current.value);
      throw thrown;
    }
  };
  return { save, outdated: current === seen.known ? undefined : towards(read) };
}

/**
 * Returns the action of a control that replaces a value, which it shows as `read`. If the value has changed since, the
 * error shows how, and offers to overwrite it.
 */
export function useSave<N extends SaveName>(name: N, read: Replaced<N> | undefined): Saving<N>['save'] {
  const { save, outdated } = useKeptSave(name, read);
  outdated?.accept();
  return save;
}
