import 'server-only';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { WITH_SBIN } from '@/lib/inventory/hosts/probe/script';
import type { HostConnection } from '@/lib/protocols/ssh/types';

/** The ports that a plan gives to the nodes of one host. */
export interface NewPorts {
  hostId: string;
  address: string;
  ports: { alias: string; port: number }[];
  /** Set if the plan decides whom the nodes run as. */
  user: string | undefined;
}

const READING = { timeoutMs: CHECK_MS, readOnly: true, check: false, label: 'check who may use the ports' };
const NET_BIND_SERVICE = 1n << 10n;
/** Kernels before 4.11 have no setting for it. */
const FIRST_OPEN_PORT = 1024;

const hasCapability = (status: string): boolean =>
  [...status.matchAll(/^CapEff:\s*(\w+)$/gm)].some(([, mask]) => BigInt(`0x${mask}`) & NET_BIND_SERVICE);

/** Nodes inherit their rights from those that run there now, or else from Deck's login. */
async function mayBindLow(conn: HostConnection, cluster: ResolvedCluster, on: NewPorts): Promise<boolean> {
  const installations = cluster.installations.filter(({ hostId }) => hostId === on.hostId);
  const ctx = inspectionContext(cluster.id, conn);
  const pids: (number | string)[] = [];
  for (const at of installations) pids.push(...(await processesOf(ctx, at)).map(({ pid }) => pid));
  // The nodes in Deck's containers run as root.
  if (cluster.containerized && pids.length === 0) return true;
  const command = [
    WITH_SBIN,
    shell`grep -h ^CapEff ${(pids.length > 0 ? pids : ['self']).map((pid) => `/proc/${pid}/status`)}`,
    ...installations.map((at) => shell`getcap ${pathsOf(at).binary}`),
  ].join('\n');
  const { stdout } = await conn.exec(command, READING);
  return stdout.includes('cap_net_bind_service') || (on.user ? on.user === 'root' : hasCapability(stdout));
}

/** Returns an error for each new port that the nodes' user may not listen on. Throws SSH errors. */
export async function lowPorts(
  conn: HostConnection,
  cluster: ResolvedCluster,
  on: NewPorts,
): Promise<Finding[]> {
  const { stdout } = await conn.exec('cat /proc/sys/net/ipv4/ip_unprivileged_port_start', READING);
  const first = Number(/^\d+$/m.exec(stdout)?.[0] ?? FIRST_OPEN_PORT);
  const low = on.ports.filter(({ port }) => port < first);
  if (low.length === 0 || (await mayBindLow(conn, cluster, on))) return [];
  return low.map(({ alias, port }) =>
    finding.error('H-PRT-02', {
      en: `${alias} cannot listen on port ${port}. On ${on.address}, ports below ${first} need root, and the node will not have that privilege.`,
      zh: `${alias} 无法监听端口 ${port}：在 ${on.address} 上，小于 ${first} 的端口需要 root 权限，而该节点没有此权限。`,
      alias,
      host: on.address,
      remedy: { en: `Choose a port of ${first} or higher.`, zh: `请选择不小于 ${first} 的端口。` },
    }),
  );
}
