import { useState } from 'react';
import type { Running } from '@/components/form/use-action';
import { shownError, useCheck, useRequest } from '@/components/form/use-request';
import type { InputOf, RequestName, ResultOf } from '@/lib/api/requests';
import type { HostRow } from '@/lib/inventory/hosts/schemas';

/** Returns the current hosts. That a host has gone silent is not announced, so this also polls; a long list less often. */
export function useHosts(initialData: () => HostRow[]): HostRow[] {
  const { data } = useRequest(
    'listHosts',
    {},
    { initialData, refetchInterval: ({ state }) => Math.max(5000, 25 * (state.data?.length ?? 0)) },
  );
  return data ?? [];
}

type Asked<N extends RequestName> = Omit<Running<InputOf<N>>, 'clear'> & {
  input: InputOf<N> | undefined;
  data: ResultOf<N> | undefined;
};

/** A check of hosts that a button starts. Another one aborts the wait for it; Deck still stores what it finds. */
export function useHostCheck<N extends 'checkHosts' | 'checkBetweenHosts'>(name: N): Asked<N> {
  const [input, setInput] = useState<InputOf<N>>();
  const { data, error, isFetching, refetch } = useCheck(name, input);
  return {
    input,
    data: isFetching || error ? undefined : data,
    busy: isFetching,
    error: error && !isFetching ? shownError(error) : undefined,
    run: (next) => (JSON.stringify(next) === JSON.stringify(input) ? void refetch() : setInput(next)),
  };
}
