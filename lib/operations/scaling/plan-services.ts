// The systemd services of a node change.
import type { NodeArgs } from '@/lib/cluster/records/node';
import { userOf } from '@/lib/operations/deploy/options/stages';
import { newServiceStages } from '@/lib/operations/services/operation';
import { serviceNodes } from '@/lib/operations/services/services';
import type { PlanStage } from '@/lib/runs/plan';
import { type Change, keyed } from './steps';

const arrivingUser = ({ prepared, fresh }: Change, { alias, hostId }: NodeArgs): string | undefined => {
  const host = prepared?.find((each) => each.hostId === hostId);
  return host?.on.services && fresh.has(alias) ? userOf(host) : undefined;
};

/** Returns the arriving nodes that get a unit. One that replaces a node of its installation inherits that node's. */
export function gettingUnits(change: Change): string[] {
  const before = serviceNodes(change.cluster);
  const inherits = ({ hostId, dir, role }: NodeArgs): boolean =>
    before.some((node) => node.hostId === hostId && node.dir === dir && node.role === role);
  return serviceNodes(change.after).flatMap((node) =>
    arrivingUser(change, node) && !inherits(node) ? node.alias : [],
  );
}

/** Lets systemd watch the arriving nodes from their first start. While the change can be reverted, no boot starts them. */
export function earlyServiceStages(change: Change): PlanStage[] {
  const aliases = gettingUnits(change);
  const user = (node: NodeArgs) => (aliases.includes(node.alias) ? arrivingUser(change, node) : undefined);
  return newServiceStages(change.after, user, () => true).map((each) => keyed('early', each));
}

/** Enables the services of the arriving nodes, and updates those that the change has outdated. */
export function finalServiceStages(change: Change): PlanStage[] {
  const outdated = ({ alias }: NodeArgs) => change.outdatedServices?.find((each) => each.alias === alias);
  const stages = newServiceStages(
    change.after,
    (node) => arrivingUser(change, node) ?? outdated(node)?.owner,
    (node) => (outdated(node)?.file ?? 'enabled') !== 'enabled',
  );
  return stages.map((each) => ({
    ...each,
    title: { en: 'Update and enable the services', zh: '更新并启用系统服务' },
  }));
}
