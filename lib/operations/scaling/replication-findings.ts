// What a node change does to asynchronous replication between clusters. Pure.

import { replicationRole } from '@/lib/cluster/backup-files/lasting-work';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { removedNodes } from '@/lib/core/topology/change-nodes';
import type { NodeSpec, Role } from '@/lib/core/topology/spec';
import { clusterCfgOf } from '@/lib/operations/metadata-backup/items';
import type { SetupFacts } from './gather-facts';

type Node = Omit<NodeSpec, 'settings'>;

const sitesOf = (nodes: Node[], role: Role): string =>
  nodes
    .filter((node) => node.role === role)
    .map(({ host, port, alias }) => `${host}:${port}:${alias}`)
    .join('\n');

const notCarried = finding.warning('SETUP-HA-REPLICATION', {
  en: 'This cluster takes part in asynchronous replication. Its controllers store the task queue and the progress, which Deck cannot carry over to other controllers. Replication may stop, skip tasks or repeat them.',
  zh: '本集群参与异步复制。任务队列和复制进度保存在控制节点上，Deck 无法将其转移到其他控制节点，复制可能中止、跳过或重复执行任务。',
  accept: 'read',
  remedy: {
    en: 'Stop the master’s writers, and wait until the Data → Streams page shows no pending tasks. Compare the clusters afterwards. You may have to set up replication again.',
    zh: '请停止向主集群写入，等待“数据 → 流数据”页不再有未完成的任务。变更后请比对两个集群，必要时重新配置异步复制。',
    targets: ['page streams'],
  },
});

const ofMaster = (removed: Node[]): Finding[] => [
  finding.warning('SETUP-REPLICATION-SOURCE', {
    en: 'Slave clusters fetch the rows of a replication task from the address of the data node that stored them. After this change, they cannot finish the pending tasks of these nodes.',
    zh: '从集群按原数据节点的地址拉取异步复制任务的数据。变更后，以下节点上未完成的任务将无法继续复制。',
    seen: sitesOf(removed, 'datanode'),
    accept: 'read',
    remedy: {
      en: 'First stop the writers, and wait until the Data → Streams page shows no pending tasks.',
      zh: '请先停止写入，等待“数据 → 流数据”页不再有未完成的任务。',
      targets: ['page streams'],
    },
  }),
  finding.warning('SETUP-REPLICATION-MASTER', {
    en: 'A slave cluster whose clusterReplicationMasterCtl names one of these controllers will no longer find this cluster.',
    zh: '若从集群的 clusterReplicationMasterCtl 指向以下控制节点，变更后将无法连接本集群。',
    seen: sitesOf(removed, 'controller'),
    accept: 'read',
    remedy: {
      en: 'On each slave, set it to an address that this cluster’s controllers have after the change, and restart the slave’s controllers.',
      zh: '请在各从集群中将该参数改为变更后仍有效的控制节点地址，并重启其控制节点。',
    },
  }),
];

const ofSlave = (changed: Node[]): Finding =>
  finding.warning('SETUP-REPLICATION-SLAVE', {
    en: 'This cluster is a slave in asynchronous replication. New data nodes get no replication tasks, and tasks on a node that leaves or moves may fail.',
    zh: '本集群是异步复制的从集群。新增的数据节点不会分到复制任务，被移除或迁移的节点上的任务可能失败。',
    seen: sitesOf(changed, 'datanode'),
    remedy: {
      en: 'Check replication on the Data → Streams page afterwards.',
      zh: '请在完成后到“数据 → 流数据”页检查异步复制。',
      targets: ['page streams'],
    },
  });

export function replicationFindings({ cluster, nodeChange, documents }: SetupFacts): Finding[] {
  const role = replicationRole(clusterCfgOf(cluster.installations, { ha: cluster.spec.ha, documents }));
  if (!role) return [];
  if (nodeChange.ha !== undefined) return [notCarried];
  const removed = removedNodes(cluster.spec, nodeChange);
  const found = role === 'master' ? ofMaster(removed) : [ofSlave([...removed, ...nodeChange.add])];
  return found.filter(({ seen }) => seen);
}
