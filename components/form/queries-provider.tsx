'use client';

import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { tabQueries } from './outdate';

/** One cache per tab, so that it survives navigation. On the server, one per request. */
export function QueriesProvider({ children }: { children: ReactNode }): ReactNode {
  const [client] = useState(() => (typeof window === 'undefined' ? new QueryClient() : tabQueries));
  return <QueryClientProvider client={client}>{children}</QueryClientProvider>;
}
