import { configKeyOf } from '@/lib/cluster/revisions/documents';
import type { ConfigView } from '@/lib/cluster/revisions/types';
import { parameter } from '@/lib/core/config/catalogue';
import { type CfgEntry, entriesOf, parseCfg } from '@/lib/core/config/cfg';
import { expanderOf } from '@/lib/core/config/expand';
import type { NodeSpec } from '@/lib/core/topology/spec';

export interface NodeSetting {
  value: string;
  /** Absent if the node's command line sets the value. */
  entry?: CfgEntry;
}

export interface ConfiguredNode extends Omit<NodeSpec, 'settings'> {
  /** The key of its config file. */
  key: string;
  /** By the parameter's current name. */
  settings: Map<string, NodeSetting>;
}

/** Returns a file's entries, with old names replaced in `name`. `key` stays as it is written. */
export const namedEntries = (text: string): CfgEntry[] =>
  entriesOf(parseCfg(text)).map((entry) => ({ ...entry, name: parameter(entry.name)?.name ?? entry.name }));

/** Returns a function that says what a node takes from this file. */
export function readerOf(text: string): (alias: string) => Map<string, NodeSetting> {
  const expand = expanderOf(namedEntries(text));
  return (alias) =>
    new Map(
      [...expand(alias)].map(([name, { value, setting }]) => [name, { value, entry: setting as CfgEntry }]),
    );
}

/** Returns every node with the settings that it will start with. */
export function configuredNodes({ nodes, documents, overrides }: ConfigView): ConfiguredNode[] {
  const readers = new Map(documents.map(({ key, text }) => [key, readerOf(text)]));
  return nodes.map((node) => {
    const key = configKeyOf(node);
    const settings = readers.get(key)?.(node.alias) ?? new Map<string, NodeSetting>();
    for (const { alias, name, value } of overrides) if (alias === node.alias) settings.set(name, { value });
    return { ...node, key, settings };
  });
}
