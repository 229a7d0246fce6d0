import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import type { Text } from '@/lib/core/text';
import type { PlanStep } from '@/lib/runs/plan';

/** The steps of a started node move that are needed to revert it. */
export interface StartedMove {
  /** The cluster before the move, which is also what Deck has stored. */
  cluster: ResolvedCluster;
  /** Only hosts were prepared, so the cluster is unaffected. */
  untouched?: boolean;
  carried: PlanStep[];
  /** Empty if the change had not reached the Raft group yet. */
  backups: PlanStep[];
  /** Services that no longer start at boot. */
  services: PlanStep[];
  /** Controllers have been started at their new locations. */
  started: boolean;
}

/** Returns the warning about data that a revert loses. */
export function revertMoveFindings({ started }: StartedMove): Finding[] {
  if (!started) return [];
  return [
    finding.error('SETUP-MOVE-STARTED', {
      en: 'The nodes have already been started on their new hosts. If you revert the move, you lose everything written since the nodes started there',
      zh: '节点已在新主机上启动过。若撤回迁移，节点在新主机上启动以来写入的所有数据都将丢失',
      accept: 'read',
      remedy: {
        en: 'If all hosts are healthy, resume the interrupted move instead of reverting it. When it has finished, you can move the nodes back to their old hosts.',
        zh: '若所有主机均正常，请继续执行中断的迁移，不要撤回。迁移完成后，可再将节点迁回原主机。',
      },
    }),
  ];
}

/** Describes the effects of reverting a node move. */
export const homeConsequence: Text = {
  en: 'Reverting the move returns all nodes to their original hosts and directories, and restores their previous metadata and configuration. You can revert even if the new hosts are down.',
  zh: '撤回迁移后，所有节点将回到原主机和原目录，元数据和配置也恢复到变更之前。即使新主机已宕机，也可以撤回。',
};

/** Describes the effects of reverting a change that had only prepared hosts. */
export const untouchedConsequence: Text = {
  en: 'The interrupted run only prepared hosts and did not change any nodes, so the cluster keeps running unchanged. The DolphinDB binaries that the run installed stay on those hosts for your next attempt.',
  zh: '中断的任务只做了主机准备，未改动任何节点，集群仍照常运行。已安装的 DolphinDB 程序会留在这些主机上，供下次变更使用。',
};
