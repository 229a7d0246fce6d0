import { refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { listedDataNodes } from './data-nodes';
import { onDataNodes, onStorageLeader, type Storage } from './snapshot';

/** The data nodes whose replicas Deck cannot see, by alias. */
export interface UnseenNodes {
  /** The leader lists them, but Deck does not know them. */
  unknown: string[];
  /** Deck knows them, but they are stopped or do not respond. */
  silent: string[];
}

type Nodes = Pick<Storage, 'clusterId' | 'controllers' | 'dataNodes'>;

/** Queries the leader and then every data node. Pass `storageOf(cluster)`. Throws as `onProvenLeader`. */
export async function unseenNodes(storage: Nodes): Promise<UnseenNodes> {
  const { stopped, unknown } = await onStorageLeader(storage, (session) => listedDataNodes(session, storage));
  const aliases = storage.dataNodes.map(({ alias }) => alias);
  const answers = await onDataNodes(storage, stopped, (session) => version(session));
  return { unknown, silent: aliases.filter((alias) => !answers.has(alias)) };
}

/** Returns one error for each node. They block every step that overwrites, drops or erases data. */
export function unseenNodeFindings({ unknown, silent }: UnseenNodes): Finding[] {
  return [
    ...unknown.map((alias) =>
      finding.error('DATA-NODE-UNKNOWN', {
        en: `The cluster has a data node that is not registered in Deck: ${alias}. Deck cannot see the data on that node.`,
        zh: `集群中存在 Deck 未登记的数据节点 ${alias}，Deck 无法查看该节点上的数据。`,
        alias,
        remedy: {
          en: 'Open Config → Drift, click “Check now” and adopt the node list. If the node’s host is not part of the cluster in Deck, add it on the Hosts page and choose “Scan again…” on the cluster’s Overview. If you have already removed the node, restart the controllers. Then start the operation again.',
          zh: '请打开“配置 → 配置漂移”，点击“立即比对”并采纳节点列表。若该节点所在主机在 Deck 中不属于此集群，请在“主机”页添加该主机，再在集群的概览页选择“重新扫描…”。若该节点已被移除，请重启控制节点。然后重新发起操作。',
          targets: [
            'POST /clusters/{clusterId}/config/drift/check',
            'operation rescan',
            'page drift',
            'page hosts',
          ],
        },
      }),
    ),
    ...silent.map((alias) =>
      finding.error('DATA-NODE-SILENT', {
        en: `Data node ${alias} is stopped or not responding. Deck cannot see the data on that node.`,
        zh: `数据节点 ${alias} 已停止或无响应，Deck 无法查看该节点上的数据。`,
        alias,
        remedy: {
          en: 'Start the node on the Overview tab, then try again. If its host is permanently lost, remove the node in Maintenance → Scaling first.',
          zh: '请在“概览”页启动该节点后重试。若其主机已无法恢复，请先在“运维 → 扩缩容”中移除该节点。',
          targets: ['operation start', 'page scaling'],
        },
      }),
    ),
  ];
}

/** Call just before a destructive step. Throws DATA-NODE-UNKNOWN, DATA-NODE-SILENT, and as `onProvenLeader`. */
export async function requireAllDataNodes(storage: Nodes): Promise<void> {
  const findings = unseenNodeFindings(await unseenNodes(storage));
  if (findings.length > 0) throw refusalOf(findings);
}
