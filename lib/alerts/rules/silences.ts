import 'server-only';
import { z } from 'zod';
import { type Access, visibleClusters } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { Moment } from '@/lib/core/input/dates';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { AlertSilence } from '@/lib/platform/db/generated/client';
import { type AlertKind, alertKinds } from '../checks/list';
import { emitAlertsChange } from '../events';
import { requireSubject } from './silence-subjects';

const MAX_DAYS = 90;

/** An omitted part of the scope matches everything. */
export const SilenceInput = z.object({
  clusterId: z.string().max(60).optional(),
  rule: z.enum(alertKinds).optional(),
  subject: z.string().trim().min(1).max(300).optional(),
  endsAt: Moment,
  reason: z.string().trim().min(1).max(500),
});
export type SilenceInput = z.infer<typeof SilenceInput>;

/** A silence as pages show it. Times are ISO 8601 in UTC. */
export interface SilenceRow {
  id: string;
  cluster: { id: string; name: string } | null;
  rule: AlertKind | null;
  subject: string | null;
  reason: string;
  createdBy: string;
  endsAt: string;
  active: boolean;
}

type Scope = Pick<AlertSilence, 'clusterId' | 'rule' | 'subject'>;

/** Whoever expects a node to go down also expects it to do so repeatedly. */
const REPEATED: Record<string, string[]> = { 'node-down': ['node-crashing', 'node-unstable'] };

/** Returns whether an alert is in a silence's scope. The subject of a log alert is a node alias followed by the pattern. */
export function covers(
  scope: Scope,
  alert: { clusterId: string | null; rule: string; subject: string },
): boolean {
  const isSubject =
    scope.subject === null ||
    scope.subject === alert.subject ||
    (alert.rule === 'log-line' && alert.subject.startsWith(`${scope.subject} `));
  return (
    isSubject &&
    (scope.clusterId ?? alert.clusterId) === alert.clusterId &&
    ((scope.rule ?? alert.rule) === alert.rule || REPEATED[scope.rule ?? '']?.includes(alert.rule) === true)
  );
}

/** Returns the alerts that no silence covers at `now`. */
export async function unsilenced<T extends Parameters<typeof covers>[1]>(
  tx: Pick<Tx, 'alertSilence'>,
  alerts: T[],
  now: Date,
): Promise<T[]> {
  const silences =
    alerts.length > 0 ? await tx.alertSilence.findMany({ where: { endsAt: { gt: now } } }) : [];
  return alerts.filter((alert) => !silences.some((silence) => covers(silence, alert)));
}

async function auditObject(tx: Tx, { id, clusterId }: Pick<AlertSilence, 'id' | 'clusterId'>) {
  if (clusterId === null) return about('alert-silence', id);
  const cluster = await tx.cluster.findUnique({ where: { id: clusterId }, select: { name: true } });
  if (cluster) return about('cluster', clusterId, cluster.name);
  throw new AppError('NOT-FOUND', { en: 'This cluster no longer exists.', zh: '该集群已不存在。' });
}

const auditDetails = ({ rule, subject, reason }: AlertSilence) => ({
  rule: rule ?? undefined,
  subject: subject ?? undefined,
  reason,
});

/** Starts a silence and returns its id. Throws ALERT-SILENCE-END, ALERT-SILENCE-SUBJECT and NOT-FOUND. */
export async function createSilence(input: SilenceInput, actor: Actor, now = new Date()): Promise<string> {
  const endsAt = new Date(input.endsAt);
  if (endsAt <= now || endsAt.getTime() - now.getTime() > MAX_DAYS * 86_400_000)
    throw new AppError('ALERT-SILENCE-END', {
      en: `Choose an end time in the next ${MAX_DAYS} days.`,
      zh: `请选择未来 ${MAX_DAYS} 天内的结束时间。`,
    });
  await requireSubject(input);
  const scope = {
    clusterId: input.clusterId ?? null,
    rule: input.rule ?? null,
    subject: input.subject || null,
  };
  const id = crypto.randomUUID();
  await db().$transaction(async (tx) => {
    const object = await auditObject(tx, { id, ...scope });
    const silence = await tx.alertSilence.create({
      data: { id, ...scope, reason: input.reason, createdBy: actor.userName, createdAt: now, endsAt },
    });
    const details = { ...auditDetails(silence), until: endsAt.toISOString() };
    await writeAudit(tx, actor, { action: 'alert-silence.create', ...object, details });
  });
  emitAlertsChange();
  return id;
}

/** Ends a silence now. Without `clusterId` it finds only silences of all clusters. Throws NOT-FOUND. */
export async function endSilence(
  { id, clusterId }: { id: string; clusterId?: string },
  actor: Actor,
  now = new Date(),
): Promise<void> {
  await db().$transaction(async (tx) => {
    const where = { id, clusterId: clusterId ?? null, endsAt: { gt: now } };
    const silence = await tx.alertSilence.findFirst({ where });
    if (!silence)
      throw new AppError('NOT-FOUND', { en: 'This silence has already ended.', zh: '该静默已结束。' });
    await tx.alertSilence.update({ where: { id }, data: { endsAt: now } });
    const object = await auditObject(tx, silence);
    await writeAudit(tx, actor, { action: 'alert-silence.end', ...object, details: auditDetails(silence) });
  });
  emitAlertsChange();
}

/** Returns the silences that the user may see: those in force, and those that ended in the last week. */
export async function listSilences(access: Access, now = new Date()): Promise<SilenceRow[]> {
  const visible = visibleClusters(access);
  const rows = await db().alertSilence.findMany({
    where: {
      endsAt: { gt: new Date(now.getTime() - 7 * 86_400_000) },
      ...(visible && { OR: [{ clusterId: null }, { clusterId: visible }] }),
    },
    include: { cluster: { select: { id: true, name: true } } },
    orderBy: [{ endsAt: 'desc' }, { id: 'asc' }],
  });
  return rows.map(({ id, cluster, rule, subject, reason, createdBy, endsAt }) => ({
    id,
    cluster,
    subject,
    reason,
    createdBy,
    rule: rule as AlertKind | null,
    endsAt: endsAt.toISOString(),
    active: endsAt > now,
  }));
}

/** Returns the clusters whose alerts the user may silence. */
export function silenceableClusters(access: Access): Promise<{ id: string; name: string }[]> {
  return db().cluster.findMany({
    where: { id: visibleClusters(access, 'operator') },
    select: { id: true, name: true },
    orderBy: { name: 'asc' },
  });
}
