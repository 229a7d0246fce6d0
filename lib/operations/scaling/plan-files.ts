import { projectStep } from '@/lib/operations/deploy/deploy-steps';
import { directoryStages, userStages } from '@/lib/operations/deploy/options/stages';
import { deployContext, installStages } from '@/lib/operations/deploy/plan';
import { backupDirectoryStages } from '@/lib/operations/shared/backup-directories';
import type { PlanStage } from '@/lib/runs/plan';
import { stageOf } from '@/lib/runs/steps';
import { needsService } from './containers';
import { unseenStages } from './presence';
import { type Change, copyFilesSteps, isNew, keyed, livingAfter, newFilesStep } from './steps';

export const staying = (change: Change) =>
  livingAfter(change).installations.filter((at) => !isNew(change, at));

/** Binaries and files of new installations. */
function packageStages(change: Change): PlanStage[] {
  const { after, package: pkg, licence, nodeChange } = change;
  const installations = after.installations.filter((at) => isNew(change, at));
  if (installations.length === 0 || !pkg || !licence) return [];
  // A rehearsal has left files there. They get their final content once everything is stopped.
  const known = nodeChange.ha && { documents: [] };
  return installStages(
    { cluster: after, hosts: after.hosts, package: pkg, licence, ...known },
    installations,
  );
}

/** The package, then what the arriving nodes need beyond it; both before anything stops. */
export const programStages = (change: Change): PlanStage[] => [
  ...directoryStages(change.provided ?? []).map((each) => keyed('provide', each)),
  ...packageStages(change),
  ...userStages(change.prepared ?? []),
  ...backupDirectoryStages(change.backupDirs),
  ...stageOf(
    'custom-files',
    { en: 'Copy plugins, modules and scripts', zh: '复制插件、模块和脚本' },
    copyFilesSteps(change),
    1,
  ),
  ...unseenStages(change.silent),
];

/** Adds services for new controllers and agents to existing Compose projects. */
export function projectStages(change: Change): PlanStage[] {
  const { cluster, after, package: pkg, licence } = change;
  if (!pkg || !licence) return [];
  const input = { cluster: after, hosts: after.hosts, package: pkg, licence };
  const context = deployContext(input, after.installations);
  const steps = staying(change).filter((at) => needsService(cluster, at));
  return stageOf(
    'projects',
    { en: 'Add Docker Compose services for the new nodes', zh: '为新节点添加 Docker Compose 服务' },
    steps.flatMap((at) => projectStep(context, at)),
  );
}

/** Writes the files of new controllers and agents in existing installations. They may replace those of a removed node, which then cannot start. */
export function filesStages(change: Change): PlanStage[] {
  const title = { en: 'Write the config files of the new nodes', zh: '写入新节点的配置文件' };
  return [
    ...stageOf(
      'new-files',
      title,
      staying(change).flatMap((at) => newFilesStep(change, at)),
    ),
    ...projectStages(change),
  ];
}
