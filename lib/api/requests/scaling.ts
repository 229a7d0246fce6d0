import 'server-only';
import { z } from 'zod';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { shownSetup } from '@/lib/operations/shared/mask-secrets';
import { hostCatalog } from '../names/catalogs';
import { request } from '../request';
import { Text } from '../schemas';

const Gigabytes = z.record(z.string(), z.number());

const Scaling = z.object({
  spec: ClusterSpec.describe('Secret values are `***`.'),
  hosts: z
    .array(
      z.object({
        id: z.string(),
        name: z.string(),
        address: z.string().optional().describe('Its address in config files.'),
        key: z.string().optional().describe('Its name in `spec`.'),
        also: z.array(z.string()).optional().describe('Its addresses, which also select it.'),
        isOwn: z.boolean().optional().describe('Whether it is in the cluster.'),
      }),
    )
    .describe('The names of the cluster’s hosts and of the candidates.'),
  candidates: z
    .array(
      z.object({
        id: z.string(),
        name: z.string(),
        address: z.string(),
        problem: Text.optional().describe('Why it cannot join yet.'),
      }),
    )
    .describe('The hosts in Deck that are not in the cluster.'),
  claims: z.object({
    servers: z.record(z.string(), z.string()).describe('The server of each address.'),
    ports: z
      .array(
        z.object({
          server: z.string(),
          port: z.number(),
          owner: z.object({ kind: z.enum(['cluster', 'draft', 'program']), name: z.string() }),
        }),
      )
      .describe('The ports that others use.'),
  }),
  memory: z.object({
    hosts: Gigabytes.describe('The memory of each host in GB, by its address.'),
    claimed: Gigabytes.optional().describe('What other clusters may use of it.'),
    licenceGb: z.number().optional().describe('What the licence allows for each node.'),
  }),
});
export type Scaling = z.infer<typeof Scaling>;

export const scaling = {
  getScaling: request({
    method: 'GET',
    path: '/clusters/{clusterId}/scaling',
    tag: 'Clusters',
    summary: 'Read the hosts, ports and memory that new nodes could use',
    role: 'operator',
    output: Scaling,
    run: async ({ clusterId }, { access }) => ({
      ...(await shownSetup(clusterId, access)),
      hosts: await hostCatalog.list({ access, clusterId }),
    }),
  }),
};
