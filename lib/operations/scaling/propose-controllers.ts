import { AppError } from '@/lib/core/errors/errors';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import type { Claims } from '@/lib/core/topology/claims';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { nodesOf } from '@/lib/core/topology/nodes';
import type { ClusterSpec } from '@/lib/core/topology/spec';

const tooFewHosts = (): AppError =>
  new AppError('SETUP-HA-HOSTS', {
    en: 'High availability needs two more hosts for the controllers, besides that of the current controller.',
    zh: '除当前控制节点所在的主机外，启用高可用还需要两台主机来运行控制节点。',
    remedy: {
      en: 'List further hosts of Deck in the field hosts, such as [{"name":"P2","address":"10.0.0.82"}].',
      zh: '请在字段 hosts 中列出 Deck 中的其他主机，例如 [{"name":"P2","address":"10.0.0.82"}]。',
      targets: ['operation setup ha=true hosts'],
    },
  });

/**
 * Completes a request for high availability as the Scaling page would. The single controller always leaves, and
 * controllers that the request names stay. Throws SETUP-HA-HOSTS.
 */
export function withProposedControllers<T extends NodeChange>(
  spec: ClusterSpec,
  asked: T,
  claims: Claims,
): T {
  const [single] = nodesOf(spec, 'controller');
  if (!asked.ha || spec.ha || !single || asked.remove.includes(single.alias)) return asked;
  const named = asked.add.filter(({ role }) => role === 'controller');
  const remove = [...asked.remove, single.alias];
  if (named.length % 2 === 1 || named.some(({ host }) => host === single.host)) return { ...asked, remove };
  // Joining hosts come first, because they were listed for this.
  const others = [...asked.hosts, ...spec.hosts].filter(
    ({ address }, at, all) =>
      address !== single.host && all.findIndex((each) => each.address === address) === at,
  );
  const hosts = named.length > 0 ? [] : others.slice(0, asked.hosts.length > 2 && others.length > 3 ? 4 : 2);
  if (named.length + hosts.length < 2) throw tooFewHosts();
  const { add } = withHighAvailability({ ...spec, nodes: [...spec.nodes, ...asked.add] }, hosts, claims);
  return { ...asked, add: [...add, ...asked.add], remove };
}
