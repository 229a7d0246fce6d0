import { controllersOf } from '@/lib/cluster/records/layout';
import { operateFacts } from '@/lib/cluster/rollout/gather-facts';
import type { OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { forbids } from '@/lib/core/findings/finding';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { decide } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import type { Plan } from '@/lib/runs/plan';
import { caseOf } from './case';
import { withControllers } from './operations/host-faults';
import { consoleAccount, deployInput } from './sandbox';

export interface OperateRequest {
  /** The deployed cluster. The default is the tutorial's. */
  spec?: ClusterSpec;
  operation: OperateVerb;
  aliases?: string[];
  startAgents?: boolean;
}

/** Validates and plans an operation on the sandbox's cluster, based on its nodes' current state. */
export async function decided({ spec, operation, ...input }: OperateRequest) {
  const it = caseOf(deployInput(spec && { spec }), input, undefined);
  const known = { clusterId: it.cluster.id, controllers: controllersOf(it.cluster), account: consoleAccount };
  const facts = await operateFacts({ ...known, ...input, operation, spec: it.cluster.spec });
  return decide(operate(operation), { ...it, facts, state: withControllers(it.state, facts.controllersUp) });
}

/** Returns an operation's plan, or throws with the rules that block it. */
export async function allowedOperation(request: OperateRequest): Promise<Plan> {
  const { findings, plan } = await decided(request);
  const against = findings.filter(forbids);
  if (against.length > 0) throw new Error(against.map(({ rule }) => rule).join());
  return plan;
}
