import type { Text } from '@/lib/core/text';
import {
  changedSpec,
  changeMethod,
  leavingNodes,
  movedNodes,
  type NodeChange,
} from '@/lib/core/topology/change-nodes';
import { namesOf } from '@/lib/core/topology/nodes';
import { hasColdVolumes, needsSeparating } from '@/lib/core/topology/replicas';
import type { ClusterSpec } from '@/lib/core/topology/spec';

function stopped(): Text[] {
  return [
    {
      en: 'The whole cluster is unavailable until the data nodes are running again. Clients cannot read, write or sign in. Running jobs and stream subscriptions are interrupted.',
      zh: '在数据节点重新启动之前，整个集群不可用：客户端无法读写或登录，正在运行的作业和流订阅会中断。',
    },
    {
      en: 'At the end of this change, Deck starts every node in the cluster, including nodes that are currently stopped.',
      zh: '完成后会启动集群的所有节点，包括目前已停止的节点。',
    },
  ];
}

const coldStays: Text = {
  en: 'Chunks in cold storage are the exception: DolphinDB cannot move or copy them.',
  zh: '冷存储中的 chunk 除外：DolphinDB 无法迁移或复制它们。',
};

function left(spec: ClusterSpec, nodeChange: NodeChange): Text[] {
  const removed = leavingNodes(spec, nodeChange);
  const of = (role: string) => removed.filter((node) => node.role === role);
  const messages: Text[] = [];
  const compute = of('computenode');
  if (compute.length > 0)
    messages.push({
      en: `Queries running on ${namesOf(compute)} will be interrupted.`,
      zh: `停止 ${namesOf(compute, 'zh')} 时，其上正在执行的查询会中断。`,
    });
  if (of('datanode').length > 0)
    messages.push({
      en: 'Before Deck removes a running data node, it moves the node’s replicas to other data nodes. If a partition has too few replicas after the removal, Deck creates the missing replicas by copying an existing one.',
      zh: '移除运行中的数据节点之前，Deck 会先将其副本迁移到其他数据节点。移除后若有分区副本数不足，Deck 会复制现有副本来补齐。',
    });
  if (of('datanode').length > 0 && hasColdVolumes(spec)) messages.push(coldStays);
  if (removed.length > 0)
    messages.push({
      en: 'The binaries, logs and remaining data of removed nodes stay on their hosts. Any scheduled jobs and persisted stream tables stay there too.',
      zh: '被移除节点的程序、日志和剩余数据保留在原主机上，其定时作业和持久化流数据表（如有）也不例外。',
    });
  const controllers = of('controller');
  if (controllers.length > 0 && !nodeChange.ha)
    messages.push({
      en: `A removed controller must stay stopped. Do not start ${namesOf(controllers)} again, even though the files remain on the hosts.`,
      zh: `请勿再用主机上保留的文件启动 ${namesOf(controllers, 'zh')}。`,
    });
  const after = changedSpec(spec, nodeChange).hosts;
  const gone = spec.hosts.filter(({ address }) => !after.some((host) => host.address === address));
  if (gone.length > 0 && !nodeChange.addresses)
    messages.push({
      en: `No nodes will remain on ${gone.map(({ address }) => address).join(', ')}. A host without nodes is removed from the cluster but is still listed on the Hosts page.`,
      zh: `${gone.map(({ address }) => address).join('、')} 上已无本集群的节点，将退出集群，但仍保留在主机列表中。`,
    });
  return messages;
}

/** Assumes a gigabit link, and that every byte is read twice more for hashing. */
const COPY_MB_A_SECOND = 50;
const RESTART_MINUTES = 2;

/** Returns the estimated downtime of a full stop that copies `bytes`, and how the result is verified. */
export function downtimeConsequences(bytes: number): Text[] {
  const minutes = RESTART_MINUTES + Math.ceil(bytes / (COPY_MB_A_SECOND * 1024 ** 2) / 60);
  const rate = bytes > 0 && `${COPY_MB_A_SECOND} MB/s`;
  return [
    {
      en: `Estimated downtime: about ${minutes} minutes${rate ? `, if data is copied at ${rate}` : ''}. Nodes with a lot of data take longer to start.`,
      zh: `预计停机约 ${minutes} 分钟${rate ? `（按复制速度 ${rate} 估算）` : ''}，数据量大的节点启动更慢。`,
    },
    {
      en: 'Deck backs up the cluster’s metadata and configuration. To check that nothing is lost, Deck counts the databases, tables, rows and users before and after the change.',
      zh: '将备份元数据和配置；变更前统计数据库、表、行数和用户，变更后逐项核对。',
    },
  ];
}

/** Returns a notice that re-added data nodes reuse their old data. */
export function returnConsequences({ add }: NodeChange): Text[] {
  const data = add.filter(({ role }) => role === 'datanode');
  if (data.length === 0) return [];
  return [
    {
      en: `This change adds ${namesOf(data)} back to the cluster. Each node will reuse its old data if the data is still on its host.`,
      zh: `本次变更会将 ${namesOf(data, 'zh')} 重新加入集群。若主机上仍有旧数据，节点将沿用这些数据。`,
    },
  ];
}

/** Returns what happens to removed compute nodes on a server without `removeNode`. */
export const stillListed = (aliases: string[]): Text => ({
  en: `Until the controllers restart, the node list will still show the removed nodes (${aliases.join(', ')}) as stopped. This DolphinDB version cannot remove nodes from the list without a controller restart.`,
  zh: `控制节点重启之前，已移除的节点（${aliases.join('、')}）仍会留在节点列表中，显示为已停止。这是此版本 DolphinDB 的限制。`,
});

/** Returns a notice of the addresses that will receive the cluster account's password for the first time. */
export const passwordConsequence = ({ user, addresses }: { user: string; addresses: string[] }): Text => ({
  en: `Deck will sign in to DolphinDB at ${addresses.join(', ')} for the first time. This sends the password of the DolphinDB user ${user} to each address.`,
  zh: `Deck 将首次登录 ${addresses.join('、')} 上的 DolphinDB，登录时会将账户 ${user} 的密码发送到上述地址。`,
});

/** Returns a notice if a move ends by copying replicas to other hosts. */
export function replicaConsequences(before: ClusterSpec, after: ClusterSpec): Text[] {
  if (!needsSeparating(before, after)) return [];
  return [
    {
      en: 'Some data nodes will share a server. Once the cluster runs again, Deck copies each chunk whose replicas share a server to another one. The copies use disk space, and a chunk is read-only while it is being copied.',
      zh: '部分数据节点将位于同一台服务器。集群恢复运行后，Deck 会将副本位于同一服务器的 chunk 复制到其他服务器。新副本会占用磁盘空间，复制期间对应 chunk 不可写入。',
    },
    ...(hasColdVolumes(after) ? [coldStays] : []),
  ];
}

/** Returns the impact of a change: downtime, leftovers and manual follow-up. */
export function consequencesOf(spec: ClusterSpec, nodeChange: NodeChange): Text[] {
  const { way } = changeMethod(spec, nodeChange);
  const moved = new Set(movedNodes(spec, nodeChange).map(({ to }) => to.alias));
  const data =
    !nodeChange.addresses &&
    nodeChange.add.some(({ alias, role }) => role === 'datanode' && !moved.has(alias));
  return [
    ...(way === 'full-stop' ? stopped() : []),
    ...left(spec, nodeChange),
    ...(data
      ? [
          {
            en: 'Existing data is not moved to the new nodes automatically. To spread it across the nodes after this change, choose “Rebalance…” under Replicas on the Data tab. Until then, the new nodes receive only new data.',
            zh: '已有数据不会自动迁移，新数据会使用新节点；如需迁移已有数据，请在完成后到“数据”页的“副本”中执行“再平衡”。',
          },
        ]
      : []),
  ];
}
