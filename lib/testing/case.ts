import type { ClusterContext } from '@/lib/cluster/records/layout';
import { contextOf, type ResolvedCluster, resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { tokensOf } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import type { DeployInput } from '@/lib/operations/deploy/deploy-input';
import { deploy } from '@/lib/operations/deploy/operation';
import {
  begin,
  type Case,
  decide,
  examineWhole,
  type Operation,
  requireConsent,
  reviewOf,
  startExamined,
} from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import type { Actor } from '@/lib/platform/audit/write';
import { steadyNow } from '@/lib/platform/db/steady-clock';
import type { Plan } from '@/lib/runs/plan';
import { soundState } from '@/lib/state/layout';

interface Known {
  cluster: Parameters<typeof resolveLayout>[0];
  hosts: ResolvedCluster['hosts'];
}

/** Returns the context shared by a cluster's steps. */
export const clusterContext = ({ cluster, hosts }: Known): ClusterContext =>
  contextOf(resolveLayout(cluster, hosts));

/** Returns the case for a cluster that is not in any database. */
export const caseOf = <I extends object, F>(
  { cluster, hosts }: Known,
  input: I,
  facts: F,
): Case<I & { clusterId: string }, F> => ({
  id: 'case',
  at: steadyNow().toISOString(),
  cluster: resolveLayout(cluster, hosts),
  state: soundState(cluster.spec),
  input: { clusterId: cluster.id, ...input },
  facts,
});

const unseen = { leader: null, controllersUp: [], online: [] };

/** Plans the start of a whole cluster. */
export const planStart = (known: Known): Plan => decide(operate('start'), caseOf(known, {}, unseen)).plan;

/** Plans the stop of a whole cluster. */
export const planStop = (known: Known): Plan => decide(operate('stop'), caseOf(known, {}, unseen)).plan;

/** Plans the whole deployment of a cluster. */
export const planDeploy = (input: DeployInput): Plan =>
  decide(deploy, caseOf(input, { until: 'start' as const }, { ...input, findings: [] })).plan;

/**
 * Starts an operation with every confirmation given. Returns the run's id. It asks the hosts once, where a user's
 * review and start ask twice.
 */
export async function beginAccepting<I extends { clusterId: string }, F, S>(
  operation: Operation<I, F, S>,
  input: I,
  actor: Actor,
): Promise<string> {
  const examined = await examineWhole(operation, input);
  const { findings, word } = reviewOf(operation, examined);
  const consent = { accepted: tokensOf(findings), word };
  // A refusal must come from the real start.
  if (findings.some(forbids)) return begin(operation, input, consent, actor);
  await requireConsent(operation, examined, consent, actor);
  return startExamined(operation, examined, actor);
}

/** Reviews a resume, and resumes the run with every confirmation given. Returns the run's id. */
export async function resumeAccepting(runId: string, actor: Actor): Promise<string> {
  // It loads every operation, which the unit tests of one plan do not need.
  const { examineIntent } = await import('@/lib/change-control/intent');
  const subject = await examineIntent({ kind: 'resume', input: { runId } }, actor);
  const { findings, word } = subject.review;
  await subject.requireConsent({ accepted: tokensOf(findings), word }, actor);
  return subject.start(actor, {}, async () => undefined);
}
