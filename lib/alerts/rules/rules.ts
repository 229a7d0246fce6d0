import 'server-only';
import { z } from 'zod';
import { notVisible } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import type { QueueLimits } from '@/lib/monitoring/streams/rows';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { type AlertKind, alertKinds, checks, type Rule, standardRule } from '../checks/list';
import { severities } from '../severity';
import { savedRule } from './saved';

const seconds = z.number().int().min(0).max(86_400);

export const RuleInput = z.object({
  kind: z.enum(alertKinds),
  enabled: z.boolean(),
  severity: z.enum(severities),
  threshold: z.number().nullable(),
  forS: seconds,
  clearS: seconds,
});

/** A rule as shown on the rules page. */
export interface RuleRow extends Rule {
  /** True if the rule has its default settings. */
  isStandard: boolean;
  updatedBy?: string;
  updatedAt?: string;
}

/** Returns all rules, in the order of their kinds. */
export async function listRules(client: Tx = db()): Promise<RuleRow[]> {
  const rows = new Map((await client.alertRule.findMany()).map((row) => [row.kind, row]));
  return alertKinds.map((kind): RuleRow => {
    const row = rows.get(kind);
    if (!row) return { ...standardRule(kind), isStandard: true };
    const { enabled, threshold, forS, clearS, updatedBy } = row;
    const severity = row.severity as Rule['severity'];
    const changed = { updatedBy, updatedAt: row.updatedAt.toISOString() };
    return { kind, enabled, severity, threshold, forS, clearS, isStandard: false, ...changed };
  });
}

/** Throws NOT-FOUND. */
export async function ruleOf(kind: string, client?: Tx): Promise<RuleRow> {
  const rule = (await listRules(client)).find((each) => each.kind === kind);
  if (!rule) throw notVisible();
  return rule;
}

/** Returns the current rules. Cheap enough to call for every evaluation. */
export const currentRules: () => Promise<Rule[]> = sharedValue('alert-rules', () => listRules());

const thresholds = sharedValue('alert-thresholds', async () =>
  groupBy(await db().clusterThreshold.findMany(), ({ clusterId }) => clusterId),
);

/** Returns the current rules with a cluster's own limits. Cheap enough to call for every evaluation. */
export async function rulesFor(clusterId: string): Promise<Rule[]> {
  const own = (await thresholds()).get(clusterId);
  const rules = await currentRules();
  if (!own) return rules;
  return rules.map((rule) => ({
    ...rule,
    threshold: own.find(({ kind }) => kind === rule.kind)?.threshold ?? rule.threshold,
  }));
}

/** Returns the depths from which a stream queue raises an alert. */
export async function queueLimits(clusterId: string): Promise<QueueLimits> {
  const rules = await rulesFor(clusterId);
  const limit = (wanted: AlertKind) => rules.find(({ kind }) => kind === wanted)?.threshold ?? 0;
  return { rows: limit('stream-backlog'), percent: limit('stream-queue-full') };
}

/** Throws ALERT-LIMIT if the limit is out of its rule's range. */
export function checkLimit({ kind, threshold }: Pick<Rule, 'kind' | 'threshold'>): void {
  const { limit } = checks[kind];
  const inRange = limit
    ? threshold !== null && threshold >= limit.min && threshold <= limit.max
    : threshold === null;
  if (inRange) return;
  const range = limit ? `${limit.min} – ${limit.max}` : '–';
  throw new AppError('ALERT-LIMIT', {
    en: `The limit must be in the range ${range}.`,
    zh: `阈值必须在 ${range} 范围内。`,
    seen: String(threshold),
  });
}

/** Saves a rule. Throws ALERT-LIMIT if the limit is out of range. */
export async function saveRule(rule: Rule, actor: Actor): Promise<void> {
  checkLimit(rule);
  const { kind } = rule;
  const values = savedRule(rule);
  const data = { ...values, updatedBy: actor.userName };
  await db().$transaction(async (tx) => {
    const before = savedRule(await ruleOf(kind, tx));
    await tx.alertRule.upsert({ where: { kind }, create: { kind, ...data }, update: data });
    await writeAudit(tx, actor, {
      ...about('alert-rule', kind, kind),
      action: 'alert-rule.update',
      change: { before, after: values },
    });
  });
}

/** Resets a rule to its defaults. */
export async function resetRule(kind: AlertKind, actor: Actor): Promise<void> {
  await db().$transaction(async (tx) => {
    const before = savedRule(await ruleOf(kind, tx));
    await tx.alertRule.deleteMany({ where: { kind } });
    await writeAudit(tx, actor, {
      ...about('alert-rule', kind, kind),
      action: 'alert-rule.reset',
      change: { before, after: savedRule(standardRule(kind)) },
    });
  });
}
