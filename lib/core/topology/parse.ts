import { type CfgEntry, entriesOf } from '@/lib/core/config/cfg';
import type { NodeRow } from '@/lib/core/config/nodes-file';
import { parseOwnSite, type Site, siteOf } from '@/lib/core/config/site';
import {
  type ConfigFile,
  controllerCopies,
  filesOfKind,
  readTree,
  referenceCopy,
  standaloneFiles,
} from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { RENDERED } from './check';
import type { OwnFile } from './common';
import { splitCommon } from './common';
import { hostOfServer, hostsOf } from './hosts';
import { isAddress, isSettingName, isValue } from './names';
import { takePublicNames } from './public-names';
import { type ClusterSpec, type HostSpec, ListedRole, type NodeSpec, type Role } from './spec';
import { DEFAULT_SITE, specOfServer } from './standalone';

interface Parsed {
  spec: ClusterSpec;
  findings: Finding[];
}

/** Returns the spec that these files (see `readTree`) render from, and `SPEC-01` findings for lines that a spec cannot hold. Directories name the hosts. Of several standalone servers, it returns the first. Never throws. */
export function specFromFiles(files: Record<string, string>): Parsed {
  const tree = readTree(files);
  const [server] = standaloneFiles(tree);
  if (server) return serverFromFile(server);
  const findings: Finding[] = [];
  const nodes = rowNodes(referenceCopy(controllerCopies(tree, 'nodes')), findings);
  const controllers = ownFiles(tree, 'controller', nodes, findings);
  const agents = ownFiles(tree, 'agent', nodes, findings);
  const cluster = referenceCopy(controllerCopies(tree, 'cluster'));
  const lines = cluster ? usable(cluster, findings) : [];
  const nodeSettings = lines.map(({ qualifier, name, value }) => ({
    ...(qualifier !== undefined && { qualifier }),
    name,
    value,
  }));
  const ha = isHa(filesOfKind(tree, 'controller'), nodes);
  const hosts = hostsOf(tree, nodes);
  const rest = takePublicNames(hosts, nodes, controllers, nodeSettings);
  const controllerSettings = splitCommon(controllers);
  const agentSettings = splitCommon(agents);
  return { spec: { ha, hosts, nodes, controllerSettings, agentSettings, nodeSettings: rest }, findings };
}

/**
 * Returns the spec of the standalone server that reads this dolphindb.cfg. `known` overrides `localSite`, which often
 * says `localhost`, is missing, or yields to the command line.
 */
export function serverFromFile(
  file: ConfigFile,
  known: { host?: HostSpec; port?: number; alias?: string } = {},
): Parsed {
  const findings: Finding[] = [];
  const all = usable(file, findings);
  const line = all.findLast(({ key }) => key === 'localSite');
  const written = line && parseOwnSite(line.value);
  const site = written && !Number.isNaN(written.port) ? written : DEFAULT_SITE;
  if (line && site !== written) findings.push(lost(file, line.line, `localSite=${line.value}`));
  const { name, address } = known.host ?? hostOfServer(file, site.host);
  const host: HostSpec = { name, address };
  const node = nodeOf(
    { alias: known.alias ?? site.alias, host: address, port: known.port ?? site.port },
    'single',
  );
  const rendered: readonly string[] = RENDERED.single;
  const entries = new Map(
    all.filter(({ key }) => !rendered.includes(key)).map(({ key, value }) => [key, value]),
  );
  takePublicNames([host], [node], [{ node, entries }], []);
  return { spec: specOfServer(host, { ...node, settings: Object.fromEntries(entries) }), findings };
}

/** Whether some controller.cfg has `dfsHAMode=Raft`. Without any controller.cfg, the number of controllers decides. */
export function isHa(controllerFiles: readonly ConfigFile[], nodes: readonly { role: string }[]): boolean {
  if (controllerFiles.length === 0) return nodes.filter((node) => node.role === 'controller').length > 1;
  return controllerFiles.some((file) => lastValue(file, 'dfsHAMode')?.toLowerCase() === 'raft');
}

function lastValue(file: ConfigFile, key: string): string | undefined {
  return file.cfg && entriesOf(file.cfg).findLast((entry) => entry.key === key)?.value;
}

function rowNodes(file: ConfigFile | undefined, findings: Finding[]): NodeSpec[] {
  return (file?.nodes?.rows ?? []).flatMap((row) => {
    const node = rowNode(row);
    if (!node && file) findings.push(lost(file, row.line, row.raw));
    return node ?? [];
  });
}

/** Returns the node for a cluster.nodes row, or undefined if its site or mode cannot be parsed. */
export function rowNode({ site, mode, computeGroup, zone }: NodeRow): NodeSpec | undefined {
  const role = ListedRole.safeParse(mode);
  if (!site || Number.isNaN(site.port) || !isAddress(site.host) || !role.success) return undefined;
  return { ...nodeOf(site, role.data), ...(computeGroup && { computeGroup }), ...(zone && { zone }) };
}

function nodeOf({ alias, host, port }: Site, role: Role): NodeSpec {
  return { alias, role, host, port };
}

/** Returns the files of controllers or agents with their nodes; a node that cluster.nodes lacks is added to `nodes`. */
function ownFiles(
  tree: ConfigFile[],
  role: 'controller' | 'agent',
  nodes: NodeSpec[],
  findings: Finding[],
): OwnFile[] {
  const taken = new Set<NodeSpec>();
  const missing: NodeSpec[] = [];
  const sites = new Set(nodes.map(siteOf));
  const byAlias = groupBy(nodes, ({ alias }) => alias);
  const own = filesOfKind(tree, role).flatMap((file): OwnFile[] => {
    const site = parseOwnSite(lastValue(file, 'localSite') ?? '');
    if (!site || Number.isNaN(site.port)) {
      findings.push(lost(file, 1, file.path));
      return [];
    }
    const candidates = (byAlias.get(site.alias) ?? []).filter(
      (node) => node.role === role && !taken.has(node),
    );
    let node = candidates.find((item) => siteOf(item) === siteOf(site)) ?? candidates[0];
    if (!node) {
      if (sites.has(siteOf(site))) return [];
      node = nodeOf(site, role);
      missing.push(node);
    }
    taken.add(node);
    const rendered: readonly string[] = RENDERED[role];
    const entries = usable(file, findings).filter(({ key }) => !rendered.includes(key));
    return [{ node, entries: new Map(entries.map(({ key, value }) => [key, value])) }];
  });
  // A cluster without HA need not list its controller. Put it first, as it would be in the file.
  if (role === 'controller') nodes.unshift(...missing);
  else nodes.push(...missing);
  return inNodeOrder(own, nodes);
}

function inNodeOrder(own: OwnFile[], nodes: NodeSpec[]): OwnFile[] {
  const order = new Map(nodes.map((node, index) => [node, index]));
  return own.sort((a, b) => (order.get(a.node) ?? 0) - (order.get(b.node) ?? 0));
}

function usable(file: ConfigFile, findings: Finding[]): CfgEntry[] {
  const entries: CfgEntry[] = [];
  for (const line of file.cfg?.lines ?? []) {
    if (line.entry && isSettingName(line.entry.name) && isValue(line.entry.value)) entries.push(line.entry);
    else if (line.kind === 'entry' || line.kind === 'unknown')
      findings.push(lost(file, line.number, line.text));
  }
  return entries;
}

function lost(file: ConfigFile, line: number, seen: string): Finding {
  return finding.warning('SPEC-01', {
    file: file.path,
    line,
    en: `This line is ignored: ${show(seen)}`,
    zh: `此行未被采用：${show(seen)}`,
    seen: show(seen),
  });
}
