import type { Finding } from '@/lib/core/findings/finding';
import type { PlanSummary } from '@/lib/runs/outline-view';
import type { FoundCluster } from './clusters';
import { takeOverRuns } from './plan';
import { serverPaths } from './view';

/** Returns the summary of a take-over, which has no plan until the cluster is stored. */
export function takeOverSummary(cluster: FoundCluster, findings: Finding[]): PlanSummary {
  const { back } = takeOverRuns.outcome;
  if (findings.some(({ rule }) => rule === 'TAKE-REMADE'))
    return {
      changes: {
        en: 'Deck first prepares the new containers while the cluster keeps running. It then stops the cluster to copy the cluster’s files.',
        zh: 'Deck 先准备新容器，此时集群照常运行；随后停止集群并复制其文件。',
      },
      impact: 'outage',
      interrupts: {
        en: 'All clients, until the new containers run.',
        zh: '所有客户端，直到新容器开始运行。',
      },
      back: {
        en: 'The old containers stay. Follow “Revert to the old containers” in the manual.',
        zh: '旧容器仍会保留，可按手册中接管一章的步骤手动切回。',
      },
    };
  const own = serverPaths(cluster).paths?.own;
  return {
    changes: {
      en: `Deck only writes a small file, .deck.json, to ${own ?? 'the installation directory on each host'}. The file marks the directory as managed by Deck.`,
      zh: `Deck 仅在${own ? ` ${own} ` : '各主机的安装目录'}中写入 .deck.json 文件，标记该目录由 Deck 管理。`,
    },
    impact: 'none',
    interrupts: { en: 'Nobody. Taking it over does not restart anything.', zh: '无。接管不会重启任何节点。' },
    back,
  };
}
