import 'server-only';
import { z } from 'zod';
import { webStream } from '@/lib/core/http/web-stream';
import { bundleOf, bundlePage, bundleZip, discardBundle, startBundle } from '@/lib/health/support/bundles';
import { BundleInput, BundleKey, FileQuery, TraceInput, TraceQuery } from '@/lib/health/support/schemas';
import { listTraces, takeStackTrace, tracePage, traceText } from '@/lib/health/support/stack-traces';
import { request } from '../request';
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
const write = { method: 'POST', tag: 'Health', role: 'operator' } as const;
const read = { ...write, method: 'GET' } as const;

export const support = {
  getSupport: request({
    ...read,
    path,
    summary: 'Get your support bundle and the stored stack traces',
    output: Support,
    run: async ({ clusterId }, actor) => ({
      bundle: bundleOf(clusterId, actor),
      traces: await listTraces(clusterId),
    }),
    forApi: (view) => view,
  }),
  collectSupportBundle: request({
    ...write,
    path: `${path}/bundles`,
    summary: 'Start collecting a support bundle in place of your earlier one',
    description:
      'Poll `getSupport` while `bundle.state` is `collecting`. `range` has the last minutes, or two times in ms since 1970.',
    exempt: 'reads',
    input: BundleInput,
    run: startBundle,
  }),
  downloadSupportBundle: request({
    ...read,
    path: `${path}/bundles/{bundleId}`,
    summary: 'Download your support bundle',
    download: 'application/zip',
    async run(key, actor) {
      const { name, body } = await bundleZip(key, actor);
      return new Response(webStream(body), {
        headers: {
          'Content-Type': 'application/zip',
          'Content-Disposition': `attachment; filename="${name}"`,
        },
      });
    },
  }),
  getBundlePage: request({ method: 'GET', role: 'operator', input: FileQuery, run: bundlePage }),
  deleteSupportBundle: request({
    ...write,
    path: `${path}/bundles/{bundleId}/delete`,
    summary: 'Delete your support bundle',
    exempt: 'deck-only',
    audit: 'support-bundle.delete',
    input: BundleKey,
    run: discardBundle,
  }),
  takeStackTrace: request({
    ...write,
    path: `${path}/traces`,
    summary: 'Pause a node’s process and store the stacks of its threads',
    exempt: 'checks-itself',
    audit: 'stack-trace.take',
    input: TraceInput,
    run: takeStackTrace,
  }),
  getStackTrace: request({
    ...read,
    path: `${path}/traces/{traceId}`,
    summary: 'Get a stack trace',
    output: z.object({ text: z.string(), incomplete: Text.optional() }),
    run: ({ clusterId, traceId }) => traceText(clusterId, traceId),
  }),
  getTracePage: request({ method: 'GET', role: 'operator', input: TraceQuery, run: tracePage }),
};
