import 'server-only';
import { nodesIn } from '@/lib/cluster/records/layout';
import { NodeArgs } from '@/lib/cluster/records/node';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { isLaunched } from '@/lib/core/topology/roles';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { isSameNode, nodesThat, rewinds } from './affected-nodes';
import type { ConfigCheck } from './config-findings';
import { Sources } from './sources';

/** A cluster as one check of a plan sees it. */
export interface Scene extends ConfigCheck {
  plan: Plan;
  sources: Sources;
  /** The nodes that have run before, on hosts that Deck can log in to. */
  nodes: NodeArgs[];
  isDeployed: boolean;
}

/** Returns the controllers through which the next data nodes are started. They differ from the stored ones during a change. */
function controllersFor({ step }: ActionContext, plan: Plan): NodeArgs[] | undefined {
  const steps = planSteps(plan);
  const next = steps
    .slice(
      Math.max(
        0,
        steps.findIndex(({ key }) => key === step.key),
      ),
    )
    .find((each) => effectsOf(each).starts.length > 0 && each.args.controllers);
  return NodeArgs.array().safeParse(next?.args.controllers).data;
}

export async function sceneOf(ctx: ActionContext, plan: Plan): Promise<Scene> {
  const [cluster, records, row] = await Promise.all([
    resolveCluster(ctx.clusterId),
    dataRecords(ctx.clusterId),
    db().cluster.findUnique({
      where: { id: ctx.clusterId },
      select: { deployedAt: true, package: { select: { version: true } } },
    }),
  ]);
  const [first, second] = controllersFor(ctx, plan) ?? [];
  const members = cluster.installations.filter((at) => !at.watchedOnly).flatMap(nodesIn);
  const isMember = (node: NodeArgs): boolean => members.some((each) => isSameNode(each, node));
  const sources = new Sources(
    ctx,
    cluster,
    records,
    first && !second && !isMember(first) ? first : undefined,
  );
  const others = planSteps(plan)
    .flatMap((step) => nodesThat(step, 'starts'))
    .filter((node) => !isMember(node));
  // They may start in an existing container.
  sources.joining = others.filter((node) => node.project && !isLaunched(node));
  // A former controller returns with the metadata that it left.
  const former =
    first && !second && rewinds(plan) ? others.filter((node) => isSameNode(node, first)).slice(0, 1) : [];
  const commits = planSteps(plan).some((step) => effectsOf(step).commits);
  return {
    plan,
    sources,
    nodes: [...members, ...former],
    version: row?.package?.version,
    isDeployed: Boolean(row?.deployedAt),
    isSettled: !commits && !rewinds(plan),
  };
}
