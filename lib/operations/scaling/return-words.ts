// What a run says when the Raft group did not form at its new addresses. Pure.
import { AppError } from '@/lib/core/errors/errors';
import { joinTexts, type Text } from '@/lib/core/text';
import { namesOf } from '@/lib/core/topology/nodes';
import type { SitesReturn } from './return-record';

type Named = { alias: string }[];

/** What Deck found after its return. */
export interface Returned {
  lost: string[];
  running: Named;
  /** They ran before the change on a host that has lost its address. */
  stranded: Named;
  /** They ran before the change, and Deck could not start them. */
  failed: Named;
}

const NOT_FORMED: Text = {
  en: 'The controllers did not form a Raft group at the new addresses.',
  zh: '控制节点未能以新地址组成 Raft 组。',
};

const seenOf = ({ cause }: SitesReturn): string =>
  [`${cause.code}: ${cause.text.en}`, cause.seen?.slice(-1200)].filter(Boolean).join('\n');

const naming = (nodes: Named, en: string, zh: string): Text[] =>
  nodes.length > 0 ? [{ en: `${en}: ${namesOf(nodes)}.`, zh: `${zh}：${namesOf(nodes, 'zh')}。` }] : [];

function restoredParts({ keepsMetadata }: SitesReturn): Text {
  return keepsMetadata
    ? {
        en: 'Deck restored the config files. It kept the controllers’ present metadata, because a data node has run since the backup.',
        zh: 'Deck 已恢复配置文件。由于备份之后有数据节点运行过，控制节点的元数据保持现状。',
      }
    : {
        en: 'Deck restored the config files and the controllers’ metadata.',
        zh: 'Deck 已恢复配置文件和控制节点的元数据。',
      };
}

export function returned(state: SitesReturn, { lost, running, stranded, failed }: Returned): AppError {
  const account = [
    restoredParts(state),
    ...(running.length > 0 ? [] : [{ en: 'No node runs.', zh: '当前没有节点在运行。' }]),
    ...naming(running, 'These nodes run again', '以下节点已重新运行'),
    ...naming(
      stranded,
      'These stay stopped, because their address is gone',
      '以下节点的地址已不存在，保持停止',
    ),
    ...naming(failed, 'Deck could not start these again', 'Deck 未能重新启动以下节点'),
  ];
  return new AppError('SETUP-SITES-RETURNED', {
    ...account.reduce(joinTexts, NOT_FORMED),
    seen: seenOf(state),
    remedy: {
      en: `If the output shows a fault of a host or the network, fix it and repeat the change. Otherwise add ${lost.join(', ')} again as a second address, start the cluster and repeat the change: Deck then saves the new addresses through the leader. If you cannot, send this run’s log to DolphinDB’s support.`,
      zh: `若输出显示主机或网络有故障，请排除后重新执行变更。否则请将 ${lost.join('、')} 作为第二个地址配置回原主机，启动集群后重新执行变更，Deck 会通过 leader 保存新地址。若无法做到，请将本任务的日志发给 DolphinDB 技术支持。`,
      targets: ['operation setup addresses'],
    },
  });
}

/** `obstacle` is what has kept Deck from finishing. */
export function stillReturning(state: SitesReturn, obstacle?: AppError): AppError {
  const half: Text = {
    en: 'Deck has not finished going back to the old ones.',
    zh: 'Deck 尚未完全恢复到原地址。',
  };
  return new AppError('SETUP-SITES-RETURNING', {
    ...[half, ...(obstacle ? [obstacle.text] : [])].reduce(joinTexts, NOT_FORMED),
    seen: obstacle?.detail.seen ?? seenOf(state),
    remedy: {
      en: 'Make sure that Deck can work on every host, then resume the run. Deck finishes going back, and starts the nodes that ran before.',
      zh: '请确认 Deck 可以正常操作每台主机，然后继续执行该任务。Deck 会完成恢复，并启动此前运行的节点。',
    },
  });
}
