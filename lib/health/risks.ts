import 'server-only';
import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { AppError } from '@/lib/core/errors/errors';
import { Moment } from '@/lib/core/input/dates';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { isCovered } from './assess';
import { healthOf } from './health';
import { levels } from './types';

const MAX_MS = 367 * 86_400_000;

export const RiskKey = OfCluster.extend({ key: z.string().max(100) });
export type RiskKey = z.infer<typeof RiskKey>;

/** `level` and `subjects` are those that the user saw. */
export const RiskInput = RiskKey.extend({
  level: z.enum(levels),
  subjects: z.array(z.string()).max(20_000),
  reason: z.string().trim().min(1).max(500),
  endsAt: Moment,
});
export type RiskInput = z.infer<typeof RiskInput>;

async function auditObject(tx: Tx, id: string): Promise<ReturnType<typeof about>> {
  const { name } = await tx.cluster.findUniqueOrThrow({ where: { id }, select: { name: true } });
  return about('cluster', id, name);
}

const termsOf = ({ reason, endsAt }: { reason: string; endsAt: Date }) => ({
  reason,
  until: endsAt.toISOString(),
});

/** Leaves a problem out of the verdict until a date. Its alerts are still sent. */
export async function acceptRisk(input: RiskInput, actor: Actor): Promise<void> {
  const { clusterId, key, reason } = input;
  const createdAt = new Date();
  const endsAt = new Date(input.endsAt);
  if (endsAt <= createdAt || endsAt.getTime() - createdAt.getTime() > MAX_MS)
    throw new AppError('HEALTH-RISK-END', {
      en: 'The end date is in the past or too far ahead.',
      zh: '截止日期已过去或过于久远。',
      remedy: { en: 'Choose a date within the next year.', zh: '请选择未来一年内的日期。' },
    });
  const entry = (await healthOf(clusterId)).entries.find((each) => isCovered(each, input));
  if (!entry)
    throw new AppError('HEALTH-RISK-CHANGED', {
      en: 'This problem has changed, is gone or cannot be accepted.',
      zh: '该问题已变化、已消失或不能被接受。',
      remedy: { en: 'Read the current list of problems first.', zh: '请先查看最新的问题列表。' },
    });
  const data = {
    severity: entry.level,
    subjects: entry.subjects,
    reason,
    createdBy: actor.userName,
    createdAt,
    endsAt,
  };
  await db().$transaction(async (tx) => {
    const where = { clusterId_key: { clusterId, key } };
    const before = await tx.acceptedRisk.findUnique({ where });
    await tx.acceptedRisk.upsert({ where, create: { clusterId, key, ...data }, update: data });
    const subject = entry.subjects.filter(Boolean).slice(0, 20).join(', ') || undefined;
    const details = { rule: key, subject, ...termsOf(data) };
    const change = before ? { before: termsOf(before), after: termsOf(data) } : undefined;
    await writeAudit(tx, actor, {
      action: 'risk.accept',
      ...(await auditObject(tx, clusterId)),
      details,
      change,
    });
  });
}

/** Counts a problem in the verdict again. */
export async function withdrawRisk({ clusterId, key }: RiskKey, actor: Actor): Promise<void> {
  await db().$transaction(async (tx) => {
    const risk = await tx.acceptedRisk.findFirst({ where: { clusterId, key } });
    if (!risk) return;
    await tx.acceptedRisk.deleteMany({ where: { clusterId, key } });
    const change = { before: termsOf(risk), after: null };
    const object = await auditObject(tx, clusterId);
    await writeAudit(tx, actor, { action: 'risk.withdraw', ...object, details: { rule: key }, change });
  });
}
