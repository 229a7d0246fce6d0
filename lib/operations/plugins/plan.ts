import type { ClusterContext } from '@/lib/cluster/records/layout';
import { installedAt } from '@/lib/cluster/records/node';
import type { Text } from '@/lib/core/text';
import type { PluginFile } from '@/lib/inventory/plugins/schemas';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { MINUTE, type Plannable, stageOf, stepOn } from '@/lib/runs/steps';
import { placePluginFiles, restorePluginFiles, stagePluginFiles } from './actions';
import type { FilesArgs, UploadToInstall } from './args';

/** A target in one installation. */
export interface Placement {
  hostId: string;
  dir: string;
  target: UploadToInstall;
}

export function targetOf(file: PluginFile, path: string): UploadToInstall {
  const {
    id: fileId,
    kind,
    name,
    fileName,
    sha256,
    sizeBytes,
    root = '',
    unpackedBytes: bytes = sizeBytes,
  } = file;
  return {
    path,
    kind,
    name,
    fileId,
    fileName,
    bytes,
    ...(kind === 'plugin' && { zip: { sha256, sizeBytes, root } }),
  };
}

type Planned = [context: ClusterContext, changeId: string, placements: Placement[]];

function stepsFor(
  action: Plannable<FilesArgs>,
  { en, zh }: Text,
  ...[context, changeId, placements]: Planned
): PlanStep[] {
  const distinct = [
    ...new Map(placements.map((each) => [`${each.hostId} ${each.target.path}`, each])).values(),
  ];
  return context.installations.flatMap((at) => {
    const targets = distinct
      .filter(({ hostId, dir }) => hostId === at.hostId && dir === at.dir)
      .map(({ target }) => target);
    const args = { ...context.owner, ...installedAt(at), changeId, targets };
    const title = { en: `${en} on ${at.address}`, zh: `在 ${at.address} 上${zh}` };
    return targets.length > 0 ? [stepOn(at, action, title, args, 30 * MINUTE)] : [];
  });
}

export function sendStages(...planned: Planned): PlanStage[] {
  const title = {
    en: 'Stage the uploaded files and save the previous ones',
    zh: '暂存上传的文件并保留原有文件',
  };
  return stageOf('stage-plugin-files', title, stepsFor(stagePluginFiles, title, ...planned));
}

/** One installation at a time, because hosts may share a directory. */
export function placeStages(...planned: Planned): PlanStage[] {
  const title = { en: 'Install the uploaded files', zh: '安装上传的文件' };
  return stageOf('place-plugin-files', title, stepsFor(placePluginFiles, title, ...planned), 1);
}

export function restoreStages(...planned: Planned): PlanStage[] {
  const title = { en: 'Restore the previous files', zh: '恢复原有文件' };
  return stageOf('restore-plugin-files', title, stepsFor(restorePluginFiles, title, ...planned), 1);
}
