'use client';

import type { PageOptions } from '@/lib/change-control/schemas';
import type { InputOf, Kind } from '@/lib/registry/kinds';
import type { StartHandlers } from './use-open-started';
import { useStart } from './use-start';

/** As `useStart`, for an operation, whose kind decides the type of its input. */
export function useBegin(handlers?: StartHandlers) {
  const { run, ...starting } = useStart('startOperation', handlers);
  const begin = <K extends Kind>(kind: K, input: InputOf<K>, options?: PageOptions): void =>
    run({ kind, input }, options);
  return { ...starting, begin };
}
