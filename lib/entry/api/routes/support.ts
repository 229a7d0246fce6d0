import 'server-only';
import { Readable } from 'node:stream';
import { z } from 'zod';
import { bundleOf, bundleZip, discardBundle, startBundle } from '@/lib/health/support/bundles';
import { BundleInput, BundleKey, TraceInput } from '@/lib/health/support/schemas';
import { listTraces, takeStackTrace, traceText } from '@/lib/health/support/stack-traces';
import { existingCluster } from '../existing-cluster';
import { forward } from '../forward';
import { type ApiRoute, route } from '../route';
import { EpochMs, Text } from '../schemas';

const Support = z.object({
  bundle: z
    .object({
      id: z.string(),
      state: z.enum(['collecting', 'ready', 'failed']),
      expiresAt: EpochMs,
      files: z.array(z.object({ path: z.string(), bytes: z.number() })),
      gaps: z.array(z.object({ path: z.string(), reason: Text })),
      failure: Text.optional(),
    })
    .nullable(),
  traces: z.array(z.object({ id: z.string(), alias: z.string(), at: EpochMs })),
});

const path = '/clusters/{clusterId}/support';
const write = { tag: 'Health', role: 'operator' } as const;
const read = { ...write, method: 'GET' } as const;

export const supportRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'getSupport',
    path,
    summary: 'Get your support bundle and the stored stack traces',
    response: Support,
    handle: async ({ params, actor }) => ({
      bundle: bundleOf(await existingCluster(params), actor),
      traces: await listTraces(params.clusterId),
    }),
  }),
  forward({
    ...write,
    id: 'collectSupportBundle',
    path: `${path}/bundles`,
    summary: 'Start collecting a support bundle in place of your earlier one',
    description:
      'Poll `getSupport` while `bundle.state` is `collecting`. `range` has the last minutes, or two times in ms since 1970.',
    exempt: 'reads',
    actions: ['collectBundleAction'],
    input: BundleInput,
    run: startBundle,
  }),
  route({
    ...read,
    id: 'downloadSupportBundle',
    path: `${path}/bundles/{bundleId}`,
    summary: 'Download your support bundle',
    download: 'application/zip',
    response: z.instanceof(Readable),
    handle: async ({ params, actor }) => (await bundleZip(params, actor)).body,
  }),
  forward({
    ...write,
    id: 'deleteSupportBundle',
    path: `${path}/bundles/{bundleId}/delete`,
    summary: 'Delete your support bundle',
    exempt: 'deck-only',
    actions: ['discardBundleAction'],
    input: BundleKey,
    run: discardBundle,
  }),
  forward({
    ...write,
    id: 'takeStackTrace',
    path: `${path}/traces`,
    summary: 'Pause a node’s process and store the stacks of its threads',
    exempt: 'checks-itself',
    actions: ['takeStackTraceAction'],
    input: TraceInput,
    run: takeStackTrace,
  }),
  route({
    ...read,
    id: 'getStackTrace',
    path: `${path}/traces/{traceId}`,
    summary: 'Get a stack trace',
    response: z.object({ text: z.string(), incomplete: Text.optional() }),
    handle: ({ params }) => traceText(params.clusterId, params.traceId),
  }),
];
