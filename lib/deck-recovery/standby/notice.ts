import type { IncomingMessage, ServerResponse } from 'node:http';
import { databaseProblem } from '@/lib/core/errors/errors';
import type { Remedy, Text } from '@/lib/core/text';
import { deckVersion } from '@/lib/core/version';
import { standbyMetricsText } from '@/lib/monitoring/status/own-metrics';
import { metricsType } from '@/lib/monitoring/status/prometheus';
import type { Instance } from '@/lib/platform/db/postgresql/lease-store';
import { matchesMetricsToken, presentedToken } from '@/lib/platform/settings/metrics-token';

/** Why this Deck does not serve the console. */
export type Notice =
  | { state: 'standby'; active: Instance; metricsToken: unknown }
  | { state: 'starting' }
  | { state: 'no-database'; error?: unknown };

function errorOf(notice: Notice): { code: string; text: Text; remedy: Remedy } {
  if (notice.state === 'no-database') return databaseProblem(notice.error);
  if (notice.state === 'starting')
    return {
      code: 'DECK-STARTING',
      text: { en: 'Deck is starting.', zh: 'Deck 正在启动。' },
      remedy: { en: 'Try again in a few seconds.', zh: '请稍后重试。' },
    };
  const { name } = notice.active;
  return {
    code: 'DECK-STANDBY',
    text: {
      en: `This Deck server is on standby. The active server is ${name}.`,
      zh: `当前是备用 Deck，主 Deck 是 ${name}。`,
    },
    remedy: {
      en: 'Use the active Deck server instead. If the active server fails, a standby server takes over automatically.',
      zh: '请访问主 Deck。主 Deck 故障时，备用 Deck 会自动接替。',
    },
  };
}

const escaped = (text: string): string => text.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);

/** Both languages at once, in plain HTML: the console's pages need the database. */
function pageOf(notice: Notice): string {
  const { text, remedy } = errorOf(notice);
  const url =
    notice.state === 'standby' && /^https?:\/\//.test(notice.active.url) && escaped(notice.active.url);
  return `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark"><meta http-equiv="refresh" content="5"><link rel="icon" href="data:,"><title>DolphinDB Deck</title>
<main style="max-width:40rem;margin:15vh auto;padding:0 1.5rem;font:15px/1.6 system-ui,sans-serif">
<h1 style="font-size:1.25rem">${escaped(text.en)}</h1><p>${remedy.en}</p>
<div lang="zh-CN"><h2 style="font-size:1.25rem">${escaped(text.zh)}</h2><p>${remedy.zh}</p></div>
${url ? `<p><a href="${url}">${url}</a></p>` : ''}</main></html>`;
}

function bodyOf(notice: Notice, route: string): { status: number; json: object } {
  const { state } = notice;
  if (route === '/readyz') return { status: 503, json: { ready: false, state } };
  if (route !== '/healthz') return { status: 503, json: { error: errorOf(notice) } };
  // A standby is healthy: a supervisor must not restart it.
  const ok = state === 'standby';
  const parts = { database: state !== 'no-database', engine: false, status: false };
  return { status: ok ? 200 : 503, json: { ok, ...parts, state, version: deckVersion } };
}

/** A failed scrape would make Prometheus report a healthy standby as down. */
async function answerMetrics(
  stored: unknown,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (!matchesMetricsToken(stored, presentedToken(request.headers.authorization, request.url ?? ''))) {
    response.writeHead(401, { 'WWW-Authenticate': 'Bearer realm="metrics"', 'Content-Type': 'text/plain' });
    response.end('A token is needed.\n');
    return;
  }
  response.writeHead(200, { 'Content-Type': metricsType, 'Cache-Control': 'no-store' });
  response.end(await standbyMetricsText());
}

function answer(notice: Notice, request: IncomingMessage, response: ServerResponse): void {
  const route = request.url?.split('?', 1)[0] ?? '/';
  if (route === '/metrics' && notice.state === 'standby') {
    answerMetrics(notice.metricsToken, request, response).catch(() => response.destroy());
    return;
  }
  const isPage = request.headers.accept?.includes('text/html') && !/^\/(api\/|healthz$|readyz$)/.test(route);
  const { status, json } = bodyOf(notice, route);
  response.writeHead(status, {
    'Content-Type': `${isPage ? 'text/html' : 'application/json'}; charset=utf-8`,
    'Cache-Control': 'no-store',
    'Retry-After': '5',
    'X-Content-Type-Options': 'nosniff',
  });
  response.end(isPage ? pageOf(notice) : JSON.stringify(json));
}

/** Serves the notice for every request before it reaches Next (server/preload.mjs). Pass undefined to serve the console again. */
export function showNotice(notice: Notice | undefined): void {
  Object.assign(globalThis, { deckNotice: notice && answer.bind(undefined, notice) });
}
