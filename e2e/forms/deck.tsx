// Renders components in a simulated browser, without a build. Requests are checked by their real schemas.
import { cleanup, render } from '@testing-library/react';
import { AppRouterContext } from 'next/dist/shared/lib/app-router-context.shared-runtime';
import {
  PathnameContext,
  PathParamsContext,
  SearchParamsContext,
} from 'next/dist/shared/lib/hooks-client-context.shared-runtime';
import type { ReactNode } from 'react';
import { afterEach, vi } from 'vitest';
import { tabQueries } from '@/components/form/outdate';
import { QueriesProvider } from '@/components/form/queries-provider';
import { LiveProvider } from '@/components/monitoring/status/live-provider';
import { ToastProvider } from '@/components/ui/toast';
import { queryOf } from '@/lib/api/parse';
import { requestNamed } from '@/lib/api/requests';
import { toResponse } from '@/lib/core/http/http';
import { LocaleProvider } from '@/lib/core/i18n/client';

/** What each request returns once its input is valid, or a function that returns or throws it. Others never answer. */
export type Answers = Record<string, unknown>;

export interface Sent {
  name: string;
  input: Record<string, unknown>;
  signal: AbortSignal | undefined;
  /** The request would have changed something. */
  isChange: boolean;
}

afterEach(() => {
  cleanup();
  tabQueries.clear();
  sessionStorage.clear();
  vi.unstubAllGlobals();
});

async function respond(url: URL, init: RequestInit, answers: Answers, sent: Sent[]): Promise<Response> {
  const name = url.pathname.slice('/api/'.length);
  const request = requestNamed(name);
  if (!request) throw new Error(`There is no request ${name}.`);
  const input = init.body ? JSON.parse(String(init.body)) : queryOf(url);
  const isCheck = url.searchParams.has('check');
  if (!isCheck)
    sent.push({ name, input, signal: init.signal ?? undefined, isChange: Boolean(request.audit) });
  try {
    request.input?.parse(input);
    if (isCheck) return Response.json(null);
    const answer = name in answers ? answers[name] : new Promise(() => {});
    const data = (await (typeof answer === 'function' ? answer(input) : answer)) ?? null;
    return Response.json(request.replaces ? { data } : data);
  } catch (error) {
    return toResponse(error);
  }
}

/** Renders a part of the console in English. Returns the requests that it sends, and its router. */
export function show(part: ReactNode, answers: Answers = {}) {
  const sent: Sent[] = [];
  vi.stubGlobal('fetch', (address: string, init: RequestInit = {}) =>
    respond(new URL(address, location.href), init, answers, sent),
  );
  vi.stubGlobal(
    'EventSource',
    class extends EventTarget {
      close(): void {}
    },
  );
  const router = {
    push: vi.fn(),
    replace: vi.fn(),
    refresh: vi.fn(),
    back: vi.fn(),
    forward: vi.fn(),
    prefetch: vi.fn(),
  };
  const search = new URLSearchParams();
  const params = { clusterId: 'c1' };
  const wrapper = ({ children }: { children: ReactNode }) => (
    <AppRouterContext value={router as never}>
      <PathnameContext value="/clusters/c1">
        <PathParamsContext value={params}>
          <SearchParamsContext value={search}>
            <LocaleProvider locale="en" zone="UTC">
              <QueriesProvider>
                <ToastProvider>
                  <LiveProvider first={{ summaries: [], alerts: { open: 0, byCluster: {} } }}>
                    {children}
                  </LiveProvider>
                </ToastProvider>
              </QueriesProvider>
            </LocaleProvider>
          </SearchParamsContext>
        </PathParamsContext>
      </PathnameContext>
    </AppRouterContext>
  );
  return { sent, router, rerender: render(part, { wrapper }).rerender };
}
