// Enforces the operation table in reviews, and again whenever a run is queued.
import 'server-only';
import { activeRunOf } from '@/lib/cluster/observe/active-run';
import { freshState } from '@/lib/cluster/observe/fresh';
import { requestOf } from '@/lib/cluster/observe/planned';
import { recordedLayout, recordedState } from '@/lib/cluster/observe/recorded';
import { describeRun } from '@/lib/cluster/observe/stopped-runs';
import { refreshUnfinished } from '@/lib/cluster/observe/unfinished';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { overStates } from '@/lib/platform/db/upgrade-states';
import type { RunGuard } from '@/lib/runs/guards';
import type { Plan } from '@/lib/runs/plan';
import { besideRefusals, holdRefusals, resumeRefusals } from '@/lib/state/allowed';
import { rowOf } from '@/lib/state/operation-table';
import { quorumOf } from '@/lib/state/quorum';
import { faultRefusals } from '@/lib/state/refusals/faults';
import { leaderRemedy } from '@/lib/state/refusals/messages';
import type { ClusterState, OperationRequest } from '@/lib/state/types';

/** The codes with which operations report a missing leader themselves. */
const UNLED = ['OPERATE-NO-LEADER', 'SETUP-NO-LEADER', 'CONTAINER-REPAIR-LEADER'];

function refuse(refusals: Finding[]): void {
  if (refusals.length > 0) throw refusalOf(refusals);
}

/** Throws CLUSTER-DESTROYED. Such a cluster has no facts to gather. */
export async function requireNotDestroyed(clusterId: string, operation: string): Promise<void> {
  const planned = { hosts: [], starts: [], backsUp: false };
  refuse(holdRefusals(await recordedLayout(clusterId), { operation, input: {}, planned }));
}

/**
 * Returns a review's findings with the table's refusals. An unfinished operation comes first, because it would also
 * refuse the remedies of the other blockers. An active run refuses nothing here: the request may be for later.
 */
export function withRefusals(
  state: ClusterState,
  asked: OperationRequest,
  { plan, findings }: { plan: Plan; findings: Finding[] },
): Finding[] {
  const { input, planned } = requestOf(state.hosts, plan);
  const request = { operation: asked.operation, input: { ...input, ...asked.input }, planned };
  const holds = holdRefusals(state, request);
  // An operation's own blockers are more exact than the table's.
  const faults = holds.length > 0 || findings.some(forbids) ? [] : faultRefusals(state, request);
  const isUnled = (each: Finding): boolean => UNLED.includes(each.rule) && quorumOf(state).majority === 'no';
  const own = findings.map((each) => (isUnled(each) ? { ...each, remedy: leaderRemedy(state) } : each));
  return [...holds, ...faults, ...own];
}

/** Returns the state in which a stopped run is judged. It contacts the hosts only if they can make a difference. */
export async function stateForRun(clusterId: string, runId: string): Promise<ClusterState> {
  const recorded = await recordedState(clusterId);
  const { run } = await describeRun(recorded, runId);
  const isOpen = run?.resumable || recorded.unfinished.some((each) => each.run?.id === runId);
  if (!run || !isOpen) return recorded;
  const { unreachableHost, needsLeader } = rowOf(run.kind);
  const matters = recorded.hosts.some(
    ({ address }) => needsLeader || (unreachableHost !== 'tolerates' && run.needsHosts.includes(address)),
  );
  return matters ? freshState(await resolveCluster(clusterId)) : recorded;
}

/** Returns what the cluster's state has against resuming a run. The engine checks the run itself. */
export async function resumeFindings(clusterId: string, runId: string): Promise<Finding[]> {
  const { activeRun: _, ...state } = await stateForRun(clusterId, runId);
  const { run } = await describeRun(state, runId);
  return run ? resumeRefusals(state, { ...run, resumable: true }) : [];
}

const upgradeOver = (): AppError =>
  new AppError('UPGRADE-OVER', {
    en: 'This run belongs to an upgrade that has already ended. For example, the upgrade may have been finalized or rolled back.',
    zh: '该任务所属的升级已结束（已确认完成、已回退、已放弃或已强制结束）。',
    remedy: {
      en: 'You can no longer resume this run. To change the DolphinDB version, start a new upgrade on the Maintenance → Upgrade page.',
      zh: '该任务无法再继续。如需再次更改版本，请在“运维 → 升级”页发起新的升级。',
      targets: ['page upgrade'],
    },
  });

export const stateGuard = {
  name: 'state',
  async beforeCreate(clusterId, kind, plan) {
    if (!rowOf(kind).during.includes('restore')) await refreshUnfinished(clusterId);
    const state = await recordedState(clusterId);
    // Both have runs of this kind. A new upgrade refuses an open one when it stores its own record.
    const operation = kind === 'upgrade' ? 'continue-upgrade' : kind;
    refuse(holdRefusals(state, { input: {}, ...(plan && requestOf(state.hosts, plan)), operation }));
  },
  async beforeQueue(tx, clusterId, plan) {
    const state = await recordedLayout(clusterId, tx);
    const request = requestOf(state.hosts, plan);
    refuse(holdRefusals(state, request));
    const activeRun = plan.kind === 'start' ? await activeRunOf(state, ['exclusive'], tx) : undefined;
    refuse(besideRefusals({ ...state, ...(activeRun && { activeRun }) }, request));
  },
  async beforeResume(tx, runId) {
    const where = { OR: [{ runId }, { rollbackRunId: runId }], state: { in: overStates } };
    if ((await tx.upgrade.count({ where })) > 0) throw upgradeOver();
  },
} satisfies RunGuard;
