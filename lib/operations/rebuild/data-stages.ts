import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { NodeArgs } from '@/lib/cluster/records/node';
import type { DataDirectory } from '@/lib/cluster/records/node-data';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { nodeStep } from '@/lib/cluster/rollout/steps';
import type { Text } from '@/lib/core/text';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { replicasStage } from '@/lib/operations/scaling/place-replicas';
import type { PlanStage } from '@/lib/runs/plan';
import { MINUTE, stage, stageOf } from '@/lib/runs/steps';
import { asideOf, type Fate, leftoverIn } from './fates';
import { unlistLostReplicas, verifyRefilled } from './lost-replicas';
import { isVital } from './remains';
import { resetNode } from './reset-node';

const named = ({ parameter, path, only }: DataDirectory) => ({ parameter, path, ...(only && { only }) });

const isStore = ({ parameter }: DataDirectory): boolean => ['volumes', 'chunkMetaDir'].includes(parameter);

/** Returns the stage that lets nodes start without what they lost. `id` names the folders of the old files. */
export function emptyStages(id: string, fates: Fate[]): PlanStage[] {
  const steps = fates.map((fate) => {
    const { alias, directories, filled } = fate.node;
    const node = NodeArgs.parse(fate.node);
    const aside = asideOf(fate);
    const isGone = (dir: DataDirectory): boolean =>
      isVital(dir) && !filled.some(({ parameter, path }) => parameter === dir.parameter && path === dir.path);
    const args = {
      node,
      id,
      without: [...directories, ...aside].map(named),
      gone: directories.filter(isGone).map(named),
      // A volume without chunks may still hold metadata.
      aside: [...aside, ...(fate.starts === 'empty' ? directories.filter(isStore) : [])].flatMap(leftoverIn),
    };
    const title = { en: `Prepare the data directories of ${alias}`, zh: `准备 ${alias} 的数据目录` };
    return nodeStep(resetNode, node, title, args, 5 * MINUTE);
  });
  return stageOf('reset', { en: 'Prepare the data directories', zh: '准备数据目录' }, steps);
}

/** Returns the stages that give these running data nodes their replicas again. Copying needs all data nodes. */
export function refillStages(cluster: ResolvedCluster, aliases: string[], copies = true): PlanStage[] {
  const nodes = dataHoldersOf(cluster).filter(
    ({ alias, role }) => role === 'datanode' && aliases.includes(alias),
  );
  if (nodes.length === 0) return [];
  const forEach = (action: typeof verifyRefilled, title: Text): PlanStage => {
    const steps = nodes.map((node) =>
      nodeStep(action, node, title, { ...storageOf(cluster), node }, 240 * MINUTE),
    );
    return stage(action.name, title, steps, 1);
  };
  const unlist = forEach(unlistLostReplicas, { en: 'Find the lost replicas', zh: '查找丢失的副本' });
  if (!copies) return [unlist];
  const copy = replicasStage(cluster);
  return [
    unlist,
    { ...copy, steps: copy.steps.map((step) => ({ ...step, args: { ...step.args, prefer: aliases } })) },
    forEach(verifyRefilled, { en: 'Check the replicas', zh: '核对副本' }),
  ];
}
