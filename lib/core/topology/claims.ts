import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { installationDir, installationsOn } from './nodes';
import type { ClusterSpec, NodeSpec } from './spec';

/** The owner of a port or directory on a host. */
export interface Owner {
  /** `cluster`: its nodes are on the host or being deployed. `draft`: nothing is deployed yet. `program`: a process found on the host. */
  kind: 'cluster' | 'draft' | 'program';
  /** The cluster's name, or the program with its pid. Empty if it is hidden from the user or from Deck. */
  name: string;
  /** The node that uses the port. */
  alias?: string;
  /** A draft that is newer than the cluster being checked, so the draft has to choose something else. */
  yields?: boolean;
}

/** Ports and directories that others use on the inventory's hosts, from one cluster's point of view. */
export interface Claims {
  /** Maps each inventory address (lower case) to one canonical name per server. */
  servers: Record<string, string>;
  ports: { server: string; port: number; owner: Owner }[];
  /** Installation directories. */
  directories: { server: string; dir: string; owner: Owner }[];
  /** Node data directories outside the installation directories. */
  data: { server: string; dir: string; owner: Owner }[];
  /** The memory in GB that the nodes of other deployed clusters may use, by server. */
  memory?: Record<string, number>;
  /** Deployment of the cluster being checked has started. */
  begun: boolean;
}

export const noClaims: Claims = { servers: {}, ports: [], directories: [], data: [], begun: false };

type NodeLocation = Pick<NodeSpec, 'host' | 'port'>;
type Node = Pick<NodeSpec, 'host' | 'role'>;

/** Linux assigns higher ports to outgoing connections. */
const HIGHEST = 32_767;
/** Leaves a gap for more nodes in each cluster. */
const STEP = 10;

/** Returns the server name for an address, or the address itself if it is not in the inventory. */
export function serverOf({ servers }: Pick<Claims, 'servers'>, address: string): string {
  const name = address.toLowerCase();
  return Object.hasOwn(servers, name) ? (servers[name] ?? name) : name;
}

/** Returns the memory in GB that other clusters may use on a host. */
export const claimedGb = (claims: Claims, address: string): number =>
  Number(claims.memory?.[serverOf(claims, address)]) || 0;

/** Adds to the facts of hosts what other clusters may use of their memory. */
export const withClaimedMemory = <H extends { address: string }>(
  hosts: H[],
  claims: Claims,
): (H & { claimedGb: number })[] =>
  hosts.map((host) => ({ ...host, claimedGb: claimedGb(claims, host.address) }));

/** Returns only the claims on these hosts. */
export function claimsOn(claims: Claims, addresses: readonly string[]): Claims {
  const own = new Set(addresses.map((address) => serverOf(claims, address)));
  const isThere = ({ server }: { server: string }) => own.has(server);
  const { ports, directories, data } = claims;
  return {
    ...claims,
    ports: ports.filter(isThere),
    directories: directories.filter(isThere),
    data: data.filter(isThere),
  };
}

/** Returns the claims of clusters and drafts, without those of other processes. */
export function ofClusters(claims: Claims): Claims {
  return { ...claims, ports: claims.ports.filter(({ owner }) => owner.kind !== 'program') };
}

/** Returns the claims without the aliases of other clusters' nodes. */
export function withoutAliases(claims: Claims): Claims {
  const strip = <T extends { owner: Owner }>(claim: T): T => {
    const { alias: _alias, ...owner } = claim.owner;
    return { ...claim, owner };
  };
  return { ...claims, ports: claims.ports.map(strip), data: claims.data.map(strip) };
}

/** Returns a lookup of a port's owner. A draft that yields is returned only if there is no other owner. */
export function portOwners(claims: Claims): (location: NodeLocation) => Owner | undefined {
  const owners = new Map<string, Owner>();
  for (const { server, port, owner } of claims.ports) {
    const before = owners.get(`${server}:${port}`);
    if (!before || before.yields) owners.set(`${server}:${port}`, owner);
  }
  return ({ host, port }) => owners.get(`${serverOf(claims, host)}:${port}`);
}

/** Returns the installation directories that these nodes need, by host. */
export function directoriesOf(nodes: readonly Node[], installDir: string): { host: string; dir: string }[] {
  const base = installDir.replace(/\/+$/, '');
  return [...groupBy(nodes, ({ host }) => host)].flatMap(([host, own]) => {
    const count = installationsOn(own, host);
    return Array.from({ length: count }, (_, at) => ({ host, dir: installationDir(base, at + 1, count) }));
  });
}

const holds = (outer: string, inner: string) => inner === outer || inner.startsWith(`${outer}/`);

/** Returns the claim on this directory of a host, or on one above or below it. */
export function directoryOwner(
  claims: Claims,
  { host, dir }: { host: string; dir: string },
): Claims['directories'][number] | undefined {
  const server = serverOf(claims, host);
  const found = claims.directories.filter(
    (each) => each.server === server && (holds(each.dir, dir) || holds(dir, each.dir)),
  );
  return found.find(({ owner }) => !owner.yields) ?? found[0];
}

/**
 * Returns the offset, a multiple of ten, that moves all these nodes' ports clear of other claims and of the nodes
 * that stay. Returns 0 if there is none.
 */
export function freeShift(
  moving: readonly NodeLocation[],
  claims: Claims,
  staying: readonly NodeLocation[] = [],
): number {
  const ownerOf = portOwners(claims);
  const own = new Set(staying.map(({ host, port }) => `${host}:${port}`));
  const max = Math.max(...moving.map(({ port }) => port));
  for (let shift = 0; max + shift <= HIGHEST; shift += STEP) {
    const moved = moving.map(({ host, port }) => ({ host, port: port + shift }));
    if (!moved.some((location) => own.has(`${location.host}:${location.port}`) || ownerOf(location)))
      return shift;
  }
  return 0;
}

/** Returns the nodes on free ports. All shift together, so a role keeps one port on every host. */
export function onFreePorts<N extends NodeLocation>(nodes: readonly N[], claims: Claims): N[] {
  const shift = freeShift(nodes, claims);
  return nodes.map((node) => ({ ...node, port: node.port + shift }));
}

/** Returns the nodes without port conflicts. A port that conflicts on one host changes on all; other ports stay. */
export function withoutClashes<N extends NodeLocation>(nodes: readonly N[], claims: Claims): N[] {
  const ownerOf = portOwners(claims);
  const isClash = (owner: Owner | undefined) => owner !== undefined && !owner.yields;
  const taken = new Set(nodes.filter((node) => isClash(ownerOf(node))).map(({ port }) => port));
  if (taken.size === 0) return [...nodes];
  const moves = ({ port }: NodeLocation) => taken.has(port);
  const shift = freeShift(
    nodes.filter(moves),
    claims,
    nodes.filter((node) => !moves(node)),
  );
  return nodes.map((node) => (moves(node) ? { ...node, port: node.port + shift } : node));
}

/**
 * Returns an installation directory that no other cluster uses on any of the spec's hosts, e.g. `/opt/dolphindb-2`
 * if `/opt/dolphindb` is taken. Falls back to `installDir` if none is free.
 */
export function freeDirectory(
  installDir: string,
  { nodes }: Pick<ClusterSpec, 'nodes'>,
  claims: Claims,
): string {
  const isTaken = (dir: string) =>
    directoriesOf(nodes, dir).some((each) => directoryOwner(claims, each) !== undefined);
  // Each claimed directory rules out one candidate; a parent directory rules out all.
  const others = claims.directories.map((_, at) => `${installDir}-${at + 2}`);
  return [installDir, ...others].find((dir) => !isTaken(dir)) ?? installDir;
}

function belongs(what: string, { kind, name }: Owner): Text {
  if (kind !== 'program' && !name)
    return { en: `Another cluster already uses ${what}`, zh: `${what} 属于其他集群` };
  if (kind === 'cluster')
    return { en: `The cluster ${name} already uses ${what}`, zh: `${what} 属于集群 ${name}` };
  if (kind === 'draft')
    return {
      en: `The draft cluster ${name} has already reserved ${what}`,
      zh: `${what} 已被集群草稿 ${name} 预留`,
    };
  return name
    ? {
        en: `The last host check found that the program ${name} is using ${what}`,
        zh: `上次检查主机时，${what} 已被程序 ${name} 占用`,
      }
    : {
        en: `The last host check found that another program is using ${what}`,
        zh: `上次检查主机时，${what} 已被其他程序占用`,
      };
}

const wanted = (what: string, name: string): Text => ({
  en: `${name ? `The newer draft cluster ${name}` : 'A newer draft cluster'} also uses ${what}. Before you deploy the newer cluster, edit its draft to remove this conflict`,
  zh: `较晚创建的草稿 ${name} 也使用 ${what}，部署该草稿之前请先修改其配置`,
});

function remedyFor(owner: Owner, choose: Text): Text {
  const { kind, name } = owner;
  if (kind === 'draft' && name)
    return {
      en: `${choose.en}, or delete the draft cluster ${name}.`,
      zh: `${choose.zh}，或删除先占用它的草稿 ${name}。`,
    };
  if (kind === 'program')
    return {
      en: `${choose.en}, or stop the conflicting program and check the host again.`,
      zh: `${choose.zh}，或停止该程序后重新检查主机。`,
    };
  return { en: `${choose.en}.`, zh: `${choose.zh}。` };
}

function verdict(what: string, owner: Owner, choose: Text): Omit<Finding, 'rule'> {
  if (owner.yields) return { severity: 'info', message: wanted(what, owner.name) };
  return { severity: 'error', message: belongs(what, owner), remedy: remedyFor(owner, choose) };
}

/** Returns the finding for a port conflict; `free` is a suggested port. */
export function portFinding({ host, port }: NodeLocation, owner: Owner, free: number): Finding {
  const about = { rule: 'V-TOP-22', host, ...(owner.alias && { seen: owner.alias }) };
  const choose =
    free === port
      ? { en: 'Choose another port', zh: '请更换端口' }
      : { en: `Choose another port, such as ${free}`, zh: `请更换端口，例如 ${free}` };
  return { ...about, ...verdict(`${host}:${port}`, owner, choose) };
}

/** Returns the finding for a data directory that another cluster's node uses. */
export function dataFinding({ host, dir }: { host: string; dir: string }, owner: Owner): Finding {
  const about = { rule: 'V-PTH-17', host, ...(owner.alias && { seen: owner.alias }) };
  const choose = {
    en: 'Choose another path, such as one that includes this cluster’s name',
    zh: '请更换路径，例如在路径中加入本集群的名称',
  };
  return { ...about, ...verdict(`${host}:${dir}`, owner, choose) };
}

/** Returns one finding per conflicting installation directory, with its hosts; `free` is a suggested directory. */
export function directoryFindings(
  locations: readonly { host: string; dir: string }[],
  claims: Claims,
  free?: string,
): Finding[] {
  const met = new Map<string, { dir: string; owner: Owner; hosts: string[] }>();
  for (const location of locations) {
    const theirs = directoryOwner(claims, location);
    if (!theirs) continue;
    const key = `${theirs.owner.name}:${theirs.dir}`;
    met.set(key, { ...theirs, hosts: [...(met.get(key)?.hosts ?? []), location.host] });
  }
  const such = free ? { en: `, such as ${free}`, zh: `，例如 ${free}` } : { en: '', zh: '' };
  const choose = {
    en: `Choose another installation directory${such.en}`,
    zh: `请更换安装目录${such.zh}`,
  };
  return [...met.values()].map(({ dir, owner, hosts }) => {
    const about = { rule: 'V-PTH-16', seen: hosts.join(', ') };
    return { ...about, ...verdict(dir, owner, choose) };
  });
}
