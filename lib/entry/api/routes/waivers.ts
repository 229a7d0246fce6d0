import 'server-only';
import { z } from 'zod';
import { listWaivers, RevokeInput, revokeWaiver, waiveCheck } from '@/lib/change-control/waivers';
import { checkNames, waivableChecks } from '@/lib/core/cannot-tell';
import { serverVersionOf } from '@/lib/runs/waivers';
import { existingCluster } from '../existing-cluster';
import { type ApiRoute, route } from '../route';
import { MAY_BE_REQUESTED, named, Text, Time } from '../schemas';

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

const viewOf = async (clusterId: string): Promise<Waivers> => ({
  version: await serverVersionOf(clusterId),
  waivers: await listWaivers(clusterId),
  checks: checkNames.map((check) => ({ check, givesUp: waivableChecks[check].givesUp })),
});

const path = '/clusters/{clusterId}/waivers';
const tag = 'Change control';
const write = { method: 'POST', tag, role: 'administrator', exempt: 'request', response: Waivers } as const;
const { check, version } = RevokeInput.shape;

export const waiverRoutes: ApiRoute[] = [
  route({
    id: 'listWaivers',
    method: 'GET',
    path,
    tag,
    summary: 'List a cluster’s waivers, and the checks that can be waived',
    role: 'viewer',
    response: Waivers,
    handle: async ({ params }) => viewOf(await existingCluster(params)),
  }),
  route({
    ...write,
    id: 'waiveCheck',
    path,
    summary: 'Let one check end in “cannot tell” on the cluster’s DolphinDB version',
    description: `First read the check’s \`givesUp\` in \`listWaivers\`. ${MAY_BE_REQUESTED}`,
    actions: ['waiveCheckAction'],
    body: z.object({ check }),
    async handle({ params, body, actor }) {
      await waiveCheck({ ...body, clusterId: await existingCluster(params) }, actor);
      return viewOf(params.clusterId);
    },
  }),
  route({
    ...write,
    id: 'revokeWaiver',
    path: `${path}/revoke`,
    summary: 'Revoke the waiver of a check',
    actions: ['revokeWaiverAction'],
    body: z.object({ check, version: version.describe('The default is every version.') }),
    async handle({ params, body, actor }) {
      await revokeWaiver({ ...body, clusterId: await existingCluster(params) }, actor);
      return viewOf(params.clusterId);
    },
  }),
];
