// Checks the hosts, ports and nodes that a plan brings into a cluster, whatever the operation.
import 'server-only';
import pMap from 'p-map';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import { isHostFailure } from '@/lib/core/errors/host-failures';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { runsQueries } from '@/lib/core/topology/roles';
import { effectiveSetting } from '@/lib/core/topology/settings';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { listedTwice } from '@/lib/inventory/hosts/listed-twice';
import { db } from '@/lib/platform/db/client';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { HOSTS_AT_ONCE } from '@/lib/runs/steps';
import { lowPorts, type NewPorts } from './low-ports';
import { missingPreloads, preloadsOf } from './missing-preloads';

type Hosts = ResolvedCluster['hosts'];

/** Turns an error into a warning. An unreachable host is left out, because the preflight check reports it. */
function unchecked(error: unknown): Finding[] {
  if (!isAppError(error)) throw error;
  return isHostFailure(error.code) ? [] : [{ ...findingOf(error), severity: 'warning' }];
}

/** Ports are keyed by the host's name, so a change of its address does not make them new. */
function portsOf(spec: ClusterSpec): { key: string; alias: string; host: string; port: number }[] {
  const names = new Map(spec.hosts.map(({ address, name }) => [address, name]));
  return spec.nodes.flatMap((node) => {
    const { alias, host } = node;
    const subPort = runsQueries(node) ? Number(effectiveSetting(spec, alias, 'subPort')) : 0;
    return [node.port, subPort]
      .filter((port) => port > 0)
      .map((port) => ({ key: `${names.get(host)} ${port}`, alias, host, port }));
  });
}

function newPorts(before: ClusterSpec, after: ClusterSpec, hosts: Hosts, plan: Plan): NewPorts[] {
  const known = new Set(portsOf(before).map(({ key }) => key));
  const fresh = portsOf(after).filter(({ key }) => !known.has(key));
  return [...groupBy(fresh, ({ host }) => host)].flatMap(([address, ports]) => {
    const name = after.hosts.find((host) => host.address === address)?.name;
    const present = before.hosts.find((host) => host.name === name)?.address;
    const hostId = hosts.find((host) => host.address === (present ?? address))?.id;
    if (!hostId) return [];
    const users = planSteps(plan).flatMap((step) => (step.hostId === hostId && effectsOf(step).user) || []);
    return [{ hostId, address, ports, user: users.at(-1) }];
  });
}

/** Returns what would keep the plan's new nodes from starting. `after` is the layout that it leaves. Read-only. */
export async function arrivalFindings(
  cluster: ResolvedCluster,
  after: ClusterSpec,
  plan: Plan,
): Promise<Finding[]> {
  const isFirst =
    plan.kind === 'deploy' && (await db().cluster.count({ where: { id: cluster.id, deployedAt: null } })) > 0;
  const before = isFirst ? { ...cluster.spec, nodes: [] } : cluster.spec;
  const known = isFirst ? [] : cluster.hosts;
  const planned = [...new Map(planSteps(plan).map(({ hostId, host }) => [hostId, host]))];
  const joining = isFirst
    ? cluster.hosts
    : planned.flatMap(([id, address]) =>
        id &&
        address &&
        after.hosts.some((host) => host.address === address) &&
        !known.some((host) => host.id === id)
          ? { id, address }
          : [],
      );
  const twice = await listedTwice(joining, known, onHost);
  // The wizard installs the package before the user has chosen ports and settings.
  if (twice.length > 0 || (isFirst && !plan.complete)) return twice;
  // What the other nodes preload is copied to the new ones.
  const loaded = new Set(before.nodes.flatMap((node) => preloadsOf(before, node)));
  const loads = after.nodes
    .filter(({ alias }) => !before.nodes.some((node) => node.alias === alias))
    .flatMap((node) =>
      preloadsOf(after, node).flatMap((entry) => (loaded.has(entry) ? [] : { node, entry })),
    );
  const [ports, preloads] = await Promise.all([
    pMap(
      newPorts(before, after, [...known, ...joining], plan),
      (on) => onHost(on.hostId, (conn) => lowPorts(conn, cluster, on)).catch(unchecked),
      { concurrency: HOSTS_AT_ONCE },
    ),
    missingPreloads(cluster, after, loads).catch(unchecked),
  ]);
  return [...ports.flat(), ...preloads];
}
