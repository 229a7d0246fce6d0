import 'server-only';
import { z } from 'zod';
import { locksDirectChanges, unlockDirectChanges } from '@/lib/change-control/direct-changes';
import { ChangeRules, SaveRulesInput, UnlockInput } from '@/lib/change-control/policy-schema';
import { freezeOf, rulesOf } from '@/lib/change-control/rules';
import { saveRules } from '@/lib/change-control/save-rules';
import { changesOf } from '../changes';
import { existingCluster } from '../existing-cluster';
import { type ApiRoute, route } from '../route';
import { MAY_BE_REQUESTED, named, Time } from '../schemas';

const ChangeControl = named(
  'ChangeControl',
  ChangeRules.extend({
    frozen: z.boolean().describe('True if a freeze is in force now.'),
    locked: z.boolean().describe('True if direct changes are blocked now.'),
    unlockedUntil: Time.nullable(),
  }),
);

const { shape } = SaveRulesInput;
const Settings = z.object({
  approval: shape.approval.describe('A second user must approve changes.'),
  lockDirect: shape.lockDirect.describe(
    'Also blocks changes that are not runs, while runs are frozen or need approval.',
  ),
  timeZone: shape.timeZone,
  windows: shape.windows.describe(
    'Weekly freezes. In `days`, 1 is Monday and 7 is Sunday. If `to` is not later than `from`, it is on the next day.',
  ),
  exceptions: shape.exceptions.describe(
    'Whole days that are `frozen`, or `open` despite the windows. `to` is the last day.',
  ),
});

async function viewOf(clusterId: string): Promise<z.input<typeof ChangeControl>> {
  const rules = await rulesOf(clusterId);
  const { unlockedUntil: until } = rules;
  return {
    ...rules,
    frozen: freezeOf(rules) !== undefined,
    locked: !until && locksDirectChanges(rules),
    unlockedUntil: until ? new Date(until).toISOString() : null,
  };
}

const path = '/clusters/{clusterId}/change-control';
const tag = 'Change control';
const write = {
  method: 'POST',
  tag,
  role: 'administrator',
  exempt: 'request',
  description: MAY_BE_REQUESTED,
} as const;

export const changeControlRoutes: ApiRoute[] = [
  route({
    id: 'getChangeControl',
    method: 'GET',
    path,
    tag,
    summary: 'Get a cluster’s approval and freeze settings',
    role: 'viewer',
    response: ChangeControl,
    handle: async ({ params }) => viewOf(await existingCluster(params)),
  }),
  route({
    ...write,
    id: 'updateChangeControl',
    path,
    summary: 'Change a cluster’s approval and freeze settings',
    actions: ['saveChangeRulesAction'],
    body: changesOf(Settings),
    response: ChangeControl,
    async handle({ params, body, actor }) {
      const clusterId = await existingCluster(params);
      await saveRules(SaveRulesInput.parse({ ...(await rulesOf(clusterId)), ...body, clusterId }), actor);
      return viewOf(clusterId);
    },
  }),
  route({
    ...write,
    id: 'unlockDirectChanges',
    path: `${path}/unlock`,
    summary: 'Allow direct changes for one hour, or lock them again',
    actions: ['unlockDirectChangesAction'],
    body: z.object({ reason: UnlockInput.shape.reason.describe('Null locks the cluster again.') }),
    response: ChangeControl,
    async handle({ params, body, actor }) {
      await unlockDirectChanges({ ...body, clusterId: await existingCluster(params) }, actor);
      return viewOf(params.clusterId);
    },
  }),
];
