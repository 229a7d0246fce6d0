'use client';

import { useRef } from 'react';
import type { ActionResult } from '@/lib/core/http/action-result';
import { versionOf } from '@/lib/core/versions';
import type { Replaced, ResultOf, SaveName } from '@/lib/entry/api/requests';
import { requestAction } from '@/lib/entry/api/server-action';
import type { Action, Noted } from './use-action';

/**
 * Returns the action of a request that replaces a value. `read` is that value as the form showed it when it mounted: a
 * page may refresh under a form, whose input still rests on what it saw first. If the value has changed since, the
 * error shows how, and offers to overwrite it.
 */
export function useSave<N extends SaveName>(
  name: N,
  read: Replaced<N> | undefined,
): Action<Noted<N>, ResultOf<N>> {
  const seen = useRef<unknown>(read);
  return async (input) => {
    const before = seen.current;
    const result = await requestAction(name, { ...(input as object), version: versionOf(before) });
    if (result.saved !== undefined) seen.current = result.saved;
    if (result.ok || !result.error.current) return result as ActionResult<ResultOf<N>>;
    const after = result.error.current.value;
    const accept = (): void => {
      seen.current = after;
    };
    return { ok: false, error: Object.assign(result.error, { conflict: { before, after, accept } }) };
  };
}
