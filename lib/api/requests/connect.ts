import 'server-only';
import { z } from 'zod';
import { httpsAliases } from '@/lib/cluster/records/certificates';
import { clientNodes } from '@/lib/cluster/records/client-nodes';
import { getCluster } from '@/lib/cluster/records/queries';
import { connectionSnippets } from '@/lib/core/clients/snippets';
import { clientLanguages } from '@/lib/core/clients/words';
import { requireDeployed } from '../existing-cluster';
import { request } from '../request';

const ConnectDetails = z.object({
  nodes: z.array(
    z.object({
      alias: z.string(),
      role: z.string(),
      address: z.string().describe('`host:port`, with the first name in `publicName` where that is set.'),
      otherAddresses: z
        .array(z.string())
        .describe('Further public names, then the address inside the cluster.'),
      https: z.boolean(),
    }),
  ),
  code: z
    .partialRecord(z.enum(clientLanguages), z.string())
    .describe('A program in each language. It reads DOLPHINDB_USER and DOLPHINDB_PASSWORD.'),
});
export type ConnectDetails = z.infer<typeof ConnectDetails>;

export const connect = {
  getConnectDetails: request({
    method: 'GET',
    path: '/clusters/{clusterId}/connect',
    tag: 'Clusters',
    summary: 'Get the addresses and code for clients',
    role: 'viewer',
    output: ConnectDetails,
    async run({ clusterId }): Promise<ConnectDetails> {
      await requireDeployed(clusterId);
      const cluster = await getCluster(clusterId);
      const https = new Set(await httpsAliases(cluster));
      const nodes = clientNodes(cluster.spec, ({ alias }) => https.has(alias));
      return { nodes, code: connectionSnippets(nodes) };
    },
  }),
};
