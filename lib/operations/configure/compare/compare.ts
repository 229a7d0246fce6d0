import { roleWords } from '@/lib/cluster/compatibility/queries/result';
import type { ClusterPlugins, NodePlugins } from '@/lib/cluster/plugins/view';
import type { ConfigView } from '@/lib/cluster/revisions/types';
import { isClusterOnly, parameter } from '@/lib/core/config/catalogue';
import { YES } from '@/lib/core/config/same-value';
import { hideSecrets, isSecret } from '@/lib/core/config/secret-values';
import { groupBy } from '@/lib/core/group-by';
import type { Remedy, Text } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import type { Role } from '@/lib/core/topology/spec';
import { anonymiser, defaultOf, localKind, meaningOf, NODE_ADDRESS, sharesDefault } from './meaning';
import { type ConfiguredNode, configuredNodes } from './settings';
import type { Held, Lock } from './words';

export interface Side {
  name: string;
  config: ConfigView;
  /** Its installation directories. */
  dirs: string[];
  /** Without them, only parameters are compared. */
  plugins?: ClusterPlugins;
}

export interface Difference {
  kind: 'version' | 'plugin' | 'parameter';
  name: string;
  /** Of a parameter. Against a cluster, a standalone server takes that cluster's roles. */
  role?: Role;
  default?: string | undefined;
  source: Held[];
  target: Held[];
  locked?: Lock | undefined;
}

export interface Comparison {
  differences: Difference[];
  /** Files that could not be read, so the result may be wrong. */
  problems: Text[];
  /** What has no counterpart to be compared with. */
  notes: Text[];
}

type Pair<T> = [source: T, target: T];
const both = <T, U>([a, b]: Pair<T>, map: (each: T) => U): Pair<U> => [map(a), map(b)];

export const ROLES = ['controller', 'agent', 'datanode', 'computenode', 'single'] as const satisfies Role[];

/** The number of nodes does not count, so that clusters of different sizes can be alike. */
function differ<N>(nodes: Pair<N[]>, read: (node: N) => string | undefined): boolean {
  const [a, b] = both(nodes, (each) => new Set(each.map(read)));
  return a.size !== b.size || [...a].some((value) => !b.has(value));
}

function heldBy<N extends { alias: string }>(
  nodes: Pair<N[]>,
  read: (node: N) => string | undefined,
): Pick<Difference, 'source' | 'target'> {
  const [source, target] = both(nodes, (each) =>
    [...groupBy(each, read)].map(([value, own]) => ({ value, nodes: own.map(({ alias }) => alias) })),
  );
  return { source, target };
}

/** In controller.cfg, where the manual puts it, this turns on flushing for the data nodes too. */
const SYNC = 'dataSync';

const valuesOf = (name: string, role: Role, nodes: ConfiguredNode[]): string[] =>
  nodes.flatMap((node) => (node.role === role && node.settings.get(name)?.value) || []);

const controllersSync = (nodes: ConfiguredNode[]): boolean =>
  valuesOf(SYNC, 'controller', nodes).some((value) => YES.test(value));

/** Returns the role of the nodes that take a standalone server's parameter in a cluster. */
function roleInCluster(name: string, nodes: ConfiguredNode[]): Role | undefined {
  if (isClusterOnly(name)) return undefined;
  if (name === SYNC)
    return controllersSync(nodes) || valuesOf(SYNC, 'datanode', nodes).length === 0
      ? 'controller'
      : 'datanode';
  const files = parameter(name)?.files ?? [];
  return files.includes('controller.cfg') && !files.includes('cluster.cfg') ? 'controller' : 'datanode';
}

function parameters(sides: Pair<Side>): Omit<Comparison, 'problems'> {
  const all = both(sides, ({ config }) => configuredNodes(config));
  const anonymise = anonymiser(all.flat(), [...sides[0].dirs, ...sides[1].dirs]);
  const servers = both(sides, (side) => side.plugins?.nodes.flatMap(({ server }) => server ?? []) ?? []);
  const isMixed = isStandalone(sides[0].config) !== isStandalone(sides[1].config);
  const isUnread = ({ config }: Side, nodes: ConfiguredNode[]): boolean =>
    config.documents.some(({ key, source }) => source === 'stored' && nodes.some((node) => node.key === key));

  function difference(role: Role, name: string, nodes: Pair<ConfiguredNode[]>): Difference[] {
    const given = ({ settings }: ConfiguredNode): string | undefined => settings.get(name)?.value;
    const [from, to] = nodes;
    const defaults = both(servers, (own) => defaultOf(name, own));
    const meaning = (node: ConfiguredNode): string | undefined =>
      meaningOf(name, given(node) ?? defaults[from.includes(node) ? 0 : 1], anonymise);
    if (NODE_ADDRESS.test(name) || !differ(nodes, meaning)) return [];
    // Where one line does the work of both roles, it must stay while the source has it for either.
    const servesBoth = isStandalone(sides[1].config) || (name === SYNC && role === 'controller');
    const dropsOtherRole =
      servesBoth &&
      from.every((node) => given(node) === undefined) &&
      valuesOf(name, role === 'controller' ? 'datanode' : 'controller', all[0]).length > 0;
    const obstacles: [Lock, boolean][] = [
      ['unread', isUnread(sides[0], from) || isUnread(sides[1], to)],
      ['mixed', new Set(from.map(meaning)).size > 1 || dropsOtherRole],
      ['command-line', to.some((node) => given(node) !== undefined && !node.settings.get(name)?.entry)],
      ['default', from.some((node) => given(node) === undefined) && !sharesDefault(name, servers)],
    ];
    const values = nodes.flat().flatMap((node) => given(node) ?? []);
    const locked = localKind(name, values, anonymise) ?? obstacles.find(([, applies]) => applies)?.[0];
    const held = heldBy(nodes, (node) => given(node) && (isSecret(name) ? '***' : hideSecrets(given(node))));
    const shared = defaults[0] === defaults[1] ? defaults[0] : undefined;
    return [{ kind: 'parameter', role, name, default: shared, ...held, locked }];
  }

  const notes: Text[] = [];
  const differences = ROLES.flatMap((role) => {
    const standsIn = isMixed && (role === 'controller' || role === 'datanode');
    const nodes = both(all, (each) =>
      each.filter((node) => node.role === role || (standsIn && node.role === 'single')),
    );
    const [owner, second] = sides.filter((_, at) => nodes[at]?.length);
    if (owner && !second && role !== 'single' && role !== 'controller')
      notes.push({
        en: `Only ${owner.name} has ${roleWords[role].en.toLowerCase()}s, so their parameters are not compared.`,
        zh: `只有 ${owner.name} 有${roleWords[role].zh}，因此未比较其参数。`,
      });
    if (!second) return [];
    return [...new Set(nodes.flat().flatMap(({ settings }) => [...settings.keys()]))]
      .filter((name) => !isMixed || roleInCluster(name, all.flat()) === role)
      .filter((name) => name !== SYNC || role === 'controller' || !controllersSync(all.flat()))
      .sort((a, b) => a.localeCompare(b, 'en'))
      .flatMap((name) => difference(role, name, nodes));
  });
  return { differences, notes };
}

function versions(found: Pair<ClusterPlugins>): Difference[] {
  const nodes = both(found, ({ nodes: own, variant }) =>
    own.flatMap(({ alias, server }) => (server ? { alias, build: `${server} ${variant}`.trim() } : [])),
  );
  const read = ({ build }: { build: string }): string => build;
  return differ(nodes, read) ? [{ kind: 'version', name: 'DolphinDB', ...heldBy(nodes, read) }] : [];
}

function plugins(found: Pair<ClusterPlugins>): Omit<Comparison, 'problems'> {
  // Deck does not read the files in a container's image, and a stopped node has loaded nothing.
  const hasFiles = found.every(({ nodes }) => nodes.some(({ files }) => files));
  const listOf = (node: NodePlugins): NodePlugins['loaded'] =>
    hasFiles ? node.files?.installed : node.loaded;
  const nodes = both(found, (each) => each.nodes.filter((node) => node.role !== 'agent' && listOf(node)));
  if (nodes.some((each) => each.length === 0)) return { differences: [], notes: [noPlugins] };
  const all = nodes.flat().flatMap((node) => listOf(node) ?? []);
  const differences = [...groupBy(all, ({ name }) => name.toLowerCase())].flatMap(
    ([lower, [{ name }]]): Difference[] => {
      const read = (node: NodePlugins): string | undefined => {
        const plugin = listOf(node)?.find((each) => each.name.toLowerCase() === lower);
        return plugin && (plugin.version ?? '?');
      };
      return differ(nodes, read) ? [{ kind: 'plugin', name, ...heldBy(nodes, read) }] : [];
    },
  );
  return { differences, notes: hasFiles ? [] : [onlyLoaded] };
}

const noPlugins: Remedy = {
  en: 'Plugins are not compared, because Deck cannot list them in both clusters. The Plugins page of each shows why.',
  zh: 'Deck 无法列出两个集群的插件，因此未比较插件。原因见各集群的“插件”页面。',
  targets: ['page plugins'],
};
const onlyLoaded: Text = {
  en: 'Only loaded plugins are compared, because Deck cannot read the plugin files of both clusters.',
  zh: 'Deck 无法读取两个集群的插件文件，因此只比较了已加载的插件。',
};

function unreadFiles({ name, config }: Side): Text[] {
  const unread = config.documents.filter(({ source }) => source === 'stored');
  return [...groupBy(unread, ({ problem }) => problem?.en).values()].map((files) => {
    const keys = files.map(({ key }) => key).join(', ');
    const { en = '', zh = '' } = files[0].problem ?? {};
    return {
      en: `Deck cannot read ${keys} of ${name}, and compared the last stored copy instead. ${en}`.trim(),
      zh: `Deck 无法读取 ${name} 的 ${keys}，改用最近保存的副本进行比较。${zh}`,
    };
  });
}

/** Compares the versions, the plugins and each role's effective parameters. Secrets are masked in the result. Pure. */
export function compareClusters(source: Side, target: Side): Comparison {
  const found: Pair<ClusterPlugins> | undefined = source.plugins &&
    target.plugins && [source.plugins, target.plugins];
  const parts = [
    ...(found ? [{ differences: versions(found), notes: [] }, plugins(found)] : []),
    parameters([source, target]),
  ];
  return {
    differences: parts.flatMap(({ differences }) => differences),
    problems: [source, target].flatMap(unreadFiles),
    notes: parts.flatMap(({ notes }) => notes),
  };
}
