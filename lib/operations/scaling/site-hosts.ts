// What a change in place asks of the hosts.
import 'server-only';
import { z } from 'zod';
import { describeOwner } from '@/lib/cluster/installations/process/port-scan';
import { portOwners } from '@/lib/cluster/installations/process/processes';
import { runningNodes } from '@/lib/cluster/installations/process/running-nodes';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { findingOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { singleton } from '@/lib/core/singleton';
import { checkJoining } from '@/lib/inventory/hosts/check-connectivity';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { formerAddresses, forNodes, perNodeAddress } from '@/lib/inventory/hosts/node-address';
import { nodePortProblem } from '@/lib/inventory/hosts/node-route';
import { listOpenPorts } from '@/lib/inventory/hosts/probe/fix-commands';
import { gatherFacts } from '@/lib/inventory/hosts/probe/gather';
import { startListener } from '@/lib/inventory/hosts/probe/listener';
import { asReached } from '@/lib/inventory/hosts/unstored-addresses';
import { db } from '@/lib/platform/db/client';
import type { ClusterHost } from '@/lib/platform/db/generated/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { leadsTo } from '../rescan/addresses';

/** Where a host's changed nodes will listen. `opens`: the ports that the run first opens in its firewall. */
export const NewSites = z.object({
  hostId: z.string(),
  address: z.string(),
  ports: z.array(z.number().int()),
  opens: z.array(z.number().int()).optional(),
});
export type NewSites = z.infer<typeof NewSites>;

/** Returns the blocker for an address that another host has, for its nodes or for SSH. */
export async function addressTaken(hostId: string, address: string): Promise<Finding | undefined> {
  const own = await db().host.findUniqueOrThrow({ where: { id: hostId } });
  const others = await db().host.findMany({ where: { id: { not: hostId } }, include: formerAddresses });
  // Hosts behind one forwarded address differ in their SSH ports.
  const isTaken = others
    .flatMap(perNodeAddress)
    .some((each) =>
      [forNodes(each).address, each.port === own.port ? each.address : ''].some(
        (used) => used.toLowerCase() === address.toLowerCase(),
      ),
    );
  if (!isTaken) return undefined;
  return finding.error('SETUP-SITES-ADDRESS', {
    en: `Another host in Deck already has the address ${address}.`,
    zh: `Deck 中已有其他主机使用地址 ${address}。`,
    remedy: {
      en: 'Correct the address. If that host is a second entry for this machine, remove it from the Hosts page. If it is giving the address up, go through a free address in two changes. To use another machine, move the nodes instead.',
      zh: '请更正地址。若该主机是同一台机器的重复条目，请在“主机”页将其移除。若它即将让出此地址，请借助一个空闲地址分两次变更。如需更换机器，请迁移节点。',
      targets: ['page hosts'],
    },
  });
}

const sharesHost = (host: string, address: string): Finding =>
  finding.warning('SETUP-SITES-NEIGHBOUR', {
    en: `The nodes of another cluster also use ${host}, and keep that address.`,
    zh: `其他集群的节点也在使用 ${host}，它们的地址保持不变。`,
    host,
    remedy: {
      en: `Give them ${address} next, with the same change in their cluster. If the host still has ${host}, keep it until then.`,
      zh: `请随后在该集群中执行同样的变更，将其地址改为 ${address}。若主机仍有地址 ${host}，在此之前请保留。`,
      otherCluster: true,
    },
  });

/** Returns the findings about a host's new address, and whether it has lost the one that the cluster uses. */
export async function checkAddress(
  clusterId: string,
  hostId: string,
  address: string,
): Promise<{ findings: Finding[]; isGone: boolean }> {
  const { clusters, ...stored } = await db().host.findUniqueOrThrow({
    where: { id: hostId },
    include: { clusters: { where: { OR: [{ clusterId }, { cluster: { deployedAt: { not: null } } }] } } },
  });
  const row = asReached(stored);
  const facts = await withHost(hostId, (conn) => gatherFacts(conn));
  const usedBy = (member?: ClusterHost): string => member?.nodeAddress ?? forNodes(row).address;
  const present = usedBy(clusters.find((each) => each.clusterId === clusterId));
  const isShared = clusters.some((each) => each.clusterId !== clusterId && usedBy(each) === present);
  const isGone = (await leadsTo(row, facts, present)) === false;
  const taken = await addressTaken(hostId, address);
  if (taken) return { findings: [taken], isGone };
  if ((await leadsTo(row, facts, address)) === true)
    return { findings: isShared ? [sharesHost(present, address)] : [], isGone };
  const unconfirmed = finding.error('SETUP-SITES-ADDRESS', {
    en: `Deck cannot confirm that ${address} is an address of the host ${row.name}.`,
    zh: `Deck 无法确认 ${address} 是主机 ${row.name} 的地址。`,
    host: present,
    seen: facts.addresses.join(', '),
    remedy: {
      en: 'Add the address to this host first. A name must resolve to it on Deck’s machine too. To use another machine, move the nodes instead.',
      zh: '请先为该主机配置此地址；若使用主机名，须在 Deck 所在机器上也解析到该主机。如需更换机器，请迁移节点。',
    },
  });
  return { findings: [unconfirmed], isGone };
}

/** Returns the ports that firewalld or ufw opens to everyone at `address`. Narrower rules are not Deck's, and it does not copy them. */
export async function openedPorts(hostId: string, address: string): Promise<number[]> {
  const options = { timeoutMs: CHECK_MS, root: true, label: 'list open ports' };
  const output = await withHost(hostId, (conn) => conn.exec(listOpenPorts(address), options)).catch(
    () => undefined,
  );
  return (output?.stdout.match(/^\d+$/gm) ?? []).map(Number);
}

const unusable = (address: string, port: number, seen: string): Finding =>
  finding.error('SETUP-SITES-PORT', {
    en: `Port ${port} on ${address} is in use.`,
    zh: `${address} 的端口 ${port} 已被占用。`,
    host: address,
    seen,
    remedy: { en: 'Choose a free port.', zh: '请选择空闲的端口。' },
  });

const unreached = (address: string, port: number, seen: string): Finding =>
  finding.error('SETUP-SITES-UNREACHED', {
    en: `Deck cannot connect to ${address}:${port}, so it would lose the node.`,
    zh: `Deck 无法连接 ${address}:${port}，变更后将无法管理该节点。`,
    host: address,
    seen,
    remedy: {
      en: 'Open the port to Deck in the firewall, or edit the host and set “Node ports” to “through SSH”.',
      zh: '请在防火墙中对 Deck 开放该端口，或编辑主机，将“节点端口”设为“经 SSH 转发”。',
      targets: ['field nodePorts=ssh'],
    },
  });

async function portFindings(
  conn: HostConnection,
  { installations }: ResolvedCluster,
  { hostId, address, ports, opens = [] }: NewSites,
): Promise<Finding[]> {
  const ctx = { conn, signal: AbortSignal.timeout(4 * CHECK_MS) };
  // The cluster's own nodes give their ports up when they stop.
  const here = installations.flatMap((at) => (at.hostId === hostId ? { ...at, nodes: nodesIn(at) } : []));
  const own = (await runningNodes(ctx, here)).map(({ node }) => node.port);
  const owners = await portOwners(ctx, ports);
  const taken = ports.flatMap((port) =>
    own.includes(port) ? [] : (owners.find((each) => each.port === port) ?? []),
  );
  if (taken.length > 0) return taken.map((owner) => unusable(address, owner.port, describeOwner(owner)));
  const row = await db().host.findUniqueOrThrow({ where: { id: hostId } });
  const host = { ...asReached(row), nodeAddress: address };
  const listener = await startListener(conn, ports, CHECK_MS);
  const tests = [...listener.states].map(async ([port, state]) => {
    const problem =
      state === 'unknown' || state === 'denied' || opens.includes(port)
        ? undefined
        : await nodePortProblem(host, port);
    return problem ? unreached(address, port, problem) : [];
  });
  return (await Promise.all(tests).finally(listener.stop)).flat();
}

/** Checks that the new ports are free, and that Deck and the other hosts reach them. Leaves out the `silent` hosts. */
export function reachFindings(
  cluster: ResolvedCluster,
  all: NewSites[],
  silent: string[],
): Promise<Finding[]> {
  // Another review would take this one's listeners for programs that use the ports.
  return singleton('site-checks', keyedMutex)(cluster.id, async () => {
    const checks = all.map((sites) =>
      withHost(sites.hostId, (conn) => portFindings(conn, cluster, sites)).catch((error) => [
        findingOf(error),
      ]),
    );
    const found = (await Promise.all(checks)).flat();
    if (found.some(forbids) || cluster.hosts.length === 1) return found;
    const joining = all.map(({ hostId: id, address }) => ({ id, address }));
    const known = cluster.hosts.filter(
      ({ id, address }) => !silent.includes(address) && !joining.some((host) => host.id === id),
    );
    return checkJoining({ joining, known }, (host) =>
      all.flatMap(({ address, ports, opens }) =>
        address === host ? ports.filter((port) => !opens?.includes(port)) : [],
      ),
    );
  });
}
