import { RestoreBackupArgs } from '@/lib/cluster/backup-files/args';
import type { ClusterContext } from '@/lib/cluster/records/layout';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import type { ReturnNodeArgs } from '@/lib/cluster/rollout/node-change-args';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { allNodes } from '@/lib/cluster/rollout/steps';
import { stopAgainStages, stopStages } from '@/lib/cluster/rollout/stop-stages';
import type { Text } from '@/lib/core/text';
import { restoreBackup } from '@/lib/operations/metadata-backup/restore-backup';
import { disableUnit, enableUnit } from '@/lib/operations/services/units';
import { argsOf, isStepOf } from '@/lib/runs/find-steps';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStep, type Plannable, stageOf } from '@/lib/runs/steps';
import { moveNodeData, returnNode } from './move-node-data';
import type { StartedMove } from './revert-move';
import { type Change, keyed, living } from './steps';

/** Returns a step of another action in the same place. */
export const like = <A extends object>(
  step: PlanStep,
  action: Plannable<A>,
  title: Text,
  args: NoInfer<A>,
): PlanStep => ({
  ...step,
  ...clusterStep(action, title, args, step.timeoutMs),
  key: step.key.replace(step.action, action.name),
});

function returnStep(step: PlanStep, silent: readonly string[]): PlanStep {
  const { from, ...args } = argsOf(step, moveNodeData);
  const { hostId = '', host = '' } = step;
  const back: ReturnNodeArgs = {
    ...args,
    ...(!silent.includes(host) && { to: { ...from, hostId, address: host } }),
  };
  const title = {
    en: `Restore the directories of ${args.alias} on ${from.address}`,
    zh: `恢复 ${args.alias} 在 ${from.address} 上的目录`,
  };
  return { ...like(step, returnNode, title, back), hostId: from.hostId, host: from.address };
}

/**
 * Plans the return of moved nodes to their old hosts and directories, with the previous metadata and configuration.
 * The new hosts are not needed. Pure.
 */
export function revertMoveStages(change: Change, home: StartedMove): PlanStage[] {
  const { id, at: since, silent } = change;
  if (home.untouched) return [];
  const isThere = ({ host = '' }: PlanStep) => !silent.includes(host);
  const own = contextOf(home.cluster);
  const here = living({ cluster: home.cluster, silent });
  const nodes = allNodes(here);
  if (home.backups.length === 0) return startStages(own, nodes);
  const rest = (word: string, context: ClusterContext) =>
    [...stopStages(context), ...stopAgainStages(context)].map((each) => keyed(word, each));
  const restore = { en: 'Restore metadata and configuration', zh: '恢复元数据和配置' };
  const enable = { en: 'Re-enable services at boot', zh: '恢复系统服务的开机启动' };
  return [
    ...rest('there', living(change)),
    ...rest('here', here),
    ...stageOf(
      'switch',
      { en: 'Restore the node directories', zh: '恢复节点的目录' },
      home.carried.map((step) => returnStep(step, silent)).filter(isThere),
    ),
    ...stageOf(
      'restore',
      restore,
      home.backups
        .filter(isThere)
        .map((step) =>
          like(step, restoreBackup, restore, RestoreBackupArgs.parse({ ...step.args, stamp: id })),
        ),
    ),
    ...stageOf(
      'services',
      enable,
      home.services
        .filter(isThere)
        .filter((step) => isStepOf(step, disableUnit))
        .map((step) => like(step, enableUnit, enable, step.args)),
    ),
    ...startStages(own, nodes, since),
  ];
}
