import type { ConfigDocument, DocumentKind } from '@/lib/core/config/document';
import { entriesIn, NO_SETTINGS } from '@/lib/core/config/edit';
import { isComment } from '@/lib/core/config/lines';
import { fieldsOf } from '@/lib/core/config/nodes-file';
import { parseSite } from '@/lib/core/config/site';
import { installationsOf } from '@/lib/core/topology/render';
import { configFileOf, isStandaloneNode } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';

/** The two config files that the Raft group owns in a high-availability cluster. */
export const GROUP_KEYS = ['cluster.cfg', 'cluster.nodes'] as const;
export type GroupKey = (typeof GROUP_KEYS)[number];

/** Returns whether a config file is cluster-wide. */
export function isGroupKey(key: string): key is GroupKey {
  return key === 'cluster.cfg' || key === 'cluster.nodes';
}

/** Returns the key of a node's own config file. */
export function ownKey(kind: Exclude<DocumentKind, GroupKey>, alias: string): string {
  return `${kind}:${alias}`;
}

/** Returns the key of the config file that configures a node. */
export function configKeyOf(node: { role: string; alias: string }): string {
  const kind = configFileOf(node);
  return kind === 'cluster.cfg' ? kind : ownKey(kind, node.alias);
}

/** Returns a `ConfigDocument` from its key and text. */
export function documentOf(key: string, text: string): ConfigDocument {
  const colon = key.indexOf(':');
  if (colon === -1) return { key, kind: key as DocumentKind, text };
  return { key, kind: key.slice(0, colon) as DocumentKind, alias: key.slice(colon + 1), text };
}

/** Returns the lines that the Raft group can store: no comments, no blank lines, and no header in cluster.nodes. */
export function groupLines(key: GroupKey, text: string): string[] {
  return text
    .split(/\r\n?|\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !isComment(line))
    .map((line) => (key === 'cluster.cfg' ? line : fieldsOf(line).join(',')))
    .filter((line) => key === 'cluster.cfg' || !/^(localSite,|$)/i.test(line));
}

const COLUMNS = ['localSite', 'mode', 'computeGroup', 'zone'];

/** Returns the Raft group's lines as the text of a config file. */
export function groupText(key: GroupKey, lines: readonly string[]): string {
  const columns = Math.min(4, Math.max(2, ...lines.map((line) => line.split(',').length)));
  const all = key === 'cluster.nodes' ? [COLUMNS.slice(0, columns).join(','), ...lines] : lines;
  return all.map((line) => `${line}\n`).join('') || NO_SETTINGS;
}

/** A config file's path in the cluster's file tree, for rules and specs that read the whole tree. */
interface TreeLocation {
  key: string;
  path: string;
}

/** Returns the path of every copy of each config file in a tree `<host name>/[<installation>/]<file>` (see `renderFiles`). Throws `SpecError`. */
function specLocations(spec: ClusterSpec): TreeLocation[] {
  return installationsOf(spec).flatMap(({ host, installations }) =>
    installations.flatMap(({ number, controller, agent }) => {
      const folder = installations.length > 1 ? `${host.name}/${number}` : host.name;
      if (isStandaloneNode(controller))
        return [{ key: configKeyOf(controller), path: `${folder}/dolphindb.cfg` }];
      return [
        ...(controller ? controllerLocations(folder, controller.alias) : []),
        ...(agent ? [{ key: ownKey('agent.cfg', agent.alias), path: `${folder}/agent.cfg` }] : []),
      ];
    }),
  );
}

function controllerLocations(folder: string, alias: string): TreeLocation[] {
  const own = { key: ownKey('controller.cfg', alias), path: `${folder}/controller.cfg` };
  return [own, ...GROUP_KEYS.map((key) => ({ key, path: `${folder}/${key}` }))];
}

/** A config file that the spec does not have yet belongs to a node being added on the host of its `localSite`. */
function addedLocations(
  spec: ClusterSpec,
  locations: TreeLocation[],
  documents: readonly ConfigDocument[],
): TreeLocation[] {
  const known = new Set(locations.map(({ key }) => key));
  return documents.flatMap(({ key, kind, alias, text }) => {
    if (alias === undefined || known.has(key)) return [];
    const site = entriesIn(kind, text).findLast((entry) => entry.key === 'localSite');
    const host = spec.hosts.find(({ address }) => address === parseSite(site?.value ?? '')?.host);
    const top = host?.name ?? alias;
    const folder = locations.some(({ path }) => path === `${top}/${kind}` || path.startsWith(`${top}/1/`))
      ? `${top}/${alias}`
      : top;
    return kind === 'controller.cfg'
      ? controllerLocations(folder, alias)
      : [{ key, path: `${folder}/${kind}` }];
  });
}

/** A file tree, with the config file key for each path. */
export interface DocumentTree {
  files: Record<string, string>;
  /** Key by path. */
  keys: Map<string, string>;
}

/**
 * Returns these config files as a file tree on the spec's hosts, with one copy of cluster.cfg and cluster.nodes per
 * controller. Throws `SpecError`.
 */
export function treeOf(spec: ClusterSpec, documents: readonly ConfigDocument[]): DocumentTree {
  const texts = new Map(documents.map(({ key, text }) => [key, text]));
  // Stored revisions and backups may hold the Raft group's empty list as an empty text.
  if (spec.ha && texts.get('cluster.cfg') === '') texts.set('cluster.cfg', NO_SETTINGS);
  const planned = specLocations(spec);
  const locations = [...planned, ...addedLocations(spec, planned, documents)].filter(({ key }) =>
    texts.has(key),
  );
  return {
    files: Object.fromEntries(locations.map(({ key, path }) => [path, texts.get(key) ?? ''])),
    keys: new Map(locations.map(({ key, path }) => [path, key])),
  };
}

/** Returns the config files that a spec renders. Throws `SpecError`. */
export function documentsOfSpec(spec: ClusterSpec): ConfigDocument[] {
  const documents = new Map<string, ConfigDocument>();
  for (const { installations } of installationsOf(spec)) {
    for (const { controller, agent, files } of installations) {
      const add = (key: string, text: string | undefined) => {
        if (text !== undefined && !documents.has(key)) documents.set(key, documentOf(key, text));
      };
      for (const key of GROUP_KEYS) add(key, files[key]);
      if (controller) add(configKeyOf(controller), files[configFileOf(controller)]);
      if (agent) add(ownKey('agent.cfg', agent.alias), files['agent.cfg']);
    }
  }
  return [...documents.values()];
}
