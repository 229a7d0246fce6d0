import 'server-only';
import { z } from 'zod';
import { queueLimits } from '@/lib/alerts/rules/rules';
import { dismissLost, dismissMissing, expectAgain } from '@/lib/monitoring/streams/dismiss';
import {
  DismissLostInput,
  DismissMissingInput,
  PathInput,
  StreamsQuery,
} from '@/lib/monitoring/streams/schemas';
import { streamsView } from '@/lib/monitoring/streams/view';
import { pathStates } from '@/lib/monitoring/streams/view-types';
import { existingCluster } from '../existing-cluster';
import { forward } from '../forward';
import { type ApiRoute, route } from '../route';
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
const write = { tag: 'Streams and jobs', role: 'operator', exempt: 'deck-only' } as const;

export const streamRoutes: ApiRoute[] = [
  route({
    id: 'getStreams',
    method: 'GET',
    path,
    tag: write.tag,
    summary: 'Get a cluster’s subscriptions, engines, queues and replication',
    role: 'viewer',
    query: StreamsQuery.omit({ clusterId: true }),
    response: Streams,
    handle: async ({ params, query, actor }) =>
      streamsView({ ...query, ...params }, await queueLimits(await existingCluster(params)), actor.access),
  }),
  forward({
    ...write,
    id: 'dismissLostSubscriptions',
    path: `${path}/dismiss-lost`,
    summary: 'Forget lost subscriptions',
    description:
      'Without `topic`, it applies to all lost subscriptions of the node. With `always`, their absence is never reported again.',
    actions: ['dismissLostAction'],
    input: DismissLostInput,
    run: dismissLost,
  }),
  forward({
    ...write,
    id: 'expectSubscription',
    path: `${path}/expect`,
    summary: 'Report the absence of a subscription again',
    actions: ['expectAgainAction'],
    input: PathInput,
    run: expectAgain,
  }),
  forward({
    ...write,
    id: 'dismissMissingWork',
    path: `${path}/dismiss-missing`,
    summary: 'Forget the work that did not come back after a node’s restart',
    actions: ['dismissMissingAction'],
    input: DismissMissingInput,
    run: dismissMissing,
  }),
];
