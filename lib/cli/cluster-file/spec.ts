import { IN_URL, replaceSecrets } from '@/lib/core/config/secret-values';
import type { Text } from '@/lib/core/text';
import { addressProblems, specProblems } from '@/lib/core/topology/check';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { isValue } from '@/lib/core/topology/names';
import { MAX_LAID_OUT_HOSTS } from '@/lib/core/topology/read-spec';
import { isStandalone, isStandaloneNode } from '@/lib/core/topology/roles';
import type { ClusterSpec, HostSpec, NodeSetting, NodeSpec } from '@/lib/core/topology/spec';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { type Numbered, withExtraNodes } from '@/lib/operations/deploy/file/align';
import { SIZED_FIELDS, settingKey } from '@/lib/operations/deploy/file/fields';
import type { ClusterFile, FileHost, Value } from '@/lib/operations/deploy/file/schema';
import { readSecret } from '../client/secret-source';
import { NEEDS_REFERENCE, type ReadFile } from './read';

export interface FileSpec {
  spec: ClusterSpec;
  /** The settings that the file leaves for Deck to fit to the hosts. */
  fit: string[];
  numbered?: Numbered | undefined;
}

export const hostsOf = ({ hosts }: ClusterFile): FileHost[] =>
  hosts.map((host) => (typeof host === 'string' ? { address: host } : host));

const URL_PASSWORD: Text = {
  en: 'this URL has a password, which anyone who reads the file can see. Use {env: VARIABLE} or {file: PATH}',
  zh: '此 URL 含有密码，能读取该文件的人都能看到。请使用 {env: 变量名} 或 {file: 路径}',
};
const BAD_SECRET: Text = {
  en: 'the value must be one line, with no spaces at either end, and not ***',
  zh: '值必须为单行，首尾不能有空格，且不能是 ***',
};

/** Files with a password inside a URL were valid before that counted as a secret, so they only get a warning. */
function written({ source }: ReadFile, path: string, key: string, value: string): string {
  const passwords: string[] = [];
  replaceSecrets({ [key]: value }, (secret, name) => {
    if (name !== IN_URL) throw source.error(path, NEEDS_REFERENCE);
    passwords.push(secret);
    return secret;
  });
  if (passwords.length === 0) return value;
  // The later checks would quote the value.
  if (!isValue(value) || passwords.includes('***')) throw source.error(path, BAD_SECRET);
  source.warn(path, URL_PASSWORD);
  return value;
}

async function resolved(read: ReadFile, path: string, key: string, value: Value): Promise<string> {
  if (typeof value !== 'object') return written(read, path, key, String(value));
  const { source, directory } = read;
  const secret = await readSecret(value, source.at(path), directory);
  if (isValue(secret) && secret !== '***') return secret;
  throw source.error(path, BAD_SECRET);
}

async function settingsAt(
  read: ReadFile,
  path: string,
  given: Record<string, Value> = {},
): Promise<Record<string, string>> {
  const entries: [string, string][] = [];
  for (const [key, value] of Object.entries(given))
    entries.push([key, await resolved(read, `${path}.${key}`, key, value)]);
  return Object.fromEntries(entries);
}

async function nodeSettingsOf(read: ReadFile): Promise<NodeSetting[]> {
  const given = read.file.nodeSettings;
  if (!Array.isArray(given))
    return Object.entries(await settingsAt(read, 'nodeSettings', given)).map(([key, value]) => {
      const dot = key.indexOf('.');
      return { ...(dot >= 0 && { qualifier: key.slice(0, dot) }), name: key.slice(dot + 1), value };
    });
  const lines: NodeSetting[] = [];
  for (const [index, line] of given.entries()) {
    read.source.link(`nodeSettings.${settingKey(line)}`, `nodeSettings.${index}`);
    lines.push({
      ...line,
      value: await resolved(read, `nodeSettings.${index}.value`, line.name, line.value),
    });
  }
  return lines;
}

const addressOf = (hosts: HostSpec[], given: string): string =>
  (hosts.find(({ address }) => address === given) ?? hosts.find(({ name }) => name === given))?.address ??
  given;

function extended({ file, source }: ReadFile, base: ClusterSpec): Omit<FileSpec, 'fit'> {
  if (file.nodes || file.standalone) return { spec: base };
  const extra = (file.extraNodes ?? []).map((node, index) => {
    source.link(`nodes.${node.alias}`, `extraNodes.${index}`);
    return { ...node, host: addressOf(base.hosts, node.host) };
  });
  return withExtraNodes(base, extra);
}

async function listed(read: ReadFile, hosts: HostSpec[]): Promise<ClusterSpec> {
  const { file, source } = read;
  const nodes: NodeSpec[] = [];
  for (const [index, { settings, ...node }] of (file.nodes ?? []).entries()) {
    const path = `nodes.${index}.settings`;
    source.link(`nodes.${node.alias}`, `nodes.${index}`);
    for (const key of Object.keys(settings ?? {}))
      source.link(
        isStandaloneNode(node) ? `settings.${key}` : `nodes.${node.alias}.settings.${key}`,
        `${path}.${key}`,
      );
    nodes.push({
      ...node,
      host: addressOf(hosts, node.host),
      ...(settings && { settings: await settingsAt(read, path, settings) }),
    });
  }
  const ha = file.ha ?? nodes.filter(({ role }) => role === 'controller').length > 1;
  return { ha, hosts, nodes, controllerSettings: {}, agentSettings: {}, nodeSettings: [] };
}

async function laidOut(read: ReadFile, hosts: HostSpec[]): Promise<ClusterSpec> {
  const { file, source } = read;
  const [first] = hosts;
  source.link('nodes', 'hosts');
  if (!file.standalone || !first) return defaultHaSpec(hosts, file);
  return {
    ...standaloneSpec(first, file.basePort, await settingsAt(read, 'settings', file.settings)),
    hosts,
    ha: file.ha ?? false,
  };
}

/** A key that would have no effect is an error. */
function rejectUnused({ file, source }: ReadFile): void {
  const counts = ['controllers', 'dataNodesPerHost', 'computeNodesPerHost', 'extraNodes'] as const;
  const unused = (keys: (keyof ClusterFile)[], other: string): void =>
    source.reject(
      keys
        .filter((key) => file[key] !== undefined)
        .map((path) => ({
          path,
          text: { en: `this key cannot be combined with ${other}`, zh: `此键不能与 ${other} 同时使用` },
        })),
    );
  if (file.nodes) unused([...counts, 'basePort', 'standalone', 'settings'], 'nodes');
  if (file.standalone) unused([...counts], 'standalone');
  else if (file.settings)
    throw source.error('settings', {
      en: 'this key needs standalone: true. A cluster has nodeSettings, controllerSettings and agentSettings',
      zh: '此键须与 standalone: true 同用。集群请使用 nodeSettings、controllerSettings 和 agentSettings',
    });
}

/** Returns a file's spec, with its secret parameters read. Throws `UsageError`. */
export async function specOf(read: ReadFile): Promise<FileSpec> {
  const { file, source } = read;
  rejectUnused(read);
  if (!file.nodes && file.hosts.length > MAX_LAID_OUT_HOSTS)
    throw source.error('hosts', {
      en: `Deck lays out nodes on at most ${MAX_LAID_OUT_HOSTS} hosts`,
      zh: `Deck 最多为 ${MAX_LAID_OUT_HOSTS} 台主机自动分配节点`,
    });
  const hosts = hostsOf(file).map(({ name, address, publicName }, index) => {
    source.link(`hosts.${address}`, `hosts.${index}`);
    return { name: name ?? `P${index + 1}`, address, ...(publicName !== undefined && { publicName }) };
  });
  source.reject(addressProblems({ hosts }));
  const { spec: base, numbered } = extended(read, await (file.nodes ? listed : laidOut)(read, hosts));
  const lines = await nodeSettingsOf(read);
  const given = new Set(lines.map(settingKey));
  const spec = {
    ...base,
    controllerSettings: {
      ...base.controllerSettings,
      ...(await settingsAt(read, 'controllerSettings', file.controllerSettings)),
    },
    agentSettings: {
      ...base.agentSettings,
      ...(await settingsAt(read, 'agentSettings', file.agentSettings)),
    },
    nodeSettings: [...base.nodeSettings.filter(({ name }) => !given.has(name)), ...lines],
  };
  const inFile = (path: string): string => {
    const line = spec.nodeSettings[Number(/^nodeSettings\.(\d+)/.exec(path)?.[1])];
    if (line) return `nodeSettings.${settingKey(line)}`;
    const extra = Number(/^nodes\.(\d+)/.exec(path)?.[1]) - (numbered?.aliases.length ?? Infinity);
    if (extra >= 0) return path.replace(/^nodes\.\d+/, `extraNodes.${extra}`);
    return isStandalone(spec) ? path.replace(/^nodes\.0\.settings/, 'settings') : path;
  };
  source.reject(specProblems(spec).map(({ path, text }) => ({ path: inFile(path), text })));
  return { spec, numbered, fit: file.nodes ? [] : SIZED_FIELDS.filter((field) => !source.lines.has(field)) };
}
