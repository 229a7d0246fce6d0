import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { namesOf, nodesOf } from '@/lib/core/topology/nodes';
import { UsageError } from '../../usage-error';
import type { ClientCommand } from '../context';
import { addressOf, chooseHosts, passwordIn, type Room, roomOf } from './node-hosts';
import { perform, verb } from './perform';

function wrongCount({ spec, candidates }: Room, own: string | undefined): UsageError {
  const usable = [...spec.hosts, ...candidates.filter(({ problem }) => !problem)];
  const others = usable.flatMap(({ address }) => (address === own ? [] : address));
  return new UsageError({
    en: `name two or four hosts for the new controllers, besides ${own}, which keeps one. ${others.length > 0 ? `Deck has ${others.join(', ')}. ` : ''}A host that is new to Deck also needs --ssh-user`,
    zh: `请为新控制节点指定两台或四台主机（${own} 上会保留一个，不计在内）。${others.length > 0 ? `Deck 中现有：${others.join('、')}。` : ''}尚未添加到 Deck 的主机还须加上 --ssh-user`,
  });
}

/** Without any host, Deck proposes two of the cluster's own. */
export const enableHa: ClientCommand = verb(async (cluster, words, context) => {
  const asked = { ha: true, rehearse: context.flags.rehearse, password: await passwordIn(context) };
  const before = await roomOf(cluster, context);
  const controllers = nodesOf(before.spec, 'controller');
  if (before.spec.ha)
    throw new UsageError({
      en: `${cluster.name} is already highly available, with ${namesOf(controllers)}. For more controllers, use "deck nodes add --role controller"`,
      zh: `${cluster.name} 已是高可用集群，控制节点为 ${namesOf(controllers, 'zh')}。如需增加控制节点，请使用“deck nodes add --role controller”`,
    });
  if (words.length === 0 && before.spec.hosts.length > 2) return perform(cluster, 'setup', asked, context);
  const own = controllers[0]?.host;
  const others = new Map<string, string>();
  for (const word of words) others.set(addressOf(word, before) ?? word, word);
  others.delete(own ?? '');
  if (others.size !== 2 && others.size !== 4) throw wrongCount(before, own);
  const { room, hosts } = await chooseHosts(cluster, [...others.values()], before, context);
  const change = withHighAvailability(room.spec, hosts, room.claims);
  return perform(cluster, 'setup', { ...change, ...asked }, context);
});
