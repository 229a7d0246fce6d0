import type { Page } from '@playwright/test';

/** Tracks a page's event streams. Returns a function that lists the paths of the open ones. */
export function openStreams(page: Page): () => string[] {
  const open = new Map<unknown, string>();
  page.on('request', (request) => {
    if (request.resourceType() === 'eventsource') open.set(request, new URL(request.url()).pathname);
  });
  page.on('requestfinished', (request) => open.delete(request));
  page.on('requestfailed', (request) => open.delete(request));
  return () => [...open.values()];
}
