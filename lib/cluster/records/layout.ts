import { AppError } from '@/lib/core/errors/errors';
import { containerPaths } from '@/lib/core/topology/compose';
import { installationDir, isWorker, nodesOn } from '@/lib/core/topology/nodes';
import { installationsOf } from '@/lib/core/topology/render';
import { holdsData, isLaunched, isStandalone, seatOf } from '@/lib/core/topology/roles';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import {
  type InstallPaths,
  installedAt,
  type NodeArgs,
  type Start,
  standalonePaths,
  startAmong,
} from './node';

/** An installation with its inventory host, its directory and the nodes that run from it. */
export interface ResolvedInstallation {
  hostId: string;
  address: string;
  /** 1-based among the installations of its host. */
  number: number;
  dir: string;
  /** If absent, the paths are those of a package unpacked into `dir`. */
  places?: InstallPaths;
  /** It runs in containers of the Docker Compose project in this directory. */
  project?: string;
  /** Deck has no login on the host and knows only the paths that its nodes reported. */
  watchedOnly?: true;
  /** A controller or a standalone server. */
  controller?: NodeArgs;
  agent?: NodeArgs;
  /** Data and compute nodes, which the agent of this installation starts. */
  nodes: NodeArgs[];
  /** Content by file name. */
  files: Record<string, string>;
}

// Data nodes get paths as arguments, so a space or non-ASCII character breaks their start (V-PTH-07).
const DIRECTORY = /^(\/[A-Za-z0-9_][A-Za-z0-9._+-]*)+$/;
const SYSTEM =
  /^\/(bin|boot|dev|etc|home|lib|lib32|lib64|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)$/;

/** Returns whether a directory can hold an installation: DolphinDB can run there, and it is not a system directory. */
export const canBeOwn = (dir: string): boolean => DIRECTORY.test(dir) && !SYSTEM.test(dir);

/** Returns the installation directory without a trailing slash. Throws PLAN-DIRECTORY if DolphinDB could not run there. */
export function installDirectory(text: string): string {
  const dir = text.replace(/\/+$/, '');
  if (canBeOwn(dir)) return dir;
  throw new AppError('PLAN-DIRECTORY', {
    en: `"${text}" cannot be the installation directory.`,
    zh: `“${text}”不能作为安装目录。`,
    remedy: {
      en: 'Use an absolute path to a dedicated directory, such as /opt/dolphindb. Use only ASCII characters and no spaces.',
      zh: '请使用独立目录的绝对路径，不含空格和非 ASCII 字符，例如 /opt/dolphindb。',
    },
  });
}

function hostIdOf(hosts: { id: string; address: string }[], address: string): string {
  const found = hosts.find((host) => host.address === address);
  if (found) return found.id;
  throw new AppError('PLAN-HOST-MISSING', {
    en: `The cluster has nodes on the host ${address}, but that host has not been added to the cluster in Deck.`,
    zh: `集群有节点位于主机 ${address}，但该主机不在集群的主机列表中。`,
    remedy: {
      en: `Add host ${address} to the cluster, or move the nodes on that host to another host.`,
      zh: '请添加该主机，或将其节点移到其他主机。',
    },
  });
}

/** A stored installation: its paths on the host and the aliases of the nodes that run from it. */
export interface StoredInstallation
  extends Pick<ResolvedInstallation, 'hostId' | 'number' | 'dir' | 'places' | 'watchedOnly'> {
  controller?: string | undefined;
  agent?: string | undefined;
  start?: { controller?: Start | undefined; agent?: Start | undefined } | undefined;
}

/** Returns an installation as it is stored. */
export const storedOf = (at: ResolvedInstallation): StoredInstallation => ({
  hostId: at.hostId,
  number: at.number,
  dir: at.dir,
  ...(at.places && { places: at.places }),
  ...(at.watchedOnly && { watchedOnly: at.watchedOnly }),
  controller: at.controller?.alias,
  agent: at.agent?.alias,
  start: { controller: at.controller?.start, agent: at.agent?.start },
});

const projectOf = ({ start }: Pick<StoredInstallation, 'start'>) =>
  start?.controller?.project ?? start?.agent?.project;

/** Returns whether an installation runs in containers. */
export const isContainerized = (at: Pick<StoredInstallation, 'start'>): boolean =>
  projectOf(at) !== undefined;

/** Each container installation is its own Compose project. An existing one keeps its services. */
function inContainers(at: StoredInstallation): StoredInstallation {
  if (at.watchedOnly) return at;
  const project = projectOf(at) ?? at.dir;
  const by = (role: 'controller' | 'agent') => at.start?.[role] ?? { service: role, project };
  const start = { controller: by('controller'), agent: by('agent') };
  return { ...at, places: at.places ?? containerPaths(at.dir), start };
}

/** A manually laid out installation has no start script for its first controller or agent. */
function seated(at: StoredInstallation, role: 'controller' | 'agent', alias?: string): StoredInstallation {
  const isFirst = alias && !at[role] && !at.start?.[role] && !isContainerized(at);
  const start = isFirst && at.places && { ...at.start, [role]: startAmong(at.places, role) };
  return { ...at, [role]: alias, ...(start && { start }) };
}

/** Several installations on one host get numbered directories, because controllers cannot share one. */
function layOutHost(
  nodes: NodeSpec[],
  known: StoredInstallation[],
  at: { hostId: string; base: string },
): StoredInstallation[] {
  const seats = (role: 'controller' | 'agent') => {
    const all = nodes.filter((node) => isLaunched(node) && seatOf(node) === role).map(({ alias }) => alias);
    const waiting = all.filter((alias) => !known.some((each) => each[role] === alias));
    // A node that replaces another is assigned before a new one.
    const kept = known.map(({ [role]: before }) =>
      all.includes(before ?? '') ? before : before && waiting.shift(),
    );
    return [...kept.map((alias) => alias ?? waiting.shift()), ...waiting];
  };
  const controllers = seats('controller');
  const agents = seats('agent');
  const count = Math.max(controllers.length, agents.length);
  const all = [...known];
  while (all.length < count) all.push(nextOn(all, count, at));
  return all
    .map((each, index) => seated(seated(each, 'controller', controllers[index]), 'agent', agents[index]))
    .filter(({ controller, agent }) => controller ?? agent);
}

/** Returns a new installation for a host, in a directory that no other installation uses. */
function nextOn(
  known: StoredInstallation[],
  count: number,
  { hostId, base }: { hostId: string; base: string },
): StoredInstallation {
  const number = Math.max(0, ...known.map((each) => each.number)) + 1;
  const dirs = Array.from({ length: known.length + 1 }, (_, more) =>
    installationDir(base, number + more, count),
  );
  const dir = dirs.find((each) => !known.some((other) => other.dir === each)) ?? base;
  return { hostId, number, dir };
}

/** Another host has neither the systemd unit nor the edited start script, so only their command is kept. */
function elsewhere({ start, ...at }: StoredInstallation): StoredInstallation {
  const by = (own?: Start) => (own?.command ? { command: own.command } : own);
  return start ? { ...at, start: { controller: by(start.controller), agent: by(start.agent) } } : at;
}

/** Returns the stored installations after nodes move. A moved node keeps its directory, because its metadata contains absolute paths. `earlier` has the former paths of returning nodes. */
export function carried(
  installations: ResolvedInstallation[],
  spec: ClusterSpec,
  hosts: { id: string; address: string }[],
  earlier: StoredInstallation[] = [],
): StoredInstallation[] {
  const rows = installations.map(storedOf);
  const agentOn = (host: string) => nodesOn(spec, host).find(({ role }) => role === 'agent')?.alias;
  for (const node of spec.nodes) {
    const hostId = hosts.find(({ address }) => address === node.host)?.id;
    const now = installations.find((at) => nodesIn(at).some(({ alias }) => alias === node.alias));
    const role = seatOf(node);
    const before = earlier.find((at) => at.hostId === hostId && at[role] === node.alias);
    const from = now ? elsewhere(storedOf(now)) : before;
    const alias = isWorker(node) ? agentOn(node.host) : node.alias;
    const here = rows.filter((at) => at.hostId === hostId);
    if (!hostId || !from || !alias || now?.hostId === hostId || here.some((at) => at[role] === alias))
      continue;
    const seat = here.find((at) => at.dir === from.dir);
    // The directory belongs to another node. This one gets new paths, which later blocks its move.
    if (nodesOn(spec, node.host).some((other) => other.alias === seat?.[role])) continue;
    const number = Math.max(0, ...here.map((at) => at.number)) + 1;
    if (!seat) rows.push({ ...from, hostId, number, controller: undefined, agent: undefined, [role]: alias });
    else {
      seat[role] = alias;
      if (from.start?.[role]?.command) seat.start = { ...seat.start, [role]: from.start[role] };
    }
  }
  return rows;
}

/** Assigns installations to controllers and agents that have none; existing ones are kept. Skips nodes on hosts outside the cluster. */
export function layOut(
  {
    installDir,
    spec,
    containerized,
  }: { installDir: string; spec: ClusterSpec; containerized?: boolean | undefined },
  hosts: { id: string; address: string }[],
  known: StoredInstallation[] = [],
): StoredInstallation[] {
  const base = installDir.replace(/\/+$/, '');
  return hosts.flatMap(({ id: hostId, address }) => {
    const here = known.filter((each) => each.hostId === hostId);
    const all = layOutHost(nodesOn(spec, address), here, { hostId, base });
    if (isStandalone(spec)) return all.map((at) => ({ ...at, places: at.places ?? standalonePaths(at.dir) }));
    return containerized ? all.map(inContainers) : all;
  });
}

/** Returns stored installations with the nodes of their cluster, in the order of its hosts. Throws PLAN-HOST-MISSING. */
export function locate(
  stored: StoredInstallation[],
  spec: ClusterSpec,
  hosts: { id: string; address: string }[],
): Omit<ResolvedInstallation, 'files'>[] {
  return spec.hosts.flatMap(({ address }) => {
    const here = nodesOn(spec, address);
    const managed = here.filter((node) => !isWorker(node));
    const hostId = managed.length > 0 ? hostIdOf(hosts, address) : undefined;
    const found = stored.filter((each) => each.hostId === hostId);
    const lost = managed.find(({ alias }) => !found.some((at) => [at.controller, at.agent].includes(alias)));
    if (lost) throw new Error(`the installation path of ${lost.alias} is not stored`);
    return found.map(({ controller, agent, start, ...stored }) => {
      const project = projectOf({ start });
      const at = { ...stored, ...(project && { project }) };
      const location = ({ alias, role, port }: NodeSpec): NodeArgs => ({
        alias,
        role,
        address,
        port,
        hostId: at.hostId,
        ...installedAt(at),
      });
      const own = (role: 'controller' | 'agent', alias?: string) => {
        const node = managed.find((each) => seatOf(each) === role && each.alias === alias);
        const by = start?.[role];
        return node && { [role]: { ...location(node), ...(by && { start: by }) } };
      };
      return {
        ...at,
        address,
        ...own('controller', controller),
        ...own('agent', agent),
        nodes: agent ? here.filter(isWorker).map(location) : [],
      };
    });
  });
}

/** As `locate`, with the configuration files that the spec renders. Throws SpecError too. */
export function resolveInstallations(
  ...[stored, spec, hosts]: Parameters<typeof locate>
): ResolvedInstallation[] {
  const rendered = installationsOf(spec).flatMap(({ installations }) => installations);
  const filesOf = (role: 'controller' | 'agent', alias?: string) => {
    const files = Object.entries(rendered.find((each) => each[role]?.alias === alias)?.files ?? {});
    return alias ? files.filter(([name]) => (name === 'agent.cfg') === (role === 'agent')) : [];
  };
  return locate(stored, spec, hosts).map((at) => {
    const files = [...filesOf('controller', at.controller?.alias), ...filesOf('agent', at.agent?.alias)];
    return { ...at, files: Object.fromEntries(files) };
  });
}

/** The context shared by all steps on one cluster. */
export interface ClusterContext {
  owner: { clusterId: string; clusterName: string };
  installations: ResolvedInstallation[];
}

/** Returns the nodes that answer for the cluster: its controllers, or the standalone server. */
export function controllersOf({ installations }: Pick<ClusterContext, 'installations'>): NodeArgs[] {
  return installations.flatMap(({ controller }) => (controller ? [controller] : []));
}

/** Returns the agents of the cluster. */
export function agentsOf({ installations }: Pick<ClusterContext, 'installations'>): NodeArgs[] {
  return installations.flatMap(({ agent }) => (agent ? [agent] : []));
}

/** Returns the data and compute nodes of the cluster, which the leader starts and stops. */
export function ledOf({ installations }: Pick<ClusterContext, 'installations'>): NodeArgs[] {
  return installations.flatMap(({ nodes }) => nodes);
}

/** Returns the nodes that store partitions: the data nodes, or the standalone server. */
export function dataHoldersOf({ installations }: Pick<ClusterContext, 'installations'>): NodeArgs[] {
  return installations.flatMap(nodesIn).filter(holdsData);
}

/** Returns all nodes of an installation. */
export function nodesIn({ controller, agent, nodes }: Omit<ResolvedInstallation, 'files'>): NodeArgs[] {
  return [...(controller ? [controller] : []), ...(agent ? [agent] : []), ...nodes];
}
