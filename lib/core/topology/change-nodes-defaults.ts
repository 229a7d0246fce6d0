import type { NewNode } from './change-nodes';
import { type Claims, noClaims, onFreePorts, portOwners } from './claims';
import { mostFrequent } from './common';
import { isWorker, nextFreePort, nodesOf, nodesOn } from './nodes';
import type { ClusterSpec, HostSpec, Role } from './spec';

/** Each role's port in the tutorial, as an offset from the controller port. */
const OFFSETS: Record<Role, number> = { controller: 0, agent: 1, datanode: 2, computenode: 3, single: 48 };
const TUTORIAL_PORT = 8800;

const parts = (alias: string) => /^(.*?)(\d+)$/.exec(alias);

/**
 * Returns an alias that follows the pattern of the cluster's nodes of this role. Numbers are never reused, so that
 * a new node does not inherit a removed node's leftovers.
 */
export function nextAlias(spec: ClusterSpec, role: Role, computeGroup?: string): string {
  const alike = nodesOf(spec, role).filter((node) => node.computeGroup === computeGroup);
  const prefix = mostFrequent(alike.flatMap(({ alias }) => parts(alias)?.[1] ?? [])) ?? computeGroup ?? role;
  const taken = spec.nodes.flatMap(({ alias }) => {
    const found = parts(alias);
    return found?.[1] === prefix ? [Number(found[2])] : [];
  });
  return `${prefix}${Math.max(0, ...taken) + 1}`;
}

/** Returns the port that nodes of this role usually have in the cluster. */
function usualPort(spec: ClusterSpec, role: Role): number {
  const ports = nodesOf(spec, 'controller').map(({ port }) => port);
  const first = ports.length > 0 ? Math.min(...ports) : TUTORIAL_PORT;
  return mostFrequent(nodesOf(spec, role).map(({ port }) => port)) ?? first + OFFSETS[role];
}

interface More {
  computeGroup?: string;
  zone?: string;
  /** Ports that are in use. */
  avoid?: (port: number) => boolean;
}

/** Returns a node with alias and port filled in. The port is the role's usual one, or the host's next free one. */
export function suggestNode(spec: ClusterSpec, role: Role, host: string, more: More = {}): NewNode {
  const { computeGroup, zone, avoid } = more;
  return {
    alias: nextAlias(spec, role, computeGroup),
    role,
    host,
    port: nextFreePort(spec, host, usualPort(spec, role), avoid),
    ...(computeGroup && { computeGroup }),
    ...(zone && { zone }),
  };
}

/**
 * Returns the requested number of nodes on each of these cluster hosts. They use the role's usual port if it is
 * free, otherwise one that is free on all the hosts.
 */
export function suggestNodes(
  spec: ClusterSpec,
  nodeChange: { role: Role; hosts: readonly string[]; each: number } & Omit<More, 'avoid'>,
  claims: Claims,
): NewNode[] {
  const { role, hosts, each, ...more } = nodeChange;
  const ownerOf = portOwners(claims);
  const usual = usualPort(spec, role);
  const isTaken = (host: string, port: number) =>
    ownerOf({ host, port }) !== undefined || nodesOn(spec, host).some((node) => node.port === port);
  const added: NewNode[] = [];
  for (const host of hosts.flatMap((address) => Array<string>(each).fill(address))) {
    const avoid = (port: number) =>
      port === usual ? isTaken(host, port) : hosts.some((address) => isTaken(address, port));
    added.push(suggestNode({ ...spec, nodes: [...spec.nodes, ...added] }, role, host, { ...more, avoid }));
  }
  return added;
}

/** Returns the nodes for a new host: one agent and the requested number of other nodes. */
export function suggestHostNodes(
  spec: ClusterSpec,
  host: string,
  counts: { datanode: number; computenode: number; controller: number; zone?: string },
  claims: Claims = noClaims,
): NewNode[] {
  const roles = [
    ...Array<Role>(counts.controller).fill('controller'),
    'agent' as const,
    ...Array<Role>(counts.datanode).fill('datanode'),
    ...Array<Role>(counts.computenode).fill('computenode'),
  ];
  const added: NewNode[] = [];
  for (const role of roles) {
    const zone = isWorker({ role }) ? counts.zone : undefined;
    added.push(
      suggestNode({ ...spec, nodes: [...spec.nodes, ...added] }, role, host, { ...(zone && { zone }) }),
    );
  }
  return onFreePorts(added, claims);
}

/** Returns the key of a joining host in the spec, `P4` after `P3`. */
export function nextHostName(spec: Pick<ClusterSpec, 'hosts'>): string {
  const numbers = spec.hosts.map(({ name }: HostSpec) => Number(/^P(\d+)$/.exec(name)?.[1] ?? 0));
  return `P${Math.max(0, ...numbers) + 1}`;
}
