import { show } from '@/lib/core/show';
import { suggestNodes } from '@/lib/core/topology/change-nodes-defaults';
import { withSizedNodes } from '@/lib/core/topology/change-nodes-memory';
import { missingAgents } from '@/lib/core/topology/change-nodes-moves';
import type { NewNode } from '@/lib/core/topology/node-change';
import type { ClusterSpec, Role } from '@/lib/core/topology/spec';
import { UsageError } from '../../usage-error';
import type { ClientCommand } from '../context';
import { portOf } from './layout';
import { chooseHosts, passwordIn, roomOf } from './node-hosts';
import { perform, verb } from './perform';

const ROLES: Role[] = ['datanode', 'computenode', 'controller'];

function roleOf(given = 'datanode'): Role {
  const role = ROLES.find((each) => each === given);
  if (role) return role;
  throw new UsageError({
    en: `--role must be datanode, computenode or controller, not ${show(given)}. Deck adds agents by itself`,
    zh: `--role 只能是 datanode、computenode 或 controller，不能是 ${show(given)}。代理节点由 Deck 自动添加`,
  });
}

/** Returns the zone of the host's other nodes, or the cluster's only one. */
function zoneOn({ nodes }: ClusterSpec, host: string): string | undefined {
  const [own, all] = [nodes.filter((node) => node.host === host), nodes].map((some) => [
    ...new Set(some.flatMap(({ zone }) => zone ?? [])),
  ]);
  if (own?.length === 1) return own[0];
  if (!all || all.length < 2) return all?.[0];
  throw new UsageError({
    en: `choose the zone of the node on ${host} with --zone: ${all.join(', ')}`,
    zh: `请用 --zone 指定 ${host} 上节点所属的 zone：${all.join('、')}`,
  });
}

/** Adds one node for each word, with the alias, port, memory and agent that the Scaling page would propose. */
export const addNodes: ClientCommand = verb(async (cluster, words, context) => {
  const { name: alias, zone: givenZone, 'compute-group': computeGroup, ...flags } = context.flags;
  const role = roleOf(flags.role ?? (computeGroup && 'computenode'));
  const port = flags.port && portOf(flags.port);
  if (alias && words.length > 1)
    throw new UsageError({
      en: '--name is the alias of one node, so give only one host',
      zh: '--name 是单个节点的别名，因此只能指定一台主机',
    });
  const password = await passwordIn(context);
  const { room, hosts, joining } = await chooseHosts(cluster, words, await roomOf(cluster, context), context);
  const { spec, claims } = room;
  const addresses = hosts.map(({ address }) => address);
  const nodes = suggestNodes(spec, { role, hosts: addresses, each: 1, computeGroup }, claims).map(
    (node): NewNode => {
      const zone = role === 'controller' ? givenZone : (givenZone ?? zoneOn(spec, node.host));
      return { ...node, ...(alias && { alias }), ...(port && { port }), ...(zone && { zone }) };
    },
  );
  const agents = missingAgents(spec, { hosts: joining, add: nodes, remove: [] }, claims);
  const sizing = withSizedNodes(spec, { hosts: joining, add: agents, remove: [] }, nodes, room.memory);
  const problem = sizing.memory.find((each) => each.problem)?.problem;
  if (problem) throw new UsageError(problem);
  return perform(cluster, 'setup', { ...sizing.nodeChange, password }, context);
});
