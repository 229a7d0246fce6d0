// Keeps a tab current: reads its page and its queries again when their subjects change (ADR 098).
import { type Query, QueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useEffect, useTransition } from 'react';
import { type Change, concerns, merged, type SentChange } from '@/lib/core/changes/subjects';
import { retryPage } from '@/lib/core/http/retry-page';
import { outdatesPage } from './page-subjects';
import { tabTime } from './tab-clock';

export const tabQueries = new QueryClient({
  // A browser without a network still reaches a Deck on its own machine. A paused query would keep old answers.
  defaultOptions: {
    queries: { networkMode: 'always', staleTime: 5_000, retry: 1, refetchOnWindowFocus: false },
  },
});

/** When each query was last sent. Its answer includes every earlier change. */
const askedAt = new WeakMap<Query, number>();
tabQueries.getQueryCache().subscribe((event) => {
  if (event.type === 'updated' && event.action.type === 'fetch') askedAt.set(event.query, tabTime());
});

/** A page is rendered again at most this often, however much changes. */
const PAUSE_MS = 1000;
const LOOK_MS = 100;
/** An open dialog keeps the page under it as it is. One that saves a value needs the page to learn that it is outdated. */
const HOLDS = 'dialog[open]:not(:has([data-saves]))';

const page = {
  renderedAt: 0,
  /** Also those that the page does not show, because the Back button returns to pages as they were. */
  changes: [] as Change[],
  /** Those that the last rendering was for. */
  rendering: [] as Change[],
  /** The live stream is open, so Deck is up and has this tab's build. */
  isConnected: false,
  hasOwnChange: false,
  render: undefined as (() => void) | undefined,
};

export function setConnected(isConnected: boolean): void {
  page.isConnected = isConnected;
}

/** Renders the page again, as part of the caller's transition if it has one. */
export function renderPage(): void {
  page.renderedAt = tabTime();
  page.rendering = page.changes.splice(0);
  page.hasOwnChange = false;
  page.render?.();
}

/** Renders the user's own change at once, even under a dialog. With `later`, it waits like anyone else's. */
export function renderChangedPage({ later = false } = {}): void {
  if (later) page.hasOwnChange = false;
  if (page.hasOwnChange) renderPage();
}

/** The stream repeats the user's own change, dated a little late. That must not outdate a review that followed it. */
const ECHO_MS = 500;
let ownChangeAt = Number.NEGATIVE_INFINITY;

/** A query's key is the name of its request and the input. A review is only marked as outdated. */
export function outdate(sent: SentChange[], isOwn = false): void {
  page.hasOwnChange ||= isOwn && sent.length > 0;
  if (isOwn) ownChangeAt = tabTime();
  for (const { readers, ageMs, ...rest } of sent) {
    const change = { ...rest, at: tabTime() - ageMs };
    if (change.at >= page.renderedAt) page.changes = merged([...page.changes, change]);
    const isEcho = Math.abs(change.at - ownChangeAt) < ECHO_MS;
    const isOutdated = (query: Query): boolean => {
      const [name, input] = query.queryKey as [
        string,
        { clusterId?: string; input?: { clusterId?: string } }?,
      ];
      return (
        readers.includes(name) &&
        concerns(change, input?.clusterId ?? input?.input?.clusterId) &&
        (isEcho && query.meta?.isKept ? ownChangeAt : change.at) >= (askedAt.get(query) ?? 0)
      );
    };
    for (const query of tabQueries.getQueryCache().findAll({ predicate: isOutdated })) void readAgain(query);
  }
}

const waiting = new WeakSet<Query>();

/** Lets a running request end first: if each change cancelled it, a slow one would never be answered. */
async function readAgain(query: Query): Promise<void> {
  if (waiting.has(query)) return;
  waiting.add(query);
  if (query.state.fetchStatus === 'fetching') await query.promise?.catch(() => undefined);
  // The cache takes the answer after the promise has settled.
  await new Promise((resolve) => setTimeout(resolve));
  waiting.delete(query);
  await tabQueries.invalidateQueries({
    predicate: (each) => each === query,
    refetchType: query.meta?.isKept ? 'none' : 'active',
  });
}

/** Renders the page again whenever something that it shows has changed. */
export function useCurrentPage(path: string, clusterId: string | undefined): void {
  const router = useRouter();
  const [isRendering, start] = useTransition();
  useEffect(() => {
    page.render = () => start(() => router.refresh());
    return () => {
      page.render = undefined;
    };
  }, [router]);
  useEffect(() => retryPage(() => page.isConnected), []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a navigation discards the rendering that is under way
  useEffect(() => {
    page.changes = merged([...page.changes, ...page.rendering]);
  }, [path]);
  useEffect(() => {
    if (isRendering) return;
    page.rendering = [];
    const timer = setInterval(() => {
      if (!page.isConnected || tabTime() - page.renderedAt < PAUSE_MS) return;
      const isOutdated = page.changes.some((change) => outdatesPage(change, path, clusterId));
      if (page.hasOwnChange || (isOutdated && !document.querySelector(HOLDS))) renderPage();
    }, LOOK_MS);
    return () => clearInterval(timer);
  }, [isRendering, path, clusterId]);
}
