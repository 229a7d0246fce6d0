import type { PackageArgs } from '@/lib/cluster/installations/args';
import { ownKey } from '@/lib/cluster/revisions/documents';
import type { ConfigDocument } from '@/lib/core/config/document';
import { addressesOutside } from '@/lib/core/topology/compose';
import { isWorker } from '@/lib/core/topology/nodes';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { allMembers, type FoundCluster, imageOf, type NamedInstallation } from './clusters';
import { ownSite, spareSites } from './container-files';

/** The ids of one installation's current containers. */
export interface Old {
  hostId: string;
  /** `dir` is where the new containers have their files; `inside` is the path inside the old ones. */
  dir: string;
  inside: string;
  controller?: string;
  agents: string[];
  /** They have their own licence. */
  licence: boolean;
}

/** A Raft group whose members use container-only addresses. */
export interface PrivateGroup {
  hostId: string;
  addresses: string[];
  /** Its files with these addresses. */
  documents: ConfigDocument[];
  /** Aliases of the agents to be removed. */
  gone: string[];
}

/** Containers whose paths differ from their hosts', and their replacements. */
export interface Remake extends Pick<FoundCluster, 'spec' | 'documents'> {
  image: PlannedPackage;
  old: Old[];
  /** Aliases of the running data and compute nodes. */
  workers: string[];
  group?: PrivateGroup;
}

/** Returns the directories outside an installation that its nodes are configured to write to. Pure. */
export function configuredPaths(
  { spec, documents }: Pick<FoundCluster, 'spec' | 'documents'>,
  { host, at, members }: NamedInstallation,
): string[] {
  const textOf = (key: string): string => documents.find((each) => each.key === key)?.text ?? '';
  const [controller, agent] = ['controller', 'agent'].map(
    (role) => members.find(({ started }) => started.role === role)?.site,
  );
  const files = {
    'controller.cfg': textOf(ownKey('controller.cfg', controller?.alias ?? '')),
    'agent.cfg': textOf(ownKey('agent.cfg', agent?.alias ?? '')),
  };
  const nodes = spec.nodes.filter((node) => agent && isWorker(node) && node.host === host.address);
  const own = { ...(controller && { controller }), ...(agent && { agent }) };
  return addressesOutside({ dir: at.programs, ...own, nodes, files }, textOf('cluster.cfg'));
}

function oldOf({ host, at, members }: FoundCluster['installations'][number]): Old[] {
  if (!at.apart) return [];
  const idOf = ({ pid }: { pid: number }) => host.services[pid]?.container ?? [];
  const of = (role: string) => members.flatMap(({ started }) => (started.role === role ? idOf(started) : []));
  const pids = at.started.map(({ pid }) => pid);
  const licence = host.processes.some(({ pid, apart }) => apart?.licence && pids.includes(pid));
  const [controller] = of('controller');
  const agents = [...of('agent'), ...(at.spare ?? []).flatMap(idOf)];
  const location = { hostId: host.id, dir: at.programs, inside: at.apart };
  return [{ ...location, agents, licence, ...(controller && { controller }) }];
}

function privateGroup(cluster: FoundCluster): PrivateGroup | undefined {
  const controllers = allMembers(cluster).flatMap(({ host, started, site }) => {
    const { config = '', nodesFile = '' } = started;
    const { [config]: own = '', [nodesFile]: nodes = '' } = host.original ?? {};
    const address = started.role === 'controller' ? ownSite(own)?.host : undefined;
    return address && address !== site.host ? [{ host, alias: site.alias, address, own, nodes }] : [];
  });
  const [first] = controllers;
  if (!cluster.spec.ha || !first) return undefined;
  const texts = new Map(controllers.map(({ alias, own }) => [`controller.cfg:${alias}`, own]));
  texts.set('cluster.nodes', first.nodes);
  return {
    hostId: first.host.id,
    addresses: [...new Set(controllers.map(({ address }) => address))],
    documents: cluster.documents.map((each) => ({ ...each, text: texts.get(each.key) ?? each.text })),
    gone: spareSites(first.host).map(({ alias }) => alias),
  };
}

/** Returns the containers to recreate at take-over, if any. Pure. */
export function recreationOf(cluster: FoundCluster, found: PackageArgs): Remake | undefined {
  const old = cluster.installations.flatMap(oldOf);
  const fileName = imageOf(cluster);
  if (old.length === 0 || !fileName) return undefined;
  const { spec, documents, installations } = cluster;
  const group = privateGroup(cluster);
  return {
    spec,
    documents,
    old,
    workers: installations.flatMap(({ at }) => at.workers),
    // The hosts already have the image.
    image: { ...found, fileName, image: true, source: 'download' },
    ...(group && { group }),
  };
}
