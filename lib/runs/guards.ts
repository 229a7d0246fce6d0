import 'server-only';
import { roleTooLow } from '@/lib/core/access/access';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { RunKind } from '@/lib/state/operation-table';
import type { Plan, PlanStep } from './plan';
import { planSteps } from './plan-schema';
import { policyOf, type RunPolicy } from './policy';
import { needsAdministrator } from './registry';

/** Permissions that change control has verified for one start. */
export interface Clearance {
  approved?: boolean;
  override?: { by: Actor; reason: string } | undefined;
}

/** A run that is being queued. */
export interface Admission {
  clusterId: string;
  runId: string;
  /** Only the steps that will run. */
  plan: Plan;
  actor: Actor;
  /** The status of a resumed run before this attempt. */
  resumedFrom?: string;
  clearance?: Clearance | undefined;
}

/** A running operation that has no node down, and is about to stop some. */
export interface NextDowntime {
  clusterId: string;
  runId: string;
  plan: Plan;
  step: PlanStep;
}

/** Keeps runs out. Each check throws an AppError to reject the run. */
export interface RunGuard {
  name: string;
  /** Checked before a new run is stored. */
  beforeCreate?(clusterId: string, kind: RunKind, plan?: Plan): Promise<void>;
  /** Checked in the transaction that queues a new or resumed run. */
  beforeQueue?(tx: Tx, clusterId: string, plan: Plan): Promise<void>;
  beforeResume?(tx: Tx, runId: string): Promise<void>;
  /** Checked in the same transaction, once the run is queued. Decides who may start it now. */
  admit?(tx: Tx, admission: Admission): Promise<void>;
  /** Unlike the other checks, it returns its reason, and the run pauses with it. */
  holdBack?(next: NextDowntime): Promise<AppError | undefined>;
  /** Called in the transaction that cancels or abandons a stopped run. */
  givenUp?(tx: Tx, runId: string, actor: Actor): Promise<void>;
}

const guards = () => singleton('run-guards', () => new Map<string, RunGuard>());

export function registerGuard(guard: RunGuard): void {
  guards().set(guard.name, guard);
}

/** Reserves a guard's position in the order, for code that registers it later and cannot be imported here. */
export function reserveGuard(name: string): void {
  if (!guards().has(name)) registerGuard({ name });
}

export async function guardCreate(clusterId: string, kind: RunKind, plan?: Plan): Promise<void> {
  for (const guard of guards().values()) await guard.beforeCreate?.(clusterId, kind, plan);
}

export async function guardQueue(tx: Tx, clusterId: string, plan: Plan): Promise<void> {
  for (const guard of guards().values()) await guard.beforeQueue?.(tx, clusterId, plan);
}

/** Returns the role that a plan needs, if the operator role is not enough. */
export function roleFor(plan: Plan): RunPolicy['role'] {
  return policyOf(plan.kind).role ?? (planSteps(plan).some(needsAdministrator) ? 'administrator' : undefined);
}

/** Throws AUTH-FORBIDDEN if the plan needs a higher role than the actor's. */
export function requireRoleFor(plan: Plan, actor: Actor): void {
  const role = roleFor(plan);
  if (!role || actor.role === role) return;
  if (policyOf(plan.kind).role) throw roleTooLow(role, actor.role);
  throw new AppError('AUTH-FORBIDDEN', {
    en: 'This change deletes data, so it requires the administrator role.',
    zh: '此变更会删除数据，因此需要“管理员”角色。',
  });
}

export async function guardAdmission(tx: Tx, admission: Admission): Promise<void> {
  requireRoleFor(admission.plan, admission.actor);
  for (const guard of guards().values()) await guard.admit?.(tx, admission);
}

export async function guardDowntime(next: NextDowntime): Promise<AppError | undefined> {
  for (const guard of guards().values()) {
    const reason = await guard.holdBack?.(next);
    if (reason) return reason;
  }
}

export async function noteGivenUp(tx: Tx, runId: string, actor: Actor): Promise<void> {
  for (const guard of guards().values()) await guard.givenUp?.(tx, runId, actor);
}

export async function guardResume(tx: Tx, runId: string): Promise<void> {
  for (const guard of guards().values()) await guard.beforeResume?.(tx, runId);
}

export async function guardsAllowResume(runId: string): Promise<boolean> {
  try {
    await guardResume(db(), runId);
    return true;
  } catch (error) {
    if (isAppError(error)) return false;
    throw error;
  }
}
