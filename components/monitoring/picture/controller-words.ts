import type { Text } from '@/lib/core/text';
import { majorityOf } from '@/lib/core/topology/majority';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';

/** Says how many of a layout's controllers may fail. */
export function controllerWords(spec: Pick<ClusterSpec, 'ha' | 'hosts' | 'nodes'>): Text {
  const count = spec.nodes.filter(({ role }) => role === 'controller').length;
  const spare = count - majorityOf(count);
  if (spec.ha)
    return {
      en: `${count} controllers form one Raft group. The cluster keeps working with up to ${spare} of them down.`,
      zh: `${count} 个控制节点组成一个 Raft 组，最多可容忍 ${spare} 个控制节点故障。`,
    };
  return capabilitiesOf(spec).controllers
    ? {
        en: 'The cluster has one controller and no Raft group. If that controller fails, the cluster is unavailable.',
        zh: '集群只有一个控制节点，没有 Raft 组。该控制节点故障时，集群将不可用。',
      }
    : {
        en: 'While this process is down, the database is unavailable.',
        zh: '该进程停止期间，数据库不可用。',
      };
}
