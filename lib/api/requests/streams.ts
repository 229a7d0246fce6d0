import 'server-only';
import { z } from 'zod';
import { queueLimits } from '@/lib/alerts/rules/rules';
import { dismissLost, dismissMissing, expectAgain } from '@/lib/monitoring/streams/dismiss';
import { streamHistory } from '@/lib/monitoring/streams/history';
import {
  DismissLostInput,
  DismissMissingInput,
  PathInput,
  StreamHistoryQuery,
  StreamsQuery,
} from '@/lib/monitoring/streams/schemas';
import { streamsView } from '@/lib/monitoring/streams/view';
import { pathStates } from '@/lib/monitoring/streams/view-types';
import { request } from '../request';
import { Text } from '../schemas';

const listed = <S extends z.ZodType>(row: S) => z.object({ rows: z.array(row), total: z.number() });
const figure = z.number().optional();

const Streams = z.object({
  nodes: z
    .object({ read: z.number(), waiting: z.number(), total: z.number() })
    .describe('How many nodes have a current reading, and how many wait for their first.'),
  unread: listed(z.object({ node: z.string(), why: Text })),
  missing: z
    .array(z.object({ node: z.string(), runId: z.string(), text: Text }))
    .describe('Work that did not come back after a restart.'),
  paths: listed(
    z.object({
      node: z.string(),
      topic: z.string(),
      publisher: z.string(),
      table: z.string(),
      action: z.string(),
      state: z.enum(pathStates),
      depth: figure,
      limit: figure,
      rate: figure,
      failed: figure,
      error: z.string().optional(),
      isOptional: z.boolean().optional(),
    }),
  ).describe('Up to 50 subscriptions, from `offset`.'),
  engines: listed(
    z.object({
      node: z.string(),
      name: z.string(),
      type: z.string(),
      status: z.string(),
      error: z.string(),
      isCurrent: z.boolean(),
    }),
  ),
  queues: listed(
    z.object({
      node: z.string(),
      kind: z.string(),
      to: z.string(),
      depth: z.number(),
      limit: z.number(),
      isCurrent: z.boolean(),
    }),
  ),
  replication: z
    .object({
      role: z.string(),
      peers: z.array(z.object({ address: z.string(), lagMs: z.number(), pending: z.number() })),
      halted: z.array(z.string()),
      failedCount: z.number(),
      isCurrent: z.boolean(),
    })
    .optional(),
});

const path = '/clusters/{clusterId}/streams';
const write = { method: 'POST', tag: 'Streams and jobs', role: 'operator', exempt: 'deck-only' } as const;

export const streams = {
  getStreams: request({
    method: 'GET',
    path,
    tag: write.tag,
    summary: 'Get a cluster’s subscriptions, engines, queues and replication',
    role: 'viewer',
    input: StreamsQuery,
    output: Streams,
    run: async (query, { access }) => streamsView(query, await queueLimits(query.clusterId), access),
    // The page also needs the fields that `output` leaves out.
    forApi: (view) => view,
  }),
  /** Queue depth, rate and failures over time, for one subscription or for all. */
  getStreamHistory: request({
    method: 'GET',
    role: 'viewer',
    input: StreamHistoryQuery,
    run: (query) => streamHistory(query),
  }),
  dismissLostSubscriptions: request({
    ...write,
    path: `${path}/dismiss-lost`,
    summary: 'Forget lost subscriptions',
    description:
      'Without `topic`, it applies to all lost subscriptions of the node. With `always`, their absence is never reported again.',
    audit: 'cluster.dismiss-work',
    input: DismissLostInput,
    run: dismissLost,
  }),
  expectSubscription: request({
    ...write,
    path: `${path}/expect`,
    summary: 'Report the absence of a subscription again',
    audit: 'cluster.expect-work',
    input: PathInput,
    run: expectAgain,
  }),
  dismissMissingWork: request({
    ...write,
    path: `${path}/dismiss-missing`,
    summary: 'Forget the work that did not come back after a node’s restart',
    audit: 'cluster.dismiss-work',
    input: DismissMissingInput,
    run: dismissMissing,
  }),
};
