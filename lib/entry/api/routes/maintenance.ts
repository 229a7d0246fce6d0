import 'server-only';
import { z } from 'zod';
import { StartOptions } from '@/lib/change-control/schemas';
import { startOperation } from '@/lib/change-control/start';
import { checkCompatibility, storedReport } from '@/lib/cluster/compatibility/check';
import { sharedReport } from '@/lib/cluster/compatibility/download';
import { checkFully } from '@/lib/cluster/compatibility/full-check';
import { clusterLicences } from '@/lib/operations/licence/gather-facts';
import { storeKept } from '@/lib/operations/licence/host-files';
import { autoRestartChange, comeBackAfter } from '@/lib/operations/services/auto-restart';
import { existingCluster } from '../existing-cluster';
import { type ApiRoute, route } from '../route';
import { Problem, Started, Time } from '../schemas';

const LicenceFile = z.object({ name: z.string(), sha256: z.string(), error: Problem.optional() });
const Details = z.array(z.unknown()).describe('The structure of these items may change.');
const Queries = z
  .object({
    checkedAt: Time,
    roles: Details,
    functionsError: z.object({ code: z.string(), text: z.string() }).optional(),
  })
  .optional()
  .describe('The last run of Deck’s read-only queries on each role.');
const Readers = Details.optional().describe('The tests of Deck’s readers, one for each server version.');
const Compatibility = z.object({
  report: z
    .object({ checkedAt: Time, nodes: Details, functions: Details, queries: Queries, readers: Readers })
    .nullable()
    .describe('Null before the first check.'),
});

const cluster = '/clusters/{clusterId}';
const read = { method: 'GET', tag: 'Clusters', role: 'viewer' } as const;
const write = { method: 'POST', tag: 'Clusters', role: 'operator' } as const;

export const maintenanceRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'getCompatibility',
    path: `${cluster}/compatibility`,
    summary: 'Get the last check of the server functions that Deck uses',
    response: Compatibility,
    handle: async ({ params }) => ({ report: (await storedReport(await existingCluster(params))) ?? null }),
  }),
  route({
    ...write,
    id: 'checkCompatibility',
    path: `${cluster}/compatibility/check`,
    summary: 'Check the server functions that Deck uses',
    exempt: 'reads',
    response: Compatibility,
    handle: async ({ params }) => ({ report: await checkCompatibility(params.clusterId) }),
  }),
  route({
    ...write,
    id: 'createCompatibilityReport',
    path: `${cluster}/compatibility/report`,
    summary:
      'Check the server functions, run Deck’s read-only queries on each role, and get a report to share',
    exempt: 'reads',
    actions: ['checkCompatibilityAction'],
    response: z.object({
      report: z.object({
        deck: z.string(),
        checkedAt: Time,
        nodes: Details,
        features: Details,
        functions: Details,
        queries: Queries,
        rehearsal: z.unknown(),
        readers: Readers,
      }),
    }),
    async handle({ params }) {
      const clusterId = await existingCluster(params);
      await checkFully(clusterId);
      return { report: await sharedReport(clusterId) };
    },
  }),
  route({
    ...read,
    id: 'getLicenceFiles',
    path: `${cluster}/licence-files`,
    summary: 'Read the licence files on a cluster’s hosts',
    response: z.object({
      hosts: z.array(
        z.object({
          hostId: z.string(),
          address: z.string(),
          dir: z.string(),
          file: LicenceFile.optional(),
          kept: z.array(LicenceFile).describe('Files that replacements have kept, newest first.'),
          error: Problem.optional(),
        }),
      ),
    }),
    handle: ({ params }) => clusterLicences(params.clusterId),
  }),
  route({
    ...write,
    id: 'storeKeptLicence',
    path: `${cluster}/licence-files/store`,
    summary: 'Store a kept licence file in Deck, so that you can install it again',
    exempt: 'deck-only',
    actions: ['storeKeptAction'],
    body: z.object({ hostId: z.string().max(64), dir: z.string().max(1000), name: z.string().max(100) }),
    response: z.object({ licenceId: z.string() }),
    handle: async ({ params, body, actor }) => ({
      licenceId: await storeKept({ ...body, ...params }, actor),
    }),
  }),
  route({
    ...read,
    id: 'getAutoRestart',
    path: `${cluster}/auto-restart`,
    summary: 'Get whether the controllers are set to start data and compute nodes automatically',
    response: z.object({ on: z.boolean() }),
    handle: async ({ params }) => ({ on: (await comeBackAfter(params.clusterId)) > 0 }),
  }),
  route({
    ...write,
    id: 'setAutoRestart',
    path: `${cluster}/auto-restart`,
    summary: 'Set whether the controllers start data and compute nodes automatically',
    exempt: 'request',
    starts: true,
    actions: ['letComeBackAction'],
    body: StartOptions.extend({ on: z.boolean() }),
    response: Started,
    handle: ({ params, body: { on, ...options }, actor, once }) =>
      once({ on, ...options }, async (also) => {
        const input = await autoRestartChange(params.clusterId, on);
        return startOperation(
          { ...options, kind: 'configure', input, consent: { accepted: [] } },
          actor,
          also,
        );
      }),
  }),
];
