import 'server-only';
import { z } from 'zod';
import { checkCompatibility, storedReport } from '@/lib/cluster/compatibility/check';
import { reportFile, sharedReport } from '@/lib/cluster/compatibility/download';
import { checkFully } from '@/lib/cluster/compatibility/full-check';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { download } from '@/lib/core/http/download';
import { clusterLicences } from '@/lib/operations/licence/gather-facts';
import { storeKept } from '@/lib/operations/licence/host-files';
import { upgradePage } from '@/lib/operations/upgrade/queries';
import { Paging, pageNewest, pageOf } from '../paging';
import { request } from '../request';
import { Problem, Time } from '../schemas';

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

const Upgrade = z.object({
  id: z.string(),
  state: z.string(),
  method: z.string(),
  from: z.string(),
  to: z.string(),
  runId: z.string(),
  rollbackRunId: z.string().optional(),
  createdAt: Time,
  createdBy: z.string(),
  endedAt: Time.optional(),
});

const cluster = '/clusters/{clusterId}';
const read = { method: 'GET', tag: 'Clusters', role: 'viewer' } as const;
const write = { method: 'POST', tag: 'Clusters', role: 'operator' } as const;

export const maintenance = {
  getCompatibility: request({
    ...read,
    path: `${cluster}/compatibility`,
    summary: 'Get the last check of the server functions that Deck uses',
    output: Compatibility,
    run: async ({ clusterId }) => ({ report: (await storedReport(clusterId)) ?? null }),
  }),
  checkCompatibility: request({
    ...write,
    path: `${cluster}/compatibility/check`,
    summary: 'Check the server functions that Deck uses',
    exempt: 'reads',
    output: Compatibility,
    run: async ({ clusterId }) => ({ report: await checkCompatibility(clusterId) }),
  }),
  createCompatibilityReport: request({
    ...write,
    path: `${cluster}/compatibility/report`,
    summary:
      'Check the server functions, run Deck’s read-only queries on each role, and get a report to share',
    exempt: 'reads',
    output: z.object({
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
    async run({ clusterId }) {
      await checkFully(clusterId);
    },
    forApi: async (_, { clusterId }) => ({ report: await sharedReport(clusterId) }),
  }),
  downloadCompatibility: request({
    ...read,
    input: OfCluster,
    download: 'application/json',
    run: async ({ clusterId }) =>
      download('deck-compatibility.json', 'application/json', await reportFile(clusterId)),
  }),
  getLicenceFiles: request({
    ...read,
    path: `${cluster}/licence-files`,
    summary: 'Read the licence files on a cluster’s hosts',
    output: z.object({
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
    run: ({ clusterId }) => clusterLicences(clusterId),
    forApi: (found) => found,
  }),
  storeKeptLicence: request({
    ...write,
    path: `${cluster}/licence-files/store`,
    summary: 'Store a kept licence file in Deck, so that you can install it again',
    exempt: 'deck-only',
    audit: 'licence.add',
    input: z.object({ hostId: z.string().max(64), dir: z.string().max(1000), name: z.string().max(100) }),
    output: z.object({ licenceId: z.string() }),
    run: async (input, actor) => ({ licenceId: await storeKept(input, actor) }),
  }),
  listUpgrades: request({
    ...read,
    path: `${cluster}/upgrades`,
    summary: 'List the last 50 upgrades of a cluster, newest first',
    input: Paging,
    output: pageOf(Upgrade),
    async run({ clusterId, ...query }) {
      const { open, past } = await upgradePage(clusterId);
      return pageNewest(open ? [open, ...past] : past, query);
    },
  }),
};
