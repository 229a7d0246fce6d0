import 'server-only';
import { z } from 'zod';
import { locksDirectChanges, unlockDirectChanges } from '@/lib/change-control/direct-changes';
import { ChangeRules, SaveRulesInput, UnlockInput } from '@/lib/change-control/policy-schema';
import { freezeOf, rulesOf } from '@/lib/change-control/rules';
import { saveRules } from '@/lib/change-control/save-rules';
import { listWaivers, RevokeInput, revokeWaiver, waiveCheck } from '@/lib/change-control/waivers';
import { savedRules } from '@/lib/change-control/words';
import { versionOf } from '@/lib/core/changes/versions';
import { checkNames, waivableChecks } from '@/lib/core/findings/cannot-tell';
import { serverVersionOf } from '@/lib/runs/waivers';
import { changesOf } from '../changes';
import { request } from '../request';
import { MAY_BE_REQUESTED, named, Text, Time, Version } from '../schemas';

const ChangeControl = named(
  'ChangeControl',
  ChangeRules.extend({
    frozen: z.boolean().describe('True if a freeze is in force now.'),
    locked: z.boolean().describe('True if direct changes are blocked now.'),
    unlockedUntil: Time.nullable(),
    version: Version,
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

async function controlOf(clusterId: string): Promise<z.input<typeof ChangeControl>> {
  const rules = await rulesOf(clusterId);
  const { unlockedUntil: until } = rules;
  return {
    ...rules,
    version: versionOf(savedRules(rules)),
    frozen: freezeOf(rules) !== undefined,
    locked: !until && locksDirectChanges(rules),
    unlockedUntil: until ? new Date(until).toISOString() : null,
  };
}

const described = { check: z.string(), givesUp: Text.describe('The protection that a waiver gives up.') };

const Waivers = named(
  'Waivers',
  z.object({
    version: z.string().describe('The cluster’s DolphinDB version. Empty if Deck does not know it.'),
    waivers: z.array(
      z.object({
        ...described,
        version: z.string(),
        inForce: z.boolean().describe('False while the cluster runs another version.'),
        createdBy: z.string(),
        createdAt: Time,
      }),
    ),
    checks: z.array(z.object(described)).describe('The checks that an administrator can waive.'),
  }),
);
export type Waivers = z.infer<typeof Waivers>;

const waiversOf = async (clusterId: string): Promise<Waivers> => ({
  version: await serverVersionOf(clusterId),
  waivers: await listWaivers(clusterId),
  checks: checkNames.map((check) => ({ check, givesUp: waivableChecks[check].givesUp })),
});

const path = '/clusters/{clusterId}/change-control';
const waivers = '/clusters/{clusterId}/waivers';
const tag = 'Change control';
const write = { method: 'POST', tag, role: 'administrator', exempt: 'request' } as const;
const { check, version } = RevokeInput.shape;

export const changeControl = {
  getChangeControl: request({
    method: 'GET',
    path,
    tag,
    summary: 'Get a cluster’s approval and freeze settings',
    role: 'viewer',
    output: ChangeControl,
    run: ({ clusterId }) => controlOf(clusterId),
  }),
  updateChangeControl: request({
    ...write,
    path,
    summary: 'Change a cluster’s approval and freeze settings',
    description: MAY_BE_REQUESTED,
    audit: 'change.rules',
    input: changesOf(Settings),
    output: ChangeControl,
    replaces: async ({ clusterId }) => savedRules(await rulesOf(clusterId)),
    async run(input, actor) {
      await saveRules(SaveRulesInput.parse({ ...(await rulesOf(input.clusterId)), ...input }), actor);
      return controlOf(input.clusterId);
    },
  }),
  unlockDirectChanges: request({
    ...write,
    path: `${path}/unlock`,
    summary: 'Allow direct changes for one hour, or lock them again',
    description: MAY_BE_REQUESTED,
    audit: 'change.unlock',
    input: z.object({ reason: UnlockInput.shape.reason.describe('Null locks the cluster again.') }),
    output: ChangeControl,
    async run(input, actor) {
      await unlockDirectChanges(input, actor);
      return controlOf(input.clusterId);
    },
  }),
  listWaivers: request({
    method: 'GET',
    path: waivers,
    tag,
    summary: 'List a cluster’s waivers, and the checks that can be waived',
    role: 'viewer',
    output: Waivers,
    run: ({ clusterId }) => waiversOf(clusterId),
  }),
  waiveCheck: request({
    ...write,
    path: waivers,
    summary: 'Let one check end in “cannot tell” on the cluster’s DolphinDB version',
    description: `First read the check’s \`givesUp\` in \`listWaivers\`. ${MAY_BE_REQUESTED}`,
    audit: 'waiver.add',
    input: z.object({ check }),
    output: Waivers,
    async run(input, actor) {
      await waiveCheck(input, actor);
      return waiversOf(input.clusterId);
    },
  }),
  revokeWaiver: request({
    ...write,
    path: `${waivers}/revoke`,
    summary: 'Revoke the waiver of a check',
    audit: 'waiver.revoke',
    input: z.object({ check, version: version.describe('The default is every version.') }),
    output: Waivers,
    async run(input, actor) {
      await revokeWaiver(input, actor);
      return waiversOf(input.clusterId);
    },
  }),
};
