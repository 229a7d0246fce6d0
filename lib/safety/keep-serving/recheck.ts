// A run that keeps the cluster serving stops no node while the cluster is worse than its review said.
import 'server-only';
import { poll } from '@/lib/cluster/installations/wait';
import { freshState } from '@/lib/cluster/observe/fresh';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { checkOperation } from '@/lib/cluster/rollout/check-operation';
import { stoppedBy } from '@/lib/cluster/rollout/plan-position';
import { type Downtime, downtimesOf } from '@/lib/cluster/workloads/downtimes';
import { refusalOf } from '@/lib/core/errors/errors';
import { type Finding, isQuestion } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Tx } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { checkBeforeStop, effectsOf } from '@/lib/runs/registry';
import { openFindings } from '@/lib/runs/rules';
import type { ClusterState } from '@/lib/state/types';
import { missingForStop } from '@/lib/state/worse-case';
import { agentFindings } from './agents';

const REVIEWED = 'serving-at-review';
/** Longer than an election, after which the new leader lists every node as offline until its next heartbeat. */
const RETURN_MS = 45_000;
const ASK_EVERY_MS = 1000;

/** Returns the downtimes during which the other nodes are meant to keep serving. */
export function servedDowntimes(plan: Plan): Downtime[] {
  const isPartial = planSteps(plan).some(({ action }) => action === checkOperation.name);
  return downtimesOf(plan).filter(
    ({ gate, nodes }, at) => gate || (isPartial && at === 0 && nodes.length > 0),
  );
}

const servingIn = ({ nodes }: ClusterState): string[] =>
  nodes.flatMap(({ alias, inContact }) => (inContact === 'yes' ? alias : []));

/** Stores which nodes served when a new run was confirmed. */
export async function recordServingNodes(
  tx: Tx,
  runId: string,
  plan: Plan,
  state: ClusterState,
): Promise<void> {
  if (servedDowntimes(plan).length === 0) return;
  await tx.runObservation.create({ data: { runId, name: REVIEWED, value: servingIn(state) } });
}

function degradedClusterFinding(covers: string[]): Finding {
  return finding.warning('OPERATE-OUTAGE', {
    en: `The cluster is in a worse state than at the review, because Deck does not see ${covers.join(', ')} in service. Reads or writes can fail if this run stops more nodes.`,
    zh: `集群状态比确认操作时更差：Deck 无法确认 ${covers.join('、')} 仍在提供服务。若此任务继续停止节点，读写可能失败。`,
    accept: 'read',
    covers,
    remedy: {
      en: 'Bring the missing nodes back, then resume the run. Or pause your clients, and accept the outage when you resume.',
      zh: '请先恢复缺少的节点，再继续执行任务；也可以暂停客户端，并在继续执行时接受此次中断。',
    },
  });
}

/** Returns the hazard of these downtimes in the present state, unless the user has accepted it. */
export async function degradedClusterFindings(
  runId: string,
  state: ClusterState,
  downtimes: Downtime[],
  done: PlanStep[],
): Promise<Finding[]> {
  const reviewed = await observation<string[]>(runId, REVIEWED);
  if (!reviewed) return [];
  const stopped = stoppedBy(done);
  let expected = [...reviewed, ...done.flatMap((step) => effectsOf(step).starts)].filter(
    (alias) => !stopped.includes(alias),
  );
  const missing = new Set<string>();
  for (const { steps } of downtimes) {
    const leaving = steps.flatMap((step) => effectsOf(step).stops);
    for (const { alias } of missingForStop(state, expected, leaving)) missing.add(alias);
    // This round restarts these nodes, so later rounds do not count them as missing.
    expected = expected.filter((alias) => !leaving.includes(alias));
  }
  return openFindings(runId, missing.size > 0 ? [degradedClusterFinding([...missing])] : []);
}

/**
 * Checks the cluster again. Throws OPERATE-OUTAGE or OPERATE-AGENT-DOWN if the stop relies on nodes that no longer
 * serve.
 */
export async function recheckBeforeStop(
  ctx: ActionContext,
  plan: Plan,
  downtime: Downtime,
  done: PlanStep[],
): Promise<void> {
  const cluster = await resolveCluster(ctx.clusterId);
  const pending = planSteps(plan).filter((step) => !done.includes(step));
  let open: Finding[] = [];
  const isDecided = async (): Promise<true | undefined> => {
    const isFirst = open.length === 0;
    const state = await freshState(cluster);
    // A run that an older Deck stored has no such list, so this first check takes the review's place.
    if (!(await observation(ctx.runId, REVIEWED)))
      await saveObservation(ctx.runId, REVIEWED, servingIn(state));
    open = [
      ...(await degradedClusterFindings(ctx.runId, state, [downtime], done)),
      ...agentFindings(cluster, state, [downtime], pending),
    ];
    const missing = open.filter(isQuestion).flatMap(({ covers = [] }) => covers);
    const hasExited = state.nodes.some(
      ({ alias, condition }) => condition === 'down' && missing.includes(alias),
    );
    if (missing.length === 0 || hasExited) return true;
    if (isFirst)
      ctx.log({
        en: `waiting for ${missing.join(', ')} to be in service before the stop`,
        zh: `停止节点前，等待 ${missing.join('、')} 恢复服务`,
      });
  };
  const until = performance.now() + RETURN_MS;
  while (!(await isDecided())) {
    await poll(ctx, until, isDecided, ASK_EVERY_MS);
    if (open.length > 0) break;
    // A node that has returned may have missed writes.
    await checkBeforeStop(ctx, done);
  }
  if (open.length > 0) throw refusalOf(open);
}
