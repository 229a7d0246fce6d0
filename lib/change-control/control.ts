import 'server-only';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { zoned } from '@/lib/core/format/zones';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { takesDown } from '@/lib/runs/footprint';
import { newestFirst } from '@/lib/runs/order';
import { planSteps } from '@/lib/runs/plan-schema';
import { MINUTE } from '@/lib/runs/steps';
import { freezeAt, freezesFrom, holding } from './calendar';
import { frozenRemedy, frozenText } from './errors';
import { mayBeHeld } from './held-runs';
import { impactOf } from './impact';
import type { ExaminedIntent } from './intent';
import type { ChangeRules } from './policy-schema';
import { withRole } from './rights';
import type { Control } from './schemas';
import { aheadText } from './words';

/**
 * Estimates a run's duration: 30 seconds per sequential step, plus the time for the bytes and chunks that its review
 * has counted. If one of the cluster's last three such runs took longer, that counts.
 */
export async function estimateMs({
  clusterId,
  plan: { kind, stages },
  review,
}: ExaminedIntent): Promise<number> {
  const runs = await db().run.findMany({
    where: { clusterId, kind, status: 'succeeded', attempt: 1 },
    select: { startedAt: true, endedAt: true },
    orderBy: newestFirst,
    take: 3,
  });
  const took = runs.map(({ startedAt, endedAt }) => (startedAt && endedAt ? +endedAt - +startedAt : 0));
  const rounds = stages.reduce(
    (sum, { steps, parallelism }) => sum + Math.ceil(steps.length / parallelism),
    0,
  );
  const dataMs = review.findings.reduce((sum, { takesMs = 0 }) => sum + takesMs, 0);
  return Math.max((rounds * MINUTE) / 2 + dataMs, ...took);
}

export const needsApproval = (rules: ChangeRules, { plan, approved }: ExaminedIntent): boolean =>
  rules.approval && !approved && impactOf(plan) !== 'routine';

const isHoldable = async ({ clusterId, plan }: ExaminedIntent): Promise<boolean> =>
  planSteps(plan).some(takesDown) && mayBeHeld(clusterId, plan);

/** Returns how a cluster's rules apply to a plan. */
export async function controlOf(rules: ChangeRules, subject: ExaminedIntent, actor: Actor): Promise<Control> {
  const { clusterId, plan } = subject;
  const all = impactOf(plan) === 'disruptive' ? freezesFrom(rules, Date.now()) : [];
  const freezes = all.filter(({ to }) => to !== subject.overridden?.to);
  return {
    approval: needsApproval(rules, subject),
    freezes,
    estimateMs: await estimateMs(subject),
    holding: freezes.length > 0 && (await isHoldable(subject)) ? freezesFrom(holding(rules), Date.now()) : [],
    mayOverride: freezes.length > 0 && Boolean(await withRole(actor, clusterId, 'administrator')),
  };
}

function freezeFindings(control: Control, at: number, zone: string): Finding[] {
  const freeze = freezeAt(control.freezes, at, control.estimateMs);
  if (!freeze) return [];
  if (freeze.from <= at)
    return [finding.warning('CHANGE-FROZEN', { ...frozenText(freeze, zone), remedy: frozenRemedy })];
  return [finding.warning('CHANGE-FREEZE-AHEAD', aheadText(control, freeze, zoned(freeze.from, zone)))];
}

/** Returns the change control findings for the review of a run that starts at `at`. */
export function controlFindings(control: Control, at: number, zone: string): Finding[] {
  const approval = finding.info('CHANGE-APPROVAL-NEEDED', {
    en: 'A second user must approve changes to this cluster.',
    zh: '该集群的变更需要另一位用户审批。',
  });
  return [...freezeFindings(control, at, zone), ...(control.approval ? [approval] : [])];
}
