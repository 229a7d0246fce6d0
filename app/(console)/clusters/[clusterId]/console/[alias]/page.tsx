import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { ConsoleRedirect } from '@/components/cluster/console-redirect';
import { ConsoleTunnel } from '@/components/cluster/console-tunnel';
import { httpsAliases } from '@/lib/cluster/records/certificates';
import { pageUser } from '@/lib/identity/auth/session';
import { directAddresses, tunnelCommand } from '@/lib/inventory/hosts/node-ports';
import { statusOf } from '@/lib/monitoring/status/status';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Console · 控制台' };

interface Props {
  params: Promise<{ clusterId: string; alias: string }>;
}

/** Shown before DolphinDB's web console. Warns if the node is a follower controller or browsers cannot reach it. */
export default async function ConsolePage({ params }: Props) {
  await pageUser('viewer', params);
  const { clusterId, alias: encoded } = await params;
  const alias = decodeURIComponent(encoded);
  const cluster = await clusterOr404(clusterId);
  const node = cluster.spec.nodes.find((one) => one.alias === alias);
  if (!node) notFound();
  const https = await httpsAliases(cluster);
  const command = await tunnelCommand(node);
  if (command) {
    const leader = node.role === 'controller' ? statusOf(cluster.id)?.leader?.alias : undefined;
    return (
      <ConsoleTunnel
        clusterId={cluster.id}
        alias={alias}
        url={`${https.includes(alias) ? 'https' : 'http'}://localhost:${node.port}/`}
        command={command}
        leader={leader === alias ? undefined : leader}
      />
    );
  }
  return (
    <ConsoleRedirect
      clusterId={cluster.id}
      asked={{
        alias,
        host: (await directAddresses()).get(node.host) ?? node.host,
        port: node.port,
        publicNames: [],
      }}
      https={https}
    />
  );
}
