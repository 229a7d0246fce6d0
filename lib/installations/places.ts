import { fileAmong, type InstalledAt, type Places } from '@/lib/clusters/node';

/** Deck's own files in an installation's directory. */
export interface OwnPaths {
  /** Says which cluster the directory belongs to and which package was unpacked. */
  marker: string;
  /** On the file system of the installation, so that a rename is atomic. */
  staging: string;
}

/** Gives where Deck's own files of the installation in `dir` lie. */
export function ownPathsOf(dir: string): OwnPaths {
  return { marker: `${dir}/.deck.json`, staging: `${dir}/.deck` };
}

/** Where the parts of an installation lie; all absolute. */
export interface InstallationPaths extends Places {
  binary: string;
  licence: string;
}

/** Gives where a package that was unpacked into `dir` has its parts (dolphindb-package.md 2). */
export function packagePlaces(dir: string): Places {
  const programs = `${dir}/server`;
  const work = `${programs}/clusterDemo`;
  return { programs, work, config: `${work}/config`, data: `${work}/data`, log: `${work}/log` };
}

/** Gives the paths of an installation. */
export function pathsOf({ dir, places = packagePlaces(dir) }: InstalledAt): InstallationPaths {
  const { programs } = places;
  return { ...places, binary: `${programs}/dolphindb`, licence: `${programs}/dolphindb.lic` };
}

/** Gives where a file of the configuration or a log lies that is called `name` in a package. */
export function fileOf(at: InstalledAt, name: string): string {
  return fileAmong(pathsOf(at), name);
}

/** Gives one node of each installation. */
export function oneOfEach<T extends { hostId: string; dir: string }>(nodes: readonly T[]): T[] {
  return [...new Map(nodes.map((node) => [`${node.hostId} ${node.dir}`, node])).values()];
}

type NodeAt = InstalledAt & { role: string; alias: string };

/** Gives the run log of a node: the start scripts fix the names for controller and agent, the agent uses the alias (dolphindb-package.md 7.1). */
export function logOf(node: NodeAt): string {
  const { role, alias } = node;
  const name = role === 'controller' || role === 'agent' ? role : alias;
  return fileOf(node, `${name}.log`);
}

/** Gives the files that catch what a node prints outside its log. */
export function outputsOf(node: NodeAt): string[] {
  const { role, alias } = node;
  const { work, log } = pathsOf(node);
  if (role === 'controller' || role === 'agent') return [`${work}/${role}.nohup`];
  return [`${log}/${alias}.err.txt`, `${log}/${alias}.output.txt`];
}

/** Gives the vendor's start script of a controller or agent; Linux tells case apart, and the seed's `startagent.sh` does not exist. */
export function startScriptOf(role: 'controller' | 'agent'): string {
  return role === 'controller' ? 'startController.sh' : 'startAgent.sh';
}
