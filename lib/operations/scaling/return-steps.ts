// The steps that take back a change of addresses, derived from its plan. Pure.
import { takeBackupType } from '@/lib/cluster/backup-files/args';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { RecallFilesArgs } from '@/lib/cluster/rollout/node-change-args';
import { oppositeSites } from '@/lib/core/topology/change-sites';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planHosts, planSteps } from '@/lib/runs/plan-schema';
import { like } from './plan-revert-move';
import { leaveStep, restoreSteps } from './plan-sites';
import { recordSetup } from './record-setup';
import { recallFiles, replaceFiles } from './replace-files';
import { changedCluster } from './target-cluster';

/** Returns the cluster without the hosts that a plan leaves out. */
export const withinPlan = (cluster: ResolvedCluster, plan: Plan): ResolvedCluster => ({
  ...cluster,
  installations: cluster.installations.filter(({ hostId }) => planHosts(plan).includes(hostId)),
});

/** Each list has steps that can run side by side, once all nodes have stopped. */
export function returnSteps(
  plan: Plan,
  cluster: ResolvedCluster,
): Record<'files' | 'stopped' | 'metadata' | 'record', PlanStep[]> {
  const [record] = stepsOf(plan, recordSetup);
  // untested guard: Every change in place has this step.
  if (!record) throw new Error('the plan records no change');
  const { wish, replaced = [], undoes: _, ...args } = record.args;
  const opposite = oppositeSites(wish, replaced);
  const former = contextOf(withinPlan(changedCluster(cluster, opposite, cluster.hosts), plan));
  const recall = (step: PlanStep, files: { name: string }[]): PlanStep => {
    const title = { en: `Restore the config files on ${step.host}`, zh: `恢复 ${step.host} 上的配置文件` };
    const names = files.map(({ name }) => name);
    return like(step, recallFiles, title, RecallFilesArgs.parse({ ...step.args, names }));
  };
  const backups = planSteps(plan).filter(({ action }) => action === takeBackupType.name);
  const title = { en: 'Save the old addresses in Deck', zh: '在 Deck 中记录原地址' };
  return {
    files: stepsOf(plan, replaceFiles).map((step) => recall(step, step.args.files)),
    stopped: former.installations.map(leaveStep),
    metadata: restoreSteps(backups),
    record: [like(record, recordSetup, title, { ...args, wish: opposite, replaced: wish.add })],
  };
}
