import 'server-only';
import { z } from 'zod';
import { settleRevisions } from '@/lib/cluster/revisions/store';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { shownConfig, shownDrift, shownRevision } from '@/lib/operations/shared/mask-secrets';
import { db } from '@/lib/platform/db/client';
import { existingCluster } from '../existing-cluster';
import { numberCursor, Paging, pageOf, toPage } from '../paging';
import { invalidField } from '../parse';
import { type ApiRoute, route } from '../route';
import { FileDiff, Finding, named, Text, Time } from '../schemas';

const Document = z.object({
  key: z
    .string()
    .describe(
      'Identifies the file: cluster.cfg, cluster.nodes, controller.cfg:ALIAS or agent.cfg:ALIAS. ALIAS is the name of the controller or agent node. A standalone server has only dolphindb.cfg:ALIAS.',
    ),
  kind: z.enum(['controller.cfg', 'agent.cfg', 'cluster.cfg', 'cluster.nodes', 'dolphindb.cfg']),
  alias: z.string().optional(),
  text: z.string().describe('The whole file. A .cfg file has one `name=value` per line.'),
});

const Config = named(
  'Config',
  z.object({
    revision: z.number().describe('The number of the last configuration revision that was applied.'),
    ha: z.boolean(),
    documents: z.array(
      Document.extend({
        hash: z
          .string()
          .describe(
            'Send it as `baseHash` when you change the file. For operators, it is the hash of the file with its secrets.',
          ),
        source: z
          .enum(['group', 'file', 'stored'])
          .describe(
            'Where Deck read the file. `group`: from the storage that the controllers share through Raft. `file`: from the disk of a host. `stored`: from Deck’s last saved copy, because the file cannot be read now.',
          ),
        problem: Text.optional(),
      }),
    ),
  }),
);
export type Config = z.infer<typeof Config>;

const Revision = named(
  'Revision',
  z.object({
    number: z.number(),
    kind: z
      .string()
      .describe(
        'What created this configuration revision: `first` (initial configuration), `change` (an edit), `revert` (a return to an earlier revision), `adopt` (an edit made outside Deck) or `setup` (a change to the cluster’s nodes).',
      ),
    status: z.string().describe('pending, applied, failed or discarded.'),
    note: z.string(),
    author: z.string(),
    createdAt: Time,
    appliedAt: Time.optional(),
    runId: z.string().optional(),
  }),
);

const Drift = z.object({
  checkedAt: Time.optional(),
  items: z.array(
    z.object({
      key: z.string(),
      name: z.string(),
      stored: z.string().optional(),
      group: z.string().optional(),
      files: z.array(
        z.object({
          host: z.string(),
          value: z.string().optional(),
          notInEffect: z
            .boolean()
            .optional()
            .describe('It was edited on disk, but the Raft group’s value counts.'),
        }),
      ),
      ignored: z.object({ by: z.string(), at: Time }).optional(),
    }),
  ),
  problems: z.array(Text),
  images: z.array(Finding).optional().describe('The containers whose image is not the recorded one.'),
});

async function revisionPage(clusterId: string, paging: Paging) {
  await existingCluster({ clusterId });
  await settleRevisions(clusterId);
  const rows = await db().configRevision.findMany({
    where: { clusterId, number: { lt: numberCursor(paging) } },
    omit: { documents: true, changes: true },
    orderBy: { number: 'desc' },
    take: paging.limit + 1,
  });
  const revisions = rows.map(({ createdAt, appliedAt, runId, ...row }) => ({
    ...row,
    createdAt: createdAt.toISOString(),
    appliedAt: appliedAt?.toISOString(),
    runId: runId ?? undefined,
  }));
  return toPage(revisions, paging, ({ number }) => number);
}

export function revisionNumber({ number }: { number: string }): number {
  if (!/^\d{1,9}$/.test(number))
    invalidField(['number'], { en: 'Enter a revision number, such as 3.', zh: '请输入修订号，例如 3。' });
  return Number(number);
}

const read = { method: 'GET', tag: 'Configuration', role: 'viewer' } as const;

export const configRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'getConfig',
    path: '/clusters/{clusterId}/config',
    summary: 'Read the current config files',
    description:
      'Tokens with the Viewer role get `***` in place of passwords and other secrets. To change a file, use the operation `configure`.',
    query: z.object({
      secrets: z
        .literal('hidden')
        .optional()
        .describe(
          'Masks passwords and other secrets in the response, even if your API token’s role (Operator or Administrator) may see them.',
        ),
    }),
    response: Config,
    async handle({ params, query, actor }) {
      const config = await shownConfig(params.clusterId, actor.role, { fresh: true });
      return query.secrets ? hideSecrets(config) : config;
    },
  }),
  route({
    ...read,
    id: 'getDrift',
    path: '/clusters/{clusterId}/config/drift',
    summary: 'Get the result of the last check for changes made outside Deck',
    response: Drift,
    handle: async ({ params, actor }) => shownDrift(await existingCluster(params), actor.role),
  }),
  route({
    ...read,
    id: 'listRevisions',
    path: '/clusters/{clusterId}/config/revisions',
    summary: 'List revisions, newest first',
    query: Paging,
    response: pageOf(Revision),
    handle: ({ params, query }) => revisionPage(params.clusterId, query),
  }),
  route({
    ...read,
    id: 'getRevision',
    path: '/clusters/{clusterId}/config/revisions/{number}',
    summary: 'Get a configuration revision with its changes and files',
    response: Revision.extend({
      restart: z
        .array(z.string())
        .describe('The nodes that must restart for this configuration revision to take effect.'),
      diffs: z.array(FileDiff),
      documents: z.array(Document),
    }),
    handle: ({ params, actor }) => shownRevision(params.clusterId, revisionNumber(params), actor.role),
  }),
  route({
    id: 'checkDrift',
    method: 'POST',
    path: '/clusters/{clusterId}/config/drift/check',
    tag: read.tag,
    summary: 'Check now for changes made outside Deck',
    role: 'operator',
    exempt: 'reads',
    response: Drift,
    handle: async ({ params, actor }) => shownDrift(await existingCluster(params), actor.role, { now: true }),
  }),
];
