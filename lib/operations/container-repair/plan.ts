import type { ClusterContext } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { nodeStep } from '@/lib/cluster/rollout/steps';
import { stopAgainStages, stopStages } from '@/lib/cluster/rollout/stop-stages';
import type { Text } from '@/lib/core/text';
import type { PlanStage } from '@/lib/runs/plan';
import { MINUTE, type Plannable, stageOf } from '@/lib/runs/steps';
import { copyContainerData, mountContainerData } from './actions';
import type { RepairArgs } from './args';
import { type Occupied, repairOf } from './moves';

/** Without progress. Docker shows none while it lists or removes a container's files. */
const COPY_MS = 120 * MINUTE;

const isController = ({ role }: NodeArgs): boolean => role === 'controller';

function stageFor(
  key: string,
  action: Plannable<RepairArgs>,
  { en, zh }: Text,
  repairs: RepairArgs[],
): PlanStage[] {
  const steps = repairs.map((args) =>
    nodeStep(
      action,
      args.node,
      { en: `${en}: ${args.node.alias}`, zh: `${zh}：${args.node.alias}` },
      args,
      COPY_MS,
    ),
  );
  return stageOf(key, { en, zh }, steps);
}

/**
 * `writing` has the configure operation's stages. A setting changes only after its data is copied, and a container goes
 * only after that. The controllers stop last, because a Raft group must run to save cluster.cfg.
 */
export function repairStages(
  context: ClusterContext,
  containers: Occupied[],
  writing: PlanStage[],
): PlanStage[] {
  const repairs = containers.flatMap(repairOf);
  const ofControllers = repairs.filter(({ node }) => isController(node));
  const ofAgents = repairs.filter(({ node }) => !isController(node));
  const stopped = (ofControllers.length > 0 ? containers : repairs).flatMap(({ node, nodes }) => [
    node,
    ...nodes,
  ]);
  const others = stopped.filter((node) => !isController(node));
  const down = containers.filter(({ present }) => !present?.running).map(({ node }) => node);
  const written = (...keys: string[]): PlanStage[] => writing.filter(({ key }) => keys.includes(key));
  const starts = startStages(context, [...down.filter(isController), ...stopped]);
  const leads = ({ key }: PlanStage): boolean => key === 'controllers' || key === 'leader';
  const copy = { en: 'Copy the data to the host', zh: '将数据复制到主机' };
  const copyMetadata = { en: 'Copy the metadata to the host', zh: '将元数据复制到主机' };
  const mount = { en: 'Mount the copy and remove the old container', zh: '挂载已复制的数据并删除旧容器' };
  return [
    ...written('verify-base'),
    ...stopStages(context, others),
    ...stopAgainStages(context, others),
    ...stageFor('copy-data', copyContainerData, copy, ofAgents),
    ...written('save-group'),
    ...stopStages(context, stopped.filter(isController)),
    ...stageFor('copy-metadata', copyContainerData, copyMetadata, ofControllers),
    ...written('save-files'),
    ...stageFor('mount', mountContainerData, mount, repairs),
    ...starts.filter(leads),
    ...written('reload', 'read-back', 'record'),
    ...starts.filter((stage) => !leads(stage)),
  ];
}
