import 'server-only';
import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { logDownload } from '@/lib/monitoring/logs/download';
import { followResponse } from '@/lib/monitoring/logs/follow-stream';
import { logPage } from '@/lib/monitoring/logs/page';
import { DownloadQuery, FollowQuery, PageQuery } from '@/lib/monitoring/logs/request';
import { logLevels } from '@/lib/monitoring/logs/types';
import { outagesOf } from '@/lib/monitoring/outages/outages';
import { request } from '../request';
import { Problem, Text, Time } from '../schemas';

/** The token is checked on each connection, so one that has expired reads for no longer than this. */
const STREAM_SECONDS = 30;

/** Returns a signal that also aborts after `STREAM_SECONDS`. */
function briefly(signal: AbortSignal): AbortSignal {
  const stop = new AbortController();
  // Not `AbortSignal.any`, whose timeout may be collected before it fires.
  for (const end of [signal, AbortSignal.timeout(STREAM_SECONDS * 1000)])
    end.addEventListener('abort', () => stop.abort(), { signal: stop.signal });
  return signal.aborted ? signal : stop.signal;
}

const Cursor = z.object({ offset: z.number(), file: z.string() });

const Entry = z.object({
  stamp: z.string().optional().describe('The time on the node’s clock.'),
  level: z.enum(logLevels).optional(),
  text: z.string().describe('A line with a time stamp, and the lines without one that follow it.'),
  omitted: z.number().optional().describe('The bytes left out at the end of a very long entry.'),
});
export type Entry = z.infer<typeof Entry>;

const Part = z.object({
  alias: z.string(),
  entries: z.array(Entry).describe('Oldest first.'),
  start: Cursor.optional(),
  end: Cursor.optional(),
  atStart: z.boolean(),
  atEnd: z.boolean(),
  source: z.object({ via: z.enum(['server', 'ssh']), place: z.string(), host: z.string() }).optional(),
  note: Text.optional().describe('Why rotated files are missing.'),
  problem: Problem.optional().describe('Why this node’s log could not be read.'),
});
export type Part = z.infer<typeof Part>;

const Outage = z.object({
  alias: z.string(),
  died: z.boolean().describe('Its process exited unexpectedly.'),
  at: Time.optional(),
  why: Text,
  remedy: Text.optional(),
  run: z
    .object({ id: z.string(), title: Text })
    .optional()
    .describe('It stopped the node, or could not start it.'),
});
export type Outage = z.infer<typeof Outage>;

const read = { method: 'GET', tag: 'Clusters', role: 'viewer' } as const;

export const logs = {
  readLogs: request({
    ...read,
    path: '/clusters/{clusterId}/logs',
    summary: 'Read a page of the logs of running or stopped nodes',
    description:
      'Separate the values of `nodes`, `levels` and `cursors` with commas. For the previous page, send `to=older` and each part’s `start` in `cursors`, as `ALIAS@OFFSET@FILE`. Secrets are masked for every role. `kind=job` requires the operator role.',
    input: PageQuery,
    output: z.object({ parts: z.array(Part) }),
    run: ({ clusterId, ...query }, { role }, { http }) => logPage(clusterId, query, role, http.signal),
    forApi: (page) => page,
  }),
  followLogs: request({
    ...read,
    path: '/clusters/{clusterId}/logs/follow',
    summary: 'Follow the logs of nodes as server-sent events',
    description: `The events are \`lines\`, \`gap\`, \`source\` and \`problem\`. Start with the \`end\` of a page in \`cursors\`. The stream closes after ${STREAM_SECONDS} seconds, or as soon as the token’s permissions change: connect again with the last event’s id as \`cursors\`. \`kind=job\` requires the operator role.`,
    download: 'text/event-stream',
    input: FollowQuery,
    output: z.custom<Response>(),
    run: ({ clusterId, ...query }, { role, token }, { http, signal }) =>
      followResponse(clusterId, query, role, http, token ? briefly(signal) : signal),
  }),
  downloadLog: request({
    method: 'GET',
    role: 'viewer',
    download: 'application/octet-stream',
    input: DownloadQuery.extend(OfCluster.shape),
    async run({ clusterId, ...query }, { role }, { signal }) {
      const { body, fileName, type } = await logDownload(clusterId, query, role, signal);
      const disposition = `attachment; filename*=UTF-8''${encodeURIComponent(fileName)}`;
      return new Response(body, { headers: { 'Content-Type': type, 'Content-Disposition': disposition } });
    },
  }),
  getOutages: request({
    ...read,
    path: '/clusters/{clusterId}/outages',
    summary: 'Find out why nodes are down',
    description: 'Nodes on unreachable hosts are left out.',
    output: z.object({ outages: z.array(Outage) }),
    async run(params) {
      const found = await outagesOf(params.clusterId);
      return {
        outages: found.map(({ at, ...rest }) => ({
          ...rest,
          at: at ? new Date(at).toISOString() : undefined,
        })),
      };
    },
  }),
};
