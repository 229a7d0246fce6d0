import 'server-only';
import type { Finding } from '@/lib/core/finding';
import { span } from '@/lib/core/format/when';
import { zoned } from '@/lib/core/format/zones';
import { finding } from '@/lib/core/make-finding';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Plan } from '@/lib/runs/plan';
import { MINUTE } from '@/lib/runs/steps';
import { freezeAt, freezesFrom } from './calendar';
import { frozenRemedy, frozenText } from './errors';
import { impactOf } from './impact';
import type { ChangeRules } from './policy-schema';
import { withRole } from './rights';
import type { Control } from './schemas';
import type { Subject } from './subject';

/** Estimates a run's duration: 30 seconds per sequential step, or the longest of the cluster's last three such runs if that is longer. */
export async function estimateMs(clusterId: string, { kind, stages }: Plan): Promise<number> {
  const runs = await db().run.findMany({
    where: { clusterId, kind, status: 'succeeded', attempt: 1 },
    select: { startedAt: true, endedAt: true },
    orderBy: { createdAt: 'desc' },
    take: 3,
  });
  const took = runs.map(({ startedAt, endedAt }) => (startedAt && endedAt ? +endedAt - +startedAt : 0));
  const rounds = stages.reduce(
    (sum, { steps, parallelism }) => sum + Math.ceil(steps.length / parallelism),
    0,
  );
  return Math.max((rounds * MINUTE) / 2, ...took);
}

export const needsApproval = (rules: ChangeRules, { plan, approved }: Subject): boolean =>
  rules.approval && !approved && impactOf(plan) !== 'routine';

/** Returns how a cluster's rules apply to a plan. */
export async function controlOf(rules: ChangeRules, subject: Subject, actor: Actor): Promise<Control> {
  const { clusterId, plan } = subject;
  const all = impactOf(plan) === 'disruptive' ? freezesFrom(rules, Date.now()) : [];
  const freezes = all.filter(({ to }) => to !== subject.overridden?.to);
  return {
    approval: needsApproval(rules, subject),
    freezes,
    estimateMs: await estimateMs(clusterId, plan),
    mayOverride: freezes.length > 0 && Boolean(await withRole(actor, clusterId, 'administrator')),
  };
}

function freezeFindings(control: Control, at: number, zone: string): Finding[] {
  const freeze = freezeAt(control.freezes, at, control.estimateMs);
  if (!freeze) return [];
  if (freeze.from <= at)
    return [finding.warning('CHANGE-FROZEN', { ...frozenText(freeze, zone), remedy: frozenRemedy })];
  const length = span(control.estimateMs);
  const begins = zoned(freeze.from, zone);
  return [
    finding.warning('CHANGE-FREEZE-AHEAD', {
      en: `This run may take ${length.en}, and a change freeze begins at ${begins}. The freeze will not stop a run that has started.`,
      zh: `该任务可能需要 ${length.zh}，而冻结期从 ${begins} 开始。已开始的任务不会因冻结期而停止。`,
    }),
  ];
}

/** Returns the change control findings for the review of a run that starts at `at`. */
export function controlFindings(control: Control, at: number, zone: string): Finding[] {
  const approval = finding.info('CHANGE-APPROVAL-NEEDED', {
    en: 'A second user must approve changes to this cluster.',
    zh: '该集群的变更需要另一位用户审批。',
  });
  return [...freezeFindings(control, at, zone), ...(control.approval ? [approval] : [])];
}
