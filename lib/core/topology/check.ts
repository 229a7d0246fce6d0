import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { addressProblem } from './address';
import { isAddress, isAlias, isHostName, isQualifier, isSettingName, isValue } from './names';
import { isLaunched, isStandalone, launchedRoleOf } from './roles';
import type { ClusterSpec, HostSpec, NodeSetting, NodeSpec } from './spec';

/** One reason why a spec cannot be rendered, with the field's path (`nodes.3.alias`). */
export interface SpecProblem {
  path: string;
  text: Text;
  /** Replaces a `text` that quotes the rejected value, where that may be a secret. */
  withoutValue?: Text;
}

/** Entries that are rendered from the topology and therefore not allowed among the settings. */
export const RENDERED = {
  controller: ['mode', 'localSite', 'dfsHAMode'],
  agent: ['mode', 'localSite', 'controllerSite', 'sites'],
  single: ['mode', 'localSite'],
} as const;
const LIMITS = { hosts: 1000, nodes: 20_000, nodeSettings: 50_000 };

const report = (path: string, text: Text): SpecProblem => ({ path, text });

/** Returns the problem of a value that is not a valid `what`. `hint` continues the sentence. */
const invalid = (path: string, value: string, what: Text, hint: Text = { en: '', zh: '' }): SpecProblem => ({
  path,
  text: {
    en: `“${show(value)}” is not a valid ${what.en}${hint.en}`,
    zh: `不是合法的${what.zh}：${show(value)}${hint.zh}`,
  },
  withoutValue: { en: `This is not a valid ${what.en}${hint.en}`, zh: `不是合法的${what.zh}${hint.zh}` },
});

/**
 * Returns the problems that prevent rendering a spec safely: values that would break a line, a path or a name. The
 * linter checks topology rules.
 */
export const specProblems = (spec: ClusterSpec): SpecProblem[] => [...problemsOf(spec)];

function* problemsOf(spec: ClusterSpec): Iterable<SpecProblem> {
  for (const key of ['hosts', 'nodes', 'nodeSettings'] as const) {
    if (spec[key].length <= LIMITS[key]) continue;
    yield report(key, {
      en: `this list can have at most ${LIMITS[key]} entries`,
      zh: `最多 ${LIMITS[key]} 项`,
    });
    return;
  }
  if (isStandalone(spec)) yield* standaloneProblems(spec);
  const addresses = new Set(spec.hosts.map((host) => host.address));
  for (const [index, host] of spec.hosts.entries()) yield* hostProblems(host, `hosts.${index}`);
  yield* repeated(spec.hosts, 'name');
  yield* repeated(spec.hosts, 'address');
  for (const [index, node] of spec.nodes.entries()) yield* nodeProblems(node, `nodes.${index}`, addresses);
  yield* recordProblems(spec.controllerSettings, 'controllerSettings', RENDERED.controller);
  yield* recordProblems(spec.agentSettings, 'agentSettings', RENDERED.agent);
  for (const [index, setting] of spec.nodeSettings.entries())
    yield* settingProblems(setting, `nodeSettings.${index}`);
}

function* standaloneProblems(spec: ClusterSpec): Iterable<SpecProblem> {
  if (spec.nodes.length > 1)
    yield report('nodes', {
      en: 'a standalone server must be the only node',
      zh: '单节点模式下不能有其他节点',
    });
  if (spec.hosts.length > 1)
    yield report('hosts', { en: 'a standalone server has only one host', zh: '单节点模式下只能有一台主机' });
  if (spec.ha)
    yield report('ha', {
      en: 'a standalone server cannot have high availability',
      zh: '单节点模式不支持高可用',
    });
  for (const key of ['controllerSettings', 'agentSettings', 'nodeSettings'] as const)
    if (Object.keys(spec[key]).length > 0)
      yield report(key, {
        en: 'a standalone server reads only dolphindb.cfg: put these entries in the node’s settings field',
        zh: '单节点只读取 dolphindb.cfg，请将这些参数写入该节点的 settings 字段',
      });
}

function* hostProblems(host: HostSpec, path: string): Iterable<SpecProblem> {
  if (!isHostName(host.name)) {
    yield invalid(
      `${path}.name`,
      host.name,
      { en: 'host name', zh: '主机名' },
      { en: '. Use only letters, digits, dots, dashes and underscores', zh: '（仅限字母、数字和 . _ -）' },
    );
  }
  if (!isAddress(host.address)) yield notAddress(`${path}.address`, host.address);
  if (host.publicName !== undefined && !isValue(host.publicName))
    yield notValue(`${path}.publicName`, host.publicName);
}

function* repeated(hosts: HostSpec[], field: 'name' | 'address'): Iterable<SpecProblem> {
  const seen = new Set<string>();
  for (const [index, { [field]: value }] of hosts.entries()) {
    if (seen.has(value))
      yield report(`hosts.${index}.${field}`, {
        en: `${show(value)} is used twice`,
        zh: `${show(value)} 重复`,
      });
    seen.add(value);
  }
}

function* nodeProblems(node: NodeSpec, path: string, addresses: Set<string>): Iterable<SpecProblem> {
  for (const field of ['alias', 'computeGroup', 'zone'] as const) {
    const value = node[field];
    if (value !== undefined && !isAlias(value)) {
      yield invalid(
        `${path}.${field}`,
        value,
        { en: field, zh: field === 'alias' ? '别名' : ` ${field}` },
        { en: '. Use only letters, digits, dashes and underscores', zh: '（仅限字母、数字、_ 和 -）' },
      );
    }
  }
  if (!isAddress(node.host)) yield notAddress(`${path}.host`, node.host);
  else if (!addresses.has(node.host)) {
    yield report(`${path}.host`, {
      en: `no host has the address ${show(node.host)}`,
      zh: `没有地址为 ${show(node.host)} 的主机`,
    });
  }
  if (!Number.isInteger(node.port) || node.port < 1 || node.port > 65535) {
    yield report(`${path}.port`, {
      en: `the port must be a whole number from 1 to 65535, not ${node.port}`,
      zh: `不是合法的端口：${node.port}（1 到 65535）`,
    });
  }
  if (node.settings) yield* ownProblems(node, `${path}.settings`);
}

function* ownProblems(node: NodeSpec, path: string): Iterable<SpecProblem> {
  if (isLaunched(node))
    return yield* recordProblems(node.settings ?? {}, path, RENDERED[launchedRoleOf(node)]);
  if (Object.keys(node.settings ?? {}).length === 0) return;
  yield report(path, {
    en: 'data and compute nodes have no config file of their own: put their settings in the nodeSettings field',
    zh: '数据节点和计算节点没有自己的配置文件，请使用 nodeSettings',
  });
}

function* recordProblems(
  record: Record<string, string>,
  path: string,
  rendered: readonly string[],
): Iterable<SpecProblem> {
  for (const [key, value] of Object.entries(record)) {
    const dot = key.indexOf('.');
    const name = key.slice(dot + 1);
    const where = `${path}.${show(key)}`;
    if (!isSettingName(name) || (dot !== -1 && !isQualifier(key.slice(0, dot)))) yield notName(where, key);
    else if (rendered.includes(key))
      yield report(where, {
        en: 'Deck generates this parameter from the cluster’s hosts and nodes, so you cannot set it yourself',
        zh: '该参数由 Deck 根据集群的主机和节点生成，不能手动设置',
      });
    else if (!isValue(value)) yield notValue(where, value);
  }
}

function* settingProblems(setting: NodeSetting, path: string): Iterable<SpecProblem> {
  if (setting.qualifier !== undefined && !isQualifier(setting.qualifier)) {
    yield invalid(`${path}.qualifier`, setting.qualifier, {
      en: 'node alias or wildcard pattern',
      zh: '节点别名或通配符表达式',
    });
  }
  if (!isSettingName(setting.name)) yield notName(`${path}.name`, setting.name);
  if (!isValue(setting.value)) yield notValue(`${path}.value`, setting.value);
}

/** Returns the problems of mistyped addresses. They are rejected on input only, so that stored specs keep opening. */
export function addressProblems({ hosts }: Pick<ClusterSpec, 'hosts'>): SpecProblem[] {
  return hosts.flatMap(({ address }, index) =>
    addressProblem(address) ? [notAddress(`hosts.${index}.address`, address)] : [],
  );
}

function notAddress(path: string, value: string): SpecProblem {
  const why = addressProblem(value) ?? { en: 'IPv4 address or host name', zh: 'IPv4 地址或主机名' };
  return invalid(path, value, { en: 'address', zh: '地址' }, { en: `: ${why.en}`, zh: `（${why.zh}）` });
}
const notName = (path: string, value: string) => invalid(path, value, { en: 'parameter name', zh: '参数名' });
const notValue = (path: string, value: string) =>
  invalid(
    path,
    value,
    { en: 'value', zh: '单行取值' },
    {
      en: '. Enter a single non-empty line, with no control characters and no spaces at either end',
      zh: '（不能为空，不能含控制字符，首尾不能有空格）',
    },
  );
