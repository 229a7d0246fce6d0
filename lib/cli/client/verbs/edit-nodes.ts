// The commands that change nodes which a cluster already has.
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { type NodeChange, withLedNodes } from '@/lib/core/topology/change-nodes';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { UsageError } from '../../usage-error';
import type { ClientCommand } from '../context';
import { layoutOf, nodesNamed, portOf } from './layout';
import { chooseHosts, passwordIn, roomOf } from './node-hosts';
import { perform, verb } from './perform';

/** `form` is one pair, such as NODE PORT. */
function pairsIn(words: string[], form: string): { names: string[]; values: string[] } {
  const names = words.filter((_, at) => at % 2 === 0);
  const last = show(words.at(-1) ?? '');
  if (words.length % 2 === 1)
    throw new UsageError({
      en: `give the arguments in pairs, as ${form} ${form}. ${last} has no partner`,
      zh: `参数须成对给出，如 ${form} ${form}。${last} 缺少与之配对的参数`,
    });
  const twice = names.find((name, at) => names.indexOf(name) < at);
  if (twice !== undefined)
    throw new UsageError({ en: `${show(twice)} is given twice`, zh: `${show(twice)} 重复出现` });
  return { names, values: words.filter((_, at) => at % 2 === 1) };
}

export const removeNodes: ClientCommand = verb(async (cluster, words, context) => {
  const { spec } = await layoutOf(cluster, context);
  const aliases = nodesNamed(cluster, spec, words).map(({ alias }) => alias);
  const input = { remove: withLedNodes(spec, aliases), restart: context.flags.restart };
  return perform(cluster, 'setup', input, context);
});

export const moveNodes: ClientCommand = verb(async (cluster, words, context) => {
  const { names, values } = pairsIn(words, 'NODE HOST');
  const password = await passwordIn(context);
  const before = await roomOf(cluster, context);
  const nodes = nodesNamed(cluster, before.spec, names);
  const { room, hosts } = await chooseHosts(cluster, values, before, context);
  const there = nodes.find(({ host }, at) => host === hosts[at]?.address);
  if (there)
    throw new UsageError({
      en: `${there.alias} is already on ${there.host}`,
      zh: `${there.alias} 已在 ${there.host} 上`,
    });
  let change: NodeChange = { hosts: [], add: [], remove: [] };
  for (const [host, aliases] of groupBy(names, (name) => hosts[names.indexOf(name)]))
    change = withMoves(room.spec, change, { aliases, hosts: host ? [host] : [] }, room.claims);
  return perform(cluster, 'setup', { ...change, password }, context);
});

export const setPort: ClientCommand = verb(async (cluster, words, context) => {
  const { names, values } = pairsIn(words, 'NODE PORT');
  const ports = values.map(portOf);
  const { spec } = await layoutOf(cluster, context);
  const add = nodesNamed(cluster, spec, names).map(({ settings: _, ...node }, at) => {
    if (node.port !== ports[at]) return { ...node, port: ports[at] };
    throw new UsageError({
      en: `${node.alias} already has port ${node.port}`,
      zh: `${node.alias} 的端口已是 ${node.port}`,
    });
  });
  return perform(cluster, 'setup', { add, remove: names }, context);
});

export const setAddress: ClientCommand = verb(async (cluster, words, context) => {
  const { names, values } = pairsIn(words, 'HOST ADDRESS');
  const addresses = names.map((host, at) => ({ host, address: values[at] }));
  return perform(cluster, 'setup', { addresses }, context);
});
