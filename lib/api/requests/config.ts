import 'server-only';
import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { listRevisions } from '@/lib/cluster/revisions/history';
import { restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { failUnappliedRevisions } from '@/lib/cluster/revisions/store';
import type { Subject } from '@/lib/core/changes/subjects';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { RevisionInput } from '@/lib/operations/configure/schemas';
import { shownConfig, shownDrift, shownRevision } from '@/lib/operations/shared/mask-secrets';
import { db } from '@/lib/platform/db/client';
import { numberCursor, Paging, pageOf, toPage } from '../paging';
import { request } from '../request';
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

async function revisionPage({ clusterId, ...paging }: Paging & { clusterId: string }) {
  await failUnappliedRevisions(clusterId);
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

const read = { method: 'GET', tag: 'Configuration', role: 'viewer' } as const;
/** A run that fails records nothing, but it may have changed files, and its revision then counts as failed. */
const WITH_RUNS: Subject[] = ['config', 'runs'];

export const config = {
  getConfig: request({
    ...read,
    subjects: WITH_RUNS,
    path: '/clusters/{clusterId}/config',
    summary: 'Read the current config files',
    description:
      'Tokens with the Viewer role get `***` in place of passwords and other secrets. To change a file, use the operation `configure`.',
    input: z.object({
      secrets: z
        .literal('hidden')
        .optional()
        .describe(
          'Masks passwords and other secrets in the response, even if your API token’s role (Operator or Administrator) may see them.',
        ),
      fresh: z
        .enum(['true', 'false'])
        .default('true')
        .describe('`false` joins a read that is already in progress.'),
    }),
    output: Config,
    async run({ clusterId, secrets, fresh }, { role }) {
      const view = await shownConfig(clusterId, role, { fresh: fresh === 'true' });
      return secrets ? hideSecrets(view) : view;
    },
    forApi: (view) => view,
  }),
  getDrift: request({
    ...read,
    subjects: ['config', 'health'],
    path: '/clusters/{clusterId}/config/drift',
    summary: 'Get the result of the last check for changes made outside Deck',
    output: Drift,
    run: ({ clusterId }, { role }) => shownDrift(clusterId, role),
    forApi: (report) => report,
  }),
  listRevisions: request({
    ...read,
    path: '/clusters/{clusterId}/config/revisions',
    summary: 'List revisions, newest first',
    input: Paging,
    output: pageOf(Revision),
    run: revisionPage,
  }),
  /** The revisions with their edits, and the nodes that wait for a restart. */
  getConfigHistory: request({
    ...read,
    subjects: WITH_RUNS,
    input: OfCluster,
    async run({ clusterId }) {
      const [revisions, marks] = await Promise.all([listRevisions(clusterId), restartMarks(clusterId)]);
      return { revisions, marks };
    },
  }),
  getRevision: request({
    ...read,
    subjects: WITH_RUNS,
    path: '/clusters/{clusterId}/config/revisions/{number}',
    summary: 'Get a configuration revision with its changes and files',
    input: RevisionInput,
    output: Revision.extend({
      restart: z
        .array(z.string())
        .describe('The nodes that must restart for this configuration revision to take effect.'),
      diffs: z.array(FileDiff),
      documents: z.array(Document),
    }),
    run: ({ clusterId, number }, { role }) => shownRevision(clusterId, number, role),
    forApi: (revision) => revision,
  }),
  checkDrift: request({
    method: 'POST',
    path: '/clusters/{clusterId}/config/drift/check',
    tag: read.tag,
    summary: 'Check now for changes made outside Deck',
    role: 'operator',
    exempt: 'reads',
    output: Drift,
    run: ({ clusterId }, { role }) => shownDrift(clusterId, role, { now: true }),
    forApi: (report) => report,
  }),
};
