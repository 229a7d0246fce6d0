import type { CfgName } from '@/lib/core/config/catalogue';
import { cfgText, entriesOf, parseCfg } from '@/lib/core/config/cfg';
import { entryMap } from '@/lib/core/config/edit-session';
import type { EditorFile, Edits } from './editor-lines';
import type { ClusterSpec } from './spec';

type Settings = Record<string, string>;

const OWN_FILES = {
  'controller.cfg': { role: 'controller', common: 'controllerSettings' },
  'agent.cfg': { role: 'agent', common: 'agentSettings' },
  'dolphindb.cfg': { role: 'single', common: undefined },
} as const;

/** Returns a draft's settings as files for the editor, without the lines that come from the topology. */
export function specFiles(spec: ClusterSpec, kind: CfgName, editable = true): EditorFile[] {
  const file = (key: string, alias: string, text: string): EditorFile => ({
    key,
    alias,
    text,
    base: text,
    editable,
  });
  if (kind === 'cluster.cfg') return [file(kind, '', cfgText(spec.nodeSettings))];
  const { role, common } = OWN_FILES[kind];
  return spec.nodes.flatMap((node, at) => {
    if (node.role !== role) return [];
    const entries = Object.entries({ ...(common && spec[common]), ...node.settings });
    // Keyed by position, because two nodes can share an alias while one is being typed.
    return file(`${kind}:${at}`, node.alias, cfgText(entries.map(([name, value]) => ({ name, value }))));
  });
}

function put(settings: Settings, name: string, value: string | undefined): void {
  if (value === undefined) delete settings[name];
  else settings[name] = value;
}

/** Writes edits of `specFiles` into the spec. An edited value that all nodes share becomes a common setting. */
export function withFileEdits(spec: ClusterSpec, kind: CfgName, edits: Edits): ClusterSpec {
  if (kind === 'cluster.cfg') {
    const entries = entriesOf(parseCfg(edits[kind] ?? cfgText(spec.nodeSettings)));
    return { ...spec, nodeSettings: entries.map(({ line: _line, key: _key, ...setting }) => setting) };
  }
  const { role, common } = OWN_FILES[kind];
  const next = structuredClone(spec);
  const shared = common ? next[common] : {};
  const files = specFiles(spec, kind).map(({ key, text }) => ({
    before: entryMap(key, text),
    now: entryMap(key, edits[key] ?? text),
  }));
  const edited = files.flatMap(({ before, now }) =>
    [...before.keys(), ...now.keys()].filter((name) => before.get(name) !== now.get(name)),
  );
  for (const name of new Set(edited)) {
    const values = files.map(({ now }) => now.get(name));
    if (values.includes(undefined)) put(shared, name, undefined);
    else if (common && new Set(values).size === 1) put(shared, name, values[0]);
    for (const [at, node] of next.nodes.filter((each) => each.role === role).entries()) {
      node.settings = { ...node.settings };
      put(node.settings, name, values[at] === shared[name] ? undefined : values[at]);
      if (Object.keys(node.settings).length === 0) delete node.settings;
    }
  }
  return next;
}
