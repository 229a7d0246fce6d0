import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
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
