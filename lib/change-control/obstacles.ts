// What stands between a user and an advised step. It is only a forecast: the guard decides when the run is queued.
import 'server-only';
import { hasRole, type RoleName, roleNames } from '@/lib/core/access/roles';
import { isAppError } from '@/lib/core/errors/errors';
import { joinTexts, type Remedy, type Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { type Kind, operations } from '@/lib/registry/kinds';
import type { Impact } from '@/lib/runs/action';
import { roleFor } from '@/lib/runs/guards';
import { remainingWork } from '@/lib/runs/resume';
import type { Obstacle, StepAction } from '@/lib/state/answers';
import { approvalNeeded, frozenRemedy, frozenText } from './errors';
import { overriddenFreeze, stillApproved } from './guard';
import { holdOf } from './hold';
import { impactOf } from './impact';
import { freezeOf, rulesOf } from './rules';
import { openStates } from './store';

/** Advice has no plan yet, because planning contacts the hosts. The other operations are disruptive. */
const IMPACTS: Record<string, Impact> = {
  start: 'routine',
  'maintenance-leave': 'routine',
  backup: 'routine',
  'declare-lost': 'routine',
  'offsite-fetch': 'change',
  'upgrade-end': 'change',
  'upgrade-finalize': 'change',
};

/** What change control would see of a step. */
interface Demand {
  /** As a change request names it. */
  kind: string;
  role?: RoleName | undefined;
  impact: Impact;
  isApproved?: boolean;
  isOverridden?: boolean;
}

async function resumeDemand(runId: string): Promise<Demand | undefined> {
  try {
    const { clusterId, status, plan, whole } = await remainingWork(runId);
    return {
      kind: 'resume',
      role: roleFor(whole),
      impact: impactOf(plan),
      isApproved: await stillApproved(db(), runId, status),
      isOverridden: Boolean(await overriddenFreeze(db(), clusterId, runId, status)),
    };
  } catch (error) {
    // Somebody has resumed it since the advice was worked out.
    if (isAppError(error)) return undefined;
    throw error;
  }
}

async function demandOf(step: StepAction): Promise<Demand | undefined> {
  if (step.kind === 'run')
    return step.action === 'resume' ? resumeDemand(step.runId) : { kind: step.action, impact: 'routine' };
  if (step.kind !== 'operation') return undefined;
  const kind = step.operation;
  return { kind, role: operations[kind as Kind]?.policy.role, impact: IMPACTS[kind] ?? 'disruptive' };
}

const needsRole = (role: RoleName): Text => ({
  en: `This step needs the ${role} role on the cluster. Ask a user who has it.`,
  zh: `此步骤需要该集群的${roleNames[role].zh}角色，请联系具有该角色的用户。`,
});

const overrideNow: Remedy = {
  en: 'Clients are failing, so do not wait for it to end: an administrator can override the freeze by giving a reason.',
  zh: '业务已受影响，不应等待冻结期结束：管理员可以填写原因后强制执行。',
  targets: ['field overrideReason'],
};

const requested: Text = {
  en: 'A request for this operation is already open.',
  zh: '该操作已有尚未处理完的申请。',
};

async function approvalText(clusterId: string, kind: string): Promise<Text> {
  const { text } = approvalNeeded();
  const request = await db().changeRequest.findFirst({
    where: { clusterId, operation: kind, state: { in: openStates } },
    orderBy: { createdAt: 'desc' },
  });
  if (!request) return text;
  const hold = await holdOf(request);
  return [text, requested, ...(hold ? [hold] : [])].reduce(joinTexts);
}

/** Returns what keeps a user from taking a step now. Without a role, the reader is taken to be an operator. */
export async function obstaclesTo(
  step: StepAction,
  advisedFor: string,
  role: RoleName = 'operator',
  isOutage = false,
): Promise<Obstacle[]> {
  const demand = await demandOf(step);
  if (!demand) return [];
  const { kind, role: needed = 'operator', impact, isApproved, isOverridden } = demand;
  const obstacles: Obstacle[] = hasRole(role, needed) ? [] : [{ kind: 'role', message: needsRole(needed) }];
  if (impact === 'routine') return obstacles;
  const clusterId = (step.kind === 'operation' && step.clusterId) || advisedFor;
  const rules = await rulesOf(clusterId);
  const freeze = impact === 'disruptive' && !isOverridden && freezeOf(rules);
  if (freeze) {
    const message = joinTexts(frozenText(freeze, rules.timeZone), isOutage ? overrideNow : frozenRemedy);
    obstacles.push({ kind: 'freeze', message, ...(isOutage && { isUrgent: true }) });
  }
  if (rules.approval && !isApproved)
    obstacles.push({ kind: 'approval', message: await approvalText(clusterId, kind) });
  return obstacles;
}
