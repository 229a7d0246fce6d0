import type { PackageArgs } from '@/lib/cluster/installations/args';
import { type ClusterContext, nodesIn } from '@/lib/cluster/records/layout';
import { installedAt } from '@/lib/cluster/records/node';
import { recordLaunchSteps } from '@/lib/cluster/rollout/record-launch';
import { discoverBackups } from '@/lib/operations/metadata-backup/discover-backups';
import type { RunDeclaration } from '@/lib/runs/declaration';
import type { Plan, PlanStage } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import { clusterStep, MINUTE, stage, stageOf, stepOn } from '@/lib/runs/steps';
import { type MarkArgs, markInstallation } from './mark-installation';
import { checkContainers, copyContainers, endContainers, lendAddresses } from './old-containers';
import { recreateStages } from './recreate-containers';
import type { Remake } from './recreation-spec';
import { keepSettings } from './settings/keep-settings';

/** A take-over has no stored cluster yet, so it is not an `Operation`. */
export const takeOverRuns: RunDeclaration = {
  kind: 'take-over',
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop'] },
  outcome: {
    changes: { en: 'Deck starts to manage the cluster.', zh: '集群改由 Deck 管理。' },
    back: {
      en: '“Remove from Deck…” ends Deck’s management and leaves the nodes running.',
      zh: '“从 Deck 移除…”可结束管理，节点照常运行。',
      targets: ['POST /clusters/{clusterId}/delete'],
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'Deck now manages this installation.', zh: 'Deck 已接管此部署。' },
    links: [to.overview, to.health],
  },
  family: 'none',
  actions: [markInstallation, checkContainers, endContainers, keepSettings, copyContainers, lendAddresses],
};

const mark = { en: 'Record ownership of the installations', zh: '记录安装目录的归属' };
const launch = { en: 'Record how the nodes run', zh: '记录节点的运行环境' };
const recall = { en: 'Find backups on the hosts', zh: '查找主机上的备份' };

/** Returns the stages that mark these installations and record how all nodes run. Pure. */
export function ownershipStages(
  context: ClusterContext,
  pkg: PackageArgs,
  installations: ClusterContext['installations'],
): PlanStage[] {
  const { owner } = context;
  const steps = installations.flatMap((at) => {
    const [node] = nodesIn(at);
    if (!node) return [];
    const title = { en: `Record ${at.dir}`, zh: `记录 ${at.dir}` };
    const args: MarkArgs = { ...owner, ...installedAt(at), node, package: pkg };
    return [stepOn(at, markInstallation, title, args, 2 * MINUTE)];
  });
  return [...stageOf('mark', mark, steps), ...stageOf('launch', launch, recordLaunchSteps(context))];
}

/** Plans a take-over. It only writes Deck's record, unless containers must be recreated first. Pure. */
export function takeOverPlan(context: ClusterContext, pkg: PackageArgs, remake?: Remake): Plan {
  const { owner, ...cluster } = context;
  const { clusterId, clusterName } = owner;
  const installations = cluster.installations.filter((at) => !at.watchedOnly);
  const locations = installations.map(({ hostId, address, dir }) => ({ hostId, address, dir }));
  const backups = clusterStep(discoverBackups, recall, { clusterId, installations: locations }, 10 * MINUTE);
  return {
    version: 1,
    kind: 'take-over',
    title: { en: `Take over ${clusterName}`, zh: `接管 ${clusterName}` },
    stages: [
      ...(remake ? recreateStages(context, remake) : []),
      ...ownershipStages(context, pkg, installations),
      stage('backups', recall, [backups]),
    ],
  };
}
