import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { memoized } from '@/lib/core/memoized';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { holdsData } from '@/lib/core/topology/roles';
import { collect } from './collect';
import { inFile, locationIn, type SourceLocation, some } from './finding-parts';
import { locationOf, type Model, numberOf, type Process } from './model';
import { hasStricterSettings } from './version';

const GROUPS = ['streamingRaftGroups', 'mvccTableRaftGroups'];
const MAX_GROUPS = 1000;

/** Checks streaming and its Raft groups: V-STR-01 to 04 and 07. */
export function streamingRules(model: Model): Finding[] {
  const partsOf = memoized((groups: string) => new Set(groups.split(/[,:]/).map((part) => part.trim())));
  const streaming = model.workers.filter(
    (node) =>
      holdsData(node) || partsOf(model.given(node, 'streamingRaftGroups')?.value ?? '').has(node.alias),
  );
  return [
    ...raftGroups(model),
    ...collect(streaming, (node) => highAvailability(model, node)),
    ...clusterName(model),
  ];
}

function* raftGroups(model: Model): Iterable<Finding> {
  const workers = new Set(model.workers.map(({ alias }) => alias));
  const owner = new Map<string, string>();
  for (const { qualifier, name, value, line } of model.settings) {
    if (!GROUPS.includes(name) || qualifier !== undefined) continue;
    const location = inFile(model.clusterFile, line);
    const groups = value
      .split(',', MAX_GROUPS)
      .map((part) => part.trim())
      .filter(Boolean);
    for (const group of groups) {
      yield* groupFindings(location, name, group, workers, model);
      yield* idFindings(location, name, group, owner);
    }
  }
}

function* groupFindings(
  location: SourceLocation,
  name: string,
  group: string,
  workers: Set<string>,
  { nodesFile }: Model,
): Iterable<Finding> {
  const [id = '', ...members] = group.split(':', 1000).map((part) => part.trim());
  const report = ({ en, zh }: Text) =>
    finding.error('V-STR-01', { ...locationIn(location), en: `${name}: ${en}`, zh: `${name}：${zh}` });
  if (!/^\d{1,9}$/.test(id) || Number(id) < 2)
    yield report({
      en: `the id of Raft group ${show(group)} must be a number above 1`,
      zh: `Raft 组 ${show(group)} 的编号必须为大于 1 的整数`,
    });
  const distinct = new Set(members);
  if (distinct.size < 3)
    yield report({
      en: `Raft group ${show(id)} needs at least 3 different data or compute nodes, but it has ${distinct.size}`,
      zh: `Raft 组 ${show(id)} 至少需要 3 个不同的数据节点或计算节点，当前为 ${distinct.size} 个`,
    });
  const unknown = nodesFile ? [...distinct].filter((member) => !workers.has(member)) : [];
  if (unknown.length > 0) {
    const names = some(unknown);
    yield report({
      en: `Raft group ${show(id)} has members that cluster.nodes does not list as data or compute nodes: ${names.en}`,
      zh: `Raft 组 ${show(id)} 中的 ${names.zh} 不是 cluster.nodes 中的数据节点或计算节点`,
    });
  }
}

function* idFindings(
  location: SourceLocation,
  name: string,
  group: string,
  owner: Map<string, string>,
): Iterable<Finding> {
  const id = group.split(':', 1)[0]?.trim() ?? '';
  const before = owner.get(id);
  if (before === undefined) {
    owner.set(id, name);
    return;
  }
  const rule = before === name ? 'V-STR-01' : 'V-STR-03';
  yield finding.error(rule, {
    ...locationIn(location),
    en: `${name}: the group id ${show(id)} is used twice${before === name ? '' : ` (also in ${before})`}`,
    zh: `${name}：组编号 ${show(id)} 重复${before === name ? '' : `，${before} 中已使用`}`,
    parameters: [before],
  });
}

function* highAvailability(model: Model, node: Process): Iterable<Finding> {
  const mode = model.given(node, 'streamingHAMode');
  const directory = model.given(node, 'persistenceDir');
  const connections = model.given(node, 'maxPubConnections');
  if (mode && !directory?.value)
    yield finding.error('V-STR-02', {
      ...locationIn(mode),
      en: 'streamingHAMode needs persistenceDir in cluster.cfg',
      zh: '启用 streamingHAMode 时，cluster.cfg 中必须设置 persistenceDir',
      parameters: ['persistenceDir'],
    });
  if ((numberOf(connections) ?? 0) > 0) return;
  if (mode)
    yield finding.error('V-STR-07', {
      ...locationIn(connections ?? mode),
      en: 'streamingHAMode is set but maxPubConnections is 0, so nodes cannot publish stream data',
      zh: '已启用 streamingHAMode，但 maxPubConnections 为 0，无法发布数据',
      parameters: ['streamingHAMode', 'maxPubConnections'],
    });
  else if (directory && connections)
    yield finding.warning('V-STR-07', {
      ...locationIn(connections),
      en: 'A persistence directory is set for stream tables, but nodes cannot publish stream data because maxPubConnections is 0',
      zh: '已设置流表持久化目录，但 maxPubConnections 为 0，无法发布数据',
    });
}

function clusterName(model: Model): Finding[] {
  const { version } = model.input;
  const mode = model.settings.find(({ name }) => name === 'streamingHAMode');
  if (!mode || (version !== undefined && !hasStricterSettings(version))) return [];
  const severity = version === undefined ? 'warning' : 'error';
  return model.controllers
    .filter((own) => !own.entries.get('clusterName')?.value)
    .map((own) =>
      finding[severity]('V-STR-04', {
        ...locationIn(locationOf(own, 'clusterName')),
        en: 'From DolphinDB 2.00.18 and 3.00.5, you must set clusterName in controller.cfg to use high availability for streaming',
        zh: '自 2.00.18、3.00.5 起，启用流数据高可用须在 controller.cfg 中设置 clusterName',
        parameters: ['clusterName'],
      }),
    );
}
