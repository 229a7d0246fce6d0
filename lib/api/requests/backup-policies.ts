import 'server-only';
import { z } from 'zod';
import { versionOf } from '@/lib/core/changes/versions';
import { db } from '@/lib/platform/db/client';
import { findPoints } from '@/lib/table-backups/policies/find-points';
import { deletePolicy, savePolicy } from '@/lib/table-backups/policies/policies';
import { PolicyInput } from '@/lib/table-backups/policies/policy-input';
import { fieldsOf, shownPolicy } from '@/lib/table-backups/restore-points/policy-store';
import { getPolicy, type Policy, policiesOf } from '@/lib/table-backups/restore-points/store';
import { changesOf } from '../changes';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { MAY_BE_REQUESTED, named, Text, Time, Version } from '../schemas';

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
    version: Version,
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

const viewOf = async (policy: Policy): Promise<z.input<typeof BackupPolicy>> => ({
  ...policy,
  nextBackupAt: policy.nextBackupAt?.toISOString(),
  version: versionOf(await shownPolicy(db(), fieldsOf(policy))),
});

const path = '/clusters/{clusterId}/backup-policies';
const read = { method: 'GET', tag: 'Backups', role: 'viewer' } as const;
const write = {
  method: 'POST',
  tag: 'Backups',
  role: 'administrator',
  exempt: 'request',
} as const;

export const backupPolicies = {
  listBackupPolicies: request({
    ...read,
    path,
    summary: 'List table backup policies by name',
    input: Paging,
    output: pageOf(BackupPolicy),
    async run({ clusterId, ...paging }) {
      const policies = await policiesOf(clusterId);
      return pageList(await Promise.all(policies.map(viewOf)), paging, ({ name }) => name);
    },
  }),
  getBackupPolicy: request({
    ...read,
    path: `${path}/{policyId}`,
    summary: 'Get a table backup policy',
    output: BackupPolicy,
    run: async ({ clusterId, policyId }) => viewOf(await getPolicy(clusterId, policyId)),
  }),
  createBackupPolicy: request({
    ...write,
    path,
    summary: 'Create a table backup policy',
    audit: 'backup-policy.create',
    input: NewPolicy,
    output: BackupPolicy,
    run: async ({ clusterId, ...policy }, actor) =>
      viewOf(await getPolicy(clusterId, await savePolicy({ clusterId }, policy, actor))),
  }),
  updateBackupPolicy: request({
    ...write,
    path: `${path}/{policyId}`,
    summary: 'Change a table backup policy',
    description: MAY_BE_REQUESTED,
    audit: 'backup-policy.update',
    input: changesOf(NewPolicy),
    output: BackupPolicy,
    replaces: async ({ clusterId, policyId }) =>
      shownPolicy(db(), fieldsOf(await getPolicy(clusterId, policyId))),
    async run({ clusterId, policyId, ...changes }, actor) {
      const stored = () => getPolicy(clusterId, policyId);
      await savePolicy({ clusterId, policyId }, { ...fieldsOf(await stored()), ...changes }, actor);
      return viewOf(await stored());
    },
  }),
  deleteBackupPolicy: request({
    ...write,
    path: `${path}/{policyId}/delete`,
    summary: 'Delete a table backup policy and keep its restore points',
    description: MAY_BE_REQUESTED,
    audit: 'backup-policy.delete',
    run: ({ clusterId, policyId }, actor) => deletePolicy(clusterId, policyId, actor),
  }),
  findRestorePoints: request({
    ...write,
    path: '/clusters/{clusterId}/restore-points/find',
    summary: 'Add the restore points in a directory that Deck does not list',
    description: 'Name the host with `hostId` or `nodeAlias`.',
    // It can reach the backups of any cluster on the host.
    on: 'deck',
    exempt: 'deck-only',
    audit: 'restore-point.create',
    input: z.object({
      directory: shape.directory,
      nodeAlias: shape.nodeAlias.optional(),
      hostId: z.string().max(64).optional(),
    }),
    output: z.object({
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
    run: (input, actor) => findPoints(input, actor),
  }),
};
