import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { NodeSpec } from '@/lib/core/topology/spec';
import type { Check } from './check';

type Member = Pick<NodeSpec, 'alias' | 'computeGroup'>;

const groupsOf = (nodes: Member[]): [string, string[]][] =>
  [...groupBy(nodes, ({ computeGroup = '' }) => computeGroup)].flatMap(([name, members]) =>
    name ? [[name, members.map(({ alias }) => alias)] as [string, string[]]] : [],
  );

/** A group that has no node left cannot serve the users who are limited to it. */
export const groupsRemoved: Check = ({ spec, change }) => {
  if (!change) return [];
  const after = [...spec.nodes.filter(({ alias }) => !change.remove.includes(alias)), ...change.add];
  const left = groupsOf(after).map(([name]) => name);
  const gone = groupsOf(spec.nodes).filter(([name]) => !left.includes(name));
  if (gone.length === 0) return [];
  return [
    finding.warning('SETUP-COMPUTE-GROUP', {
      en: 'This change removes the last node of a compute group. Users who may work only in that group will have no node to run their queries on.',
      zh: '本次变更将移除计算组的最后一个节点。仅有权使用该计算组的用户将没有可执行查询的节点。',
      seen: gone.map(([name, members]) => `${name}: ${members.join(', ')}`).join('\n'),
      covers: gone.map(([name]) => name),
      accept: 'read',
      remedy: {
        en: 'First add another compute node to the group, or grant its users COMPUTE_GROUP_EXEC on another group.',
        zh: '请先向该计算组添加其他计算节点，或为其用户授予其他计算组的 COMPUTE_GROUP_EXEC 权限。',
      },
    }),
  ];
};

/** Names the groups whose nodes are all down at once while the rest of the cluster serves. */
export const groupsStopped: Check = ({ spec, steps }) => {
  const groups = groupsOf(spec.nodes);
  const controllers = spec.nodes.filter(holdsMetadata).map(({ alias }) => alias);
  const down = new Set<string>();
  const idle = new Set<string>();
  for (const { stops, starts } of steps) {
    for (const alias of stops) down.add(alias);
    if (controllers.every((alias) => down.has(alias))) return [];
    for (const [name, members] of groups) if (members.every((alias) => down.has(alias))) idle.add(name);
    for (const alias of starts) down.delete(alias);
  }
  if (idle.size === 0) return [];
  return [
    finding.warning('OPERATE-COMPUTE-GROUP', {
      en: `This operation stops every node of a compute group: ${[...idle].join(', ')}. Users who may work only in that group cannot run queries until one of its nodes runs again.`,
      zh: `本操作会停止以下计算组的全部节点：${[...idle].join('、')}。在其中任一节点恢复运行之前，仅有权使用该计算组的用户无法执行查询。`,
      remedy: {
        en: 'Tell those users, or keep another node of the group running.',
        zh: '请通知这些用户，或保持该计算组的另一个节点运行。',
      },
    }),
  ];
};
