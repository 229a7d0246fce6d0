import 'server-only';
import { z } from 'zod';
import { rulesFor } from '@/lib/alerts/rules/rules';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { AppError } from '@/lib/core/errors/errors';
import { type EventWriter, eventStreamHeaders } from '@/lib/core/http/sse';
import { chartEvents } from '@/lib/health/chart-events';
import { type Charts, MOST_LINES } from '@/lib/monitoring/overview/chart-events';
import { WHOLE } from '@/lib/monitoring/status/cluster-totals';
import { history } from '@/lib/monitoring/status/history';
import { liveEventStream, setVisible } from '@/lib/monitoring/status/live-stream';
import { liveNow } from '@/lib/monitoring/status/status';
import { metricNames } from '@/lib/monitoring/status/wire';
import { followChanges } from '@/lib/platform/db/changes/announce';
import { request } from '../request';
import { forBrowser } from '../subjects';

const HOUR_MS = 3_600_000;
/** Epoch milliseconds, up to the last moment that a Date can hold. */
const Moment = z.coerce.number().min(0).max(8.64e15).optional();
const HistoryQuery = OfCluster.extend({
  alias: z.string().max(200).default(WHOLE),
  metrics: z
    .string()
    .transform((list) => list.split(','))
    .pipe(z.array(z.enum(metricNames)).min(1).max(metricNames.length)),
  nodes: z
    .string()
    .transform((list) => list.split(','))
    .pipe(z.array(z.string().max(200)).max(MOST_LINES))
    .optional(),
  from: Moment,
  to: Moment,
});

const Watched = z.object({ cluster: z.string().max(64).optional() });

const read = { method: 'GET', role: 'viewer' } as const;

export const live = {
  /** A tab's single live stream: a summary of all clusters, and the full status of the requested one. */
  live: request({
    ...read,
    on: 'any',
    download: 'text/event-stream',
    input: Watched.extend({ missedMs: z.coerce.number().default(0) }),
    run({ cluster, missedMs }, { access }, { http, signal }) {
      const gzip = /\bgzip\b/.test(http.headers.get('accept-encoding') ?? '');
      const opened = (out: EventWriter): void =>
        followChanges(missedMs, (changes) => out.event('changes', forBrowser(changes, access)), out.signal);
      const stream = liveEventStream({
        ...(cluster && { clusterId: cluster }),
        access,
        gzip,
        signal,
        opened,
      });
      // Without `no-transform`, Next compresses the response and flushes it after every event.
      return new Response(stream, { headers: { ...eventStreamHeaders, 'Cache-Control': 'no-store' } });
    },
  }),
  /** One snapshot of the live stream, whose error tells a tab why its stream does not open. */
  liveNow: request({
    ...read,
    on: 'any',
    input: Watched,
    run: ({ cluster }, { access }) => liveNow(cluster, access),
  }),
  /** Reports which rows a tab shows, so that their metrics are sent first and exactly. */
  setLiveView: request({
    method: 'POST',
    role: 'viewer',
    on: 'any',
    exempt: 'reads',
    input: z.object({ stream: z.uuid(), aliases: z.array(z.string().max(200)).max(1000) }),
    run({ stream, aliases }) {
      if (setVisible(stream, aliases)) return;
      throw new AppError('NOT-FOUND', {
        en: 'The connection that sends live status updates to this page has closed.',
        zh: '该实时状态事件流已结束。',
      });
    },
  }),
  /** The metrics of one node (`alias`) or the cluster, and of each of `nodes`, with the events of that time. */
  readMetrics: request({
    ...read,
    input: HistoryQuery,
    async run({ to = Date.now(), from = to - HOUR_MS, nodes = [], ...rest }): Promise<Charts> {
      const query = { ...rest, from, to };
      const disk = (await rulesFor(query.clusterId)).find(
        ({ kind, enabled }) => kind === 'disk-low' && enabled,
      );
      return {
        ...(await history(query, nodes)),
        events: await chartEvents(query),
        lowDisk: disk?.threshold ? disk.threshold / 100 : undefined,
      };
    },
  }),
};
