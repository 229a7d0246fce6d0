import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import { nodesOn } from '@/lib/core/topology/nodes';
import { checkJoining } from '@/lib/inventory/hosts/check-connectivity';
import { listedTwice } from '@/lib/inventory/hosts/listed-twice';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { withLikelyCause } from '@/lib/inventory/hosts/probe/connectivity-findings';
import type { PlannedUse } from '@/lib/inventory/hosts/probe/planned-use';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { dataPathsOf, findingsFor } from '@/lib/operations/deploy/pre-check';
import { db } from '@/lib/platform/db/client';
import type { Host } from '@/lib/platform/db/generated/client';
import type { JoiningHost } from './schemas';

function problemOf(host: Host): Text | undefined {
  if (!host.hostKey)
    return { en: 'its SSH host key has not been accepted in Deck', zh: 'SSH 主机密钥尚未在 Deck 中确认' };
  if (host.lastError) return { en: 'the last connection failed', zh: '最近一次连接失败' };
  if (!host.facts) return { en: 'it has not been checked yet', zh: '尚未检查' };
  const findings = (host.findings ?? []) as unknown as Finding[];
  return findings.find(({ severity }) => severity === 'error')?.message;
}

/** Returns the inventory hosts that are not in the cluster, and what blocks each from joining. */
export async function joiningHosts({ hosts }: Pick<ResolvedCluster, 'hosts'>): Promise<JoiningHost[]> {
  const own = hosts.map(({ id }) => id);
  const others = await db().host.findMany({ where: { id: { notIn: own } }, orderBy: { name: 'asc' } });
  return others.map((host) => {
    const { id, name, address } = forNodes(host);
    const problem = problemOf(host);
    return { id, name, address, ...(problem && { problem }) };
  });
}

/** Checks a joining host's processes, disks, ports and directories. */
async function findingsOn(
  { id, address }: JoiningHost,
  { id: clusterId, installDir }: ResolvedCluster,
  ofNodes: Pick<PlannedUse, 'ports' | 'dataPaths'>,
  pkg?: PlannedPackage,
): Promise<Finding[]> {
  const needBytes = (pkg?.sizeBytes ?? 0) + (pkg?.unpackedBytes ?? 0);
  const needs = { ...(needBytes > 0 && { needBytes }), arch: pkg?.arch, containers: pkg?.image };
  const use = { installDir, clusterId, ...ofNodes, ...needs };
  return findingsFor(id, address, use);
}

const unknown = (address: string) =>
  finding.error('SETUP-INVENTORY', {
    en: `${address} is not on the Hosts page, or already belongs to this cluster`,
    zh: `${address} 不在主机列表中，或已属于本集群`,
    host: address,
  });

/** Returns the findings for the joining hosts. `known` lists the candidate hosts. */
export async function hostFindings(
  cluster: ResolvedCluster,
  nodeChange: NodeChange,
  known: JoiningHost[],
  pkg?: PlannedPackage,
): Promise<Finding[]> {
  const after = changedSpec(cluster.spec, nodeChange);
  const portsOf = (address: string) => nodesOn(after, address).map(({ port }) => port);
  const joining = known.filter(({ address }) => nodeChange.hosts.some((host) => host.address === address));
  const missing = nodeChange.hosts.filter(({ address }) => !joining.some((host) => host.address === address));
  // A machine that is in the cluster already would fail on its own ports and directory, which hides the cause.
  const twice = await listedTwice(joining, cluster.hosts, onHost);
  if (twice.length > 0) return twice;
  const checks = joining.map((host) => {
    // A move checks its own paths.
    const added = nodeChange.add.filter(
      (node) => node.host === host.address && !nodeChange.remove.includes(node.alias),
    );
    const dataPaths = pkg?.image ? [] : dataPathsOf(after, added, cluster.installDir);
    return findingsOn(host, cluster, { ports: portsOf(host.address), dataPaths }, pkg);
  });
  const found = [...missing.map(({ address }) => unknown(address)), ...(await Promise.all(checks)).flat()];
  if (joining.length === 0 || found.some(forbids)) return found;
  // Otherwise a blocked port between old and new hosts would be noticed only after the cluster is stopped.
  const staying = cluster.hosts.filter(({ address }) => portsOf(address).length > 0);
  return withLikelyCause([...found, ...(await checkJoining({ joining, known: staying }, portsOf))]);
}
