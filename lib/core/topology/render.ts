import { cfgText } from '@/lib/core/config/cfg';
import { nodesText } from '@/lib/core/config/nodes-file';
import { siteOf } from '@/lib/core/config/site';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { specProblems } from './check';
import { installationsOn, isWorker, nodesOf, sites } from './nodes';
import { holdsMetadata, isStandaloneNode } from './roles';
import type { ClusterSpec, HostSpec, NodeSetting, NodeSpec } from './spec';

/** One unzipped package on a host with the configuration files of `clusterDemo/config`. */
export interface Installation {
  /** 1-based among the installations of its host. */
  number: number;
  controller?: NodeSpec;
  agent?: NodeSpec;
  /** Content by file name: `controller.cfg`, `agent.cfg`, `cluster.cfg`, `cluster.nodes`. */
  files: Record<string, string>;
}

export interface HostInstallations {
  host: HostSpec;
  installations: Installation[];
}

const MAX_NAMED = 8;

/** Thrown for a spec with values that would break out of their line or path. */
export class SpecError extends AppError {
  constructor(readonly problems: ReturnType<typeof specProblems>) {
    super('SPEC-INVALID', {
      en: 'Deck cannot generate the config files, because some of the cluster’s settings are not valid.',
      zh: '集群的部分设置不合法，Deck 无法生成配置文件。',
      seen: problems
        .slice(0, MAX_NAMED)
        .map(({ path, text }) => `${path}: ${text.en}`)
        .join('\n'),
      remedy: { en: 'Correct the problems listed.', zh: '请更正所列问题。' },
    });
  }
}

type Entry = [string, string];

function merged(first: Entry[], common: Record<string, string>, own: Record<string, string>): Entry[] {
  const entries: Entry[] = Object.entries(common).map(([key, value]) => [
    key,
    Object.hasOwn(own, key) ? (own[key] ?? value) : value,
  ]);
  const extra = Object.entries(own).filter(([key]) => !Object.hasOwn(common, key));
  return [...first, ...entries, ...extra];
}

function entryText(entries: Entry[]): string {
  return cfgText(entries.map(([name, value]) => ({ name, value })));
}

function controllerCfg(spec: ClusterSpec, host: HostSpec, node: NodeSpec): string {
  const start: Entry[] = [
    ['mode', node.role],
    ['localSite', siteOf(node)],
  ];
  const entries = merged(start, spec.controllerSettings, node.settings ?? {});
  if (spec.ha) {
    // The tutorial's files put dfsHAMode before lanCluster.
    const at = entries.findIndex(([key]) => key === 'lanCluster');
    entries.splice(at === -1 ? entries.length : at, 0, ['dfsHAMode', 'Raft']);
  }
  if (host.publicName !== undefined && !entries.some(([key]) => key === 'publicName'))
    entries.push(['publicName', host.publicName]);
  return entryText(entries);
}

/** `spec` needs no nodes but the controllers. */
function agentCfg(spec: ClusterSpec, node: NodeSpec): string {
  const [controller] = nodesOf(spec, 'controller');
  const start: Entry[] = [
    ['mode', 'agent'],
    ['localSite', siteOf(node)],
  ];
  if (controller) start.push(['controllerSite', siteOf(controller)]);
  if (spec.ha) start.push(['sites', sites(spec, node)]);
  return entryText(merged(start, spec.agentSettings, node.settings ?? {}));
}

/** Returns the `<alias>.publicName` lines that the hosts' public names add to cluster.cfg. */
export function publicNameLines(spec: Pick<ClusterSpec, 'hosts' | 'nodes'>): NodeSetting[] {
  const names = new Map(spec.hosts.map((host) => [host.address, host.publicName]));
  return spec.nodes.flatMap((node) => {
    const value = isWorker(node) ? names.get(node.host) : undefined;
    return value === undefined ? [] : [{ qualifier: node.alias, name: 'publicName', value }];
  });
}

/** Returns the content of `cluster.nodes` and `cluster.cfg`, the same on every controller host. */
export function clusterFiles(spec: ClusterSpec): { 'cluster.cfg': string; 'cluster.nodes': string } {
  const rows = spec.nodes.map((node) => ({ ...node, localSite: siteOf(node), mode: node.role }));
  return {
    'cluster.cfg': cfgText([...spec.nodeSettings, ...publicNameLines(spec)]),
    'cluster.nodes': nodesText(rows),
  };
}

/**
 * Returns each host's installations: one, or one per controller if it has several, because their directories
 * must differ. The agent is in the first. Throws `SpecError` if the spec cannot be rendered safely.
 */
export function installationsOf(spec: ClusterSpec): HostInstallations[] {
  const problems = specProblems(spec);
  if (problems.length > 0) throw new SpecError(problems);
  return uncheckedInstallations(spec);
}

/**
 * Like `installationsOf`, but without validation. Only the linter may call this, because it reports the spec's
 * problems itself.
 */
export function uncheckedInstallations(spec: ClusterSpec): HostInstallations[] {
  const shared = clusterFiles(spec);
  const byHost = groupBy(spec.nodes, ({ host }) => host);
  const ofControllers = { ...spec, nodes: nodesOf(spec, 'controller') };
  return spec.hosts.map((host) => {
    const nodes: NodeSpec[] = byHost.get(host.address) ?? [];
    const controllers = nodes.filter(holdsMetadata);
    const agents = nodes.filter((node) => node.role === 'agent');
    const count = installationsOn(nodes, host.address);
    const installations = Array.from({ length: count }, (_, index): Installation => {
      const controller = controllers[index];
      const agent = agents[index];
      const files: Record<string, string> = {};
      if (isStandaloneNode(controller)) files['dolphindb.cfg'] = controllerCfg(spec, host, controller);
      else if (controller)
        Object.assign(files, { 'controller.cfg': controllerCfg(spec, host, controller) }, shared);
      if (agent) files['agent.cfg'] = agentCfg(ofControllers, agent);
      return { number: index + 1, ...(controller && { controller }), ...(agent && { agent }), files };
    });
    return { host, installations };
  });
}

/** Returns all files of a cluster by path: `<host name>/controller.cfg`, with several installations `<host name>/<n>/controller.cfg`. Throws `SpecError`. */
export function renderFiles(spec: ClusterSpec): Record<string, string> {
  return filesOf(installationsOf(spec));
}

/** Returns the files of installations by path, host name first. */
export function filesOf(all: HostInstallations[]): Record<string, string> {
  const files = all.flatMap(({ host, installations }) =>
    installations.flatMap(({ number, files: content }) => {
      const folder = installations.length > 1 ? `${host.name}/${number}` : host.name;
      return Object.entries(content).map(([name, text]): Entry => [`${folder}/${name}`, text]);
    }),
  );
  return Object.fromEntries(files);
}
