import 'server-only';
import type { Actor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import type { Admission, RunGuard } from '@/lib/runs/guards';
import type { Freeze } from './calendar';
import { approvalNeeded, frozen } from './errors';
import { recordEvent } from './events';
import { impactOf } from './impact';
import { freezeOf, rulesOf } from './rules';

/** How long after its start an approved run can be resumed without a new approval. */
const RESUME_MS = 24 * 3_600_000;

/** Deck's own schedules, such as backups, have no requester and nobody to wait for. */
const isDeck = ({ userId, role }: Actor) => userId === undefined && role === undefined;

/** Returns whether the approval that started a run still covers resuming it. Cancelling a run ends its approval. */
export async function stillApproved(tx: Tx, runId: string, status: string): Promise<boolean> {
  if (status === 'cancelled') return false;
  const since = new Date(Date.now() - RESUME_MS);
  const where = { runId, state: 'started', approvedAt: { not: null }, endedAt: { gt: since } };
  return (await tx.changeRequest.count({ where })) > 0;
}

/** Returns the current freeze if an administrator overrode it for this run. Like an approval, that covers resuming the run. */
export async function overriddenFreeze(
  tx: Tx,
  clusterId: string,
  runId: string,
  status: string,
): Promise<Freeze | undefined> {
  const freeze = freezeOf(await rulesOf(clusterId, tx));
  if (!freeze || status === 'cancelled') return undefined;
  const since = new Date(Math.max(freeze.from, Date.now() - RESUME_MS));
  const overrides = await tx.auditEntry.findMany({
    where: { action: 'change.override', objectId: clusterId, at: { gte: since } },
    orderBy: { id: 'asc' },
  });
  return overrides.some(({ details }) => (details as { runId?: string }).runId === runId)
    ? freeze
    : undefined;
}

async function admit(tx: Tx, admission: Admission): Promise<void> {
  const { clusterId, runId, plan, actor, resumedFrom, clearance } = admission;
  const rules = await rulesOf(clusterId, tx);
  const impact = rules.saved ? impactOf(plan) : 'routine';
  if (impact === 'routine') return;
  if (rules.approval && !clearance?.approved && !isDeck(actor)) {
    if (!resumedFrom || !(await stillApproved(tx, runId, resumedFrom))) throw approvalNeeded();
  }
  const freeze = impact === 'disruptive' && freezeOf(rules);
  if (!freeze) return;
  if (!clearance?.override) {
    if (resumedFrom && (await overriddenFreeze(tx, clusterId, runId, resumedFrom))) return;
    throw frozen(freeze, rules.timeZone);
  }
  const { by, reason } = clearance.override;
  const overrider = { ...by, note: actor.note, ofRequest: actor.ofRequest };
  await recordEvent(tx, overrider, {
    action: 'change.override',
    clusterId,
    details: { runId, title: plan.title, reason },
  });
}

/** Enforces freezes and approval in the transaction that queues a run, whichever code created it. */
export const changeGuard: RunGuard = { name: 'change-control', admit };
