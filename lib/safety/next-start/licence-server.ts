// A running node outlives its licence server by days, but no node starts without it.
import 'server-only';
import { hostOf, runCheck } from '@/lib/cluster/installations/remote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { connectTo, parseReached } from '@/lib/inventory/hosts/probe/reach-commands';
import { isOn, type NextStart } from './next-start';
import type { Sources } from './sources';

const CONNECT_SECONDS = 5;
const ASK_MS = 30_000;

export const usesLicenceServer = (settings: Record<string, string | undefined>): boolean =>
  settings.useLicenseServer ? isOn(settings.useLicenseServer) : Boolean(settings.licenseServerSite);

/** Tries the licence server's port from the node's host. */
export async function licenceServerFindings(
  { ctx, cluster }: Sources,
  { node, settings }: NextStart,
): Promise<Finding[]> {
  if (!usesLicenceServer(settings)) return [];
  const sites = [...(settings.licenseServerSite ?? '').matchAll(/([\w.-]+):(\d+)/g)].map(([site]) => site);
  // One of the cluster's own nodes may be stopped now, and start in time.
  const isOwn = cluster.spec.nodes.some(({ host, port }) => sites.includes(`${host}:${port}`));
  if (sites.length === 0 || isOwn)
    return [
      finding.warning('START-LICENCE-SERVER-UNCHECKED', {
        en: 'Nodes of this cluster start only while their licence server responds, and Deck cannot check that it will.',
        zh: '本集群的节点只有在 License Server 正常响应时才能启动，而 Deck 无法确认这一点。',
        remedy: {
          en: 'Check the licence server yourself before any node stops. Deck tries it only if licenseServerSite names an address outside the cluster.',
          zh: '停止任何节点之前，请自行检查 License Server。只有当 licenseServerSite 指向集群之外的地址时，Deck 才会尝试连接。',
        },
      }),
    ];
  const command = connectTo(sites, CONNECT_SECONDS);
  const tried = parseReached(
    await runCheck(await hostOf(ctx, node.hostId), command, 'licence server', ASK_MS),
  );
  if (tried.some(({ result }) => result === 'ok')) return [];
  return [
    finding.error('START-LICENCE-SERVER', {
      en: `The nodes on ${node.address} would not start, because that host cannot connect to their licence server.`,
      zh: `${node.address} 上的节点将无法启动：该主机无法连接其 License Server。`,
      host: node.address,
      seen: tried.map(({ target, seen }) => `${target}: ${seen}`).join('\n'),
      accept: 'word',
      remedy: {
        en: 'Start the licence server or correct licenseServerSite, and review again. Until then, leave the running nodes running.',
        zh: '请启动 License Server 或更正 licenseServerSite，然后重新检查。在此之前，请勿停止正在运行的节点。',
      },
    }),
  ];
}
