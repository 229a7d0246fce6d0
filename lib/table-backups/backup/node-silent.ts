import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { ClusterState } from '@/lib/state/types';

/** Says why the policy's node cannot run a backup. Only a node without a process is to be started. */
export function nodeSilent({ nodes, leader }: ClusterState, alias: string): Finding {
  const node = nodes.find((each) => each.alias === alias);
  if (leader === null && node && !holdsMetadata(node))
    return finding.error('TABLE-BACKUP-NODE-DOWN', {
      en: `The cluster has no leader, so ${alias} cannot read the tables.`,
      zh: `集群没有 leader，${alias} 无法读取库表。`,
      alias,
      remedy: {
        en: 'Take the next step that the Overview shows, and back up once the cluster has a leader.',
        zh: '请先执行“概览”页给出的下一步，待集群有 leader 后再备份。',
        targets: ['page overview'],
      },
    });
  const canStart = node?.condition === 'down' || node?.condition === 'stopped';
  return finding.error('TABLE-BACKUP-NODE-DOWN', {
    en: `Node ${alias}, which runs the backups of this policy, is not responding.`,
    zh: `该策略的备份由 ${alias} 执行，但该节点无响应。`,
    alias,
    remedy: canStart
      ? {
          en: 'Start the node, or choose another data node in the backup policy.',
          zh: '请启动该节点，或在策略中改选其他节点。',
        }
      : {
          en: 'Choose another data node in the backup policy, or first take the next step that the Overview shows.',
          zh: '请在策略中改选其他数据节点，或先执行“概览”页给出的下一步。',
          targets: ['page overview'],
        },
  });
}
