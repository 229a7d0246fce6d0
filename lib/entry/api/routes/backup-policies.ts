import 'server-only';
import { z } from 'zod';
import { findPoints } from '@/lib/table-backups/policies/find-points';
import { deletePolicy, savePolicy } from '@/lib/table-backups/policies/policies';
import { PolicyInput } from '@/lib/table-backups/policies/policy-input';
import { fieldsOf } from '@/lib/table-backups/restore-points/policy-store';
import { getPolicy, type Policy, policiesOf } from '@/lib/table-backups/restore-points/store';
import { changesOf } from '../changes';
import { existingCluster } from '../existing-cluster';
import { Paging, pageList, pageOf } from '../paging';
import { type ApiRoute, command, route } from '../route';
import { MAY_BE_REQUESTED, named, Text, Time } from '../schemas';

const SELECTION =
  'The databases to back up. An empty list means all databases. A database without `tables` includes all its tables.';

const BackupPolicy = named(
  'BackupPolicy',
  z.object({
    id: z.string(),
    name: z.string(),
    enabled: z.boolean(),
    selection: z
      .array(z.object({ database: z.string(), tables: z.array(z.string()).optional() }))
      .describe(SELECTION),
    includeSettings: z.boolean(),
    nodeAlias: z.string(),
    directory: z.string(),
    cron: z.string().nullable(),
    drillCron: z.string().nullable(),
    timeZone: z.string(),
    nextBackupAt: Time.optional(),
    keepDaily: z.number(),
    keepWeekly: z.number(),
    keepMonthly: z.number(),
    offsiteTargetId: z.string().nullable(),
    lastRunId: z.string().nullable(),
  }),
);

/** Responses say null for "none", so requests may too. */
const orNone = (field: z.ZodString) => field.nullable().transform((value) => value ?? '');

const { shape } = PolicyInput;
const NewPolicy = PolicyInput.extend({
  enabled: shape.enabled.default(true),
  selection: shape.selection.default([]).describe(SELECTION),
  includeSettings: shape.includeSettings
    .default(true)
    .describe('Also backs up users, permissions and function views.'),
  nodeAlias: shape.nodeAlias.describe('The node that takes the backup.'),
  directory: shape.directory.describe('An absolute path on the host of that node.'),
  cron: orNone(shape.cron).describe(
    'The backup schedule, such as `0 2 * * *`. Null means manual backups only.',
  ),
  timeZone: shape.timeZone.describe('The time zone of the schedules, such as `Asia/Shanghai`.'),
  drillCron: orNone(shape.drillCron)
    .default('')
    .describe('The schedule of restore drills, or null for none.'),
  offsiteTargetId: orNone(shape.offsiteTargetId)
    .default('')
    .describe('An id from `/offsite-targets`, or null for no off-site copy.'),
});

const viewOf = (policy: Policy) => ({ ...policy, nextBackupAt: policy.nextBackupAt?.toISOString() });

const path = '/clusters/{clusterId}/backup-policies';
const read = { method: 'GET', tag: 'Backups', role: 'viewer' } as const;
const write = { method: 'POST', tag: 'Backups', role: 'administrator', exempt: 'request' } as const;

export const backupPolicyRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'listBackupPolicies',
    path,
    summary: 'List table backup policies by name',
    query: Paging,
    response: pageOf(BackupPolicy),
    async handle({ params, query }) {
      const policies = await policiesOf(await existingCluster(params));
      return pageList(policies.map(viewOf), query, ({ name }) => name);
    },
  }),
  route({
    ...read,
    id: 'getBackupPolicy',
    path: `${path}/{policyId}`,
    summary: 'Get a table backup policy',
    response: BackupPolicy,
    handle: async ({ params }) => viewOf(await getPolicy(params.clusterId, params.policyId)),
  }),
  route({
    ...write,
    id: 'createBackupPolicy',
    path,
    summary: 'Create a table backup policy',
    actions: ['saveBackupPolicyAction'],
    body: NewPolicy,
    response: BackupPolicy,
    handle: async ({ params, body, actor }) =>
      viewOf(await getPolicy(params.clusterId, await savePolicy(params, body, actor))),
  }),
  route({
    ...write,
    id: 'updateBackupPolicy',
    path: `${path}/{policyId}`,
    summary: 'Change a table backup policy',
    description: MAY_BE_REQUESTED,
    actions: ['saveBackupPolicyAction'],
    body: changesOf(NewPolicy),
    response: BackupPolicy,
    async handle({ params, body, actor }) {
      const stored = () => getPolicy(params.clusterId, params.policyId);
      await savePolicy(params, { ...fieldsOf(await stored()), ...body }, actor);
      return viewOf(await stored());
    },
  }),
  command({
    ...write,
    id: 'deleteBackupPolicy',
    path: `${path}/{policyId}/delete`,
    summary: 'Delete a table backup policy and keep its restore points',
    description: MAY_BE_REQUESTED,
    actions: ['deleteBackupPolicyAction'],
    handle: ({ params, actor }) => deletePolicy(params.clusterId, params.policyId, actor),
  }),
  route({
    ...write,
    id: 'findRestorePoints',
    path: '/clusters/{clusterId}/restore-points/find',
    summary: 'Add the restore points in a directory that Deck does not list',
    description: 'Name the host with `hostId` or `nodeAlias`.',
    on: 'deck',
    exempt: 'deck-only',
    actions: ['findRestorePointsAction'],
    body: z.object({
      directory: shape.directory,
      nodeAlias: shape.nodeAlias.optional(),
      hostId: z.string().max(64).optional(),
    }),
    response: z.object({
      added: z.number(),
      known: z.number(),
      moved: z
        .array(z.object({ id: z.string(), cluster: z.object({ id: z.string(), name: z.string() }) }))
        .describe(
          'The known restore points that Deck now reads from this directory. Each stays with its cluster.',
        ),
      unreadable: z
        .array(z.string())
        .describe('Paths that Deck could not read. They may hold more restore points.'),
      problems: z
        .array(z.object({ path: z.string(), message: Text, remedy: Text.optional(), seen: z.string() }))
        .describe('The reason for each path in `unreadable`.'),
      more: z.boolean().describe('True if time ran out. Repeat the request to continue.'),
    }),
    handle: ({ params, body, actor }) => findPoints({ ...body, ...params }, actor),
  }),
];
