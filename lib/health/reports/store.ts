import 'server-only';
import { randomUUID } from 'node:crypto';
import { nudgeDeliveries } from '@/lib/alerts/events';
import { notVisible } from '@/lib/core/access/access';
import { environmentOf } from '@/lib/core/names/cluster-environment';
import { latestCredible } from '@/lib/core/time/clock';
import { clockHold } from '@/lib/inventory/hosts/clocks';
import { queueReport } from '@/lib/platform/announcements/announce';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import type { Assessment } from '../types';
import { changesSince } from './changes';
import { reportMessage } from './message';
import { nextDue, reportChannels, scheduleOf } from './schedule';
import type { Report } from './types';

/** As long as the messages, which hold the delivery state. */
const KEPT_MS = 365 * 86_400_000;
const KEPT_PER_CLUSTER = 1000;

async function dropSurplus(tx: Tx, clusterId: string): Promise<void> {
  const surplus = await tx.healthReport.findMany({
    where: { clusterId, createdAt: { lte: latestCredible() } },
    select: { id: true },
    orderBy: { createdAt: 'desc' },
    skip: KEPT_PER_CLUSTER,
  });
  await tx.healthReport.deleteMany({ where: { id: { in: surplus.map(({ id }) => id) } } });
}

/** Stores a report, queues its messages and moves a due schedule on, all or nothing. Without `actor`, only if one is still due. */
export async function storeReport(health: Assessment, actor?: Actor): Promise<void> {
  const { clusterId } = health;
  const id = randomUUID();
  const createdAt = new Date(health.at);
  await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUnique({
      where: { id: clusterId },
      select: { name: true, environment: true },
    });
    if (!cluster) throw notVisible();
    const schedule = await scheduleOf(tx, clusterId);
    if (schedule && schedule.dueAt <= health.at)
      await tx.reportSchedule.update({
        where: { clusterId },
        data: { dueAt: nextDue(schedule.settings, createdAt) },
      });
    else if (!actor) return;
    const row = await tx.healthReport.findFirst({
      where: { clusterId, createdAt: { lte: latestCredible(createdAt) } },
      orderBy: { createdAt: 'desc' },
    });
    const last = row?.content as unknown as Report | undefined;
    const chosen = schedule?.settings.channelIds ?? [];
    const report: Report = {
      clusterName: cluster.name,
      environment: environmentOf(cluster.environment),
      createdBy: actor?.userName,
      language: schedule?.settings.language,
      timeZone: schedule?.settings.timeZone,
      health,
      previous: last && { at: last.health.at, verdict: last.health.verdict },
      changes: last ? changesSince(last, health) : [],
      recipients: (await reportChannels(tx, clusterId, chosen)).filter((each) => chosen.includes(each.id)),
    };
    for (const recipient of report.recipients.filter(({ obstacle }) => !obstacle))
      recipient.announcementId = await queueReport(tx, recipient.id, reportMessage(id, report));
    await tx.healthReport.create({ data: { id, clusterId, createdAt, content: json(report) } });
    await dropSurplus(tx, clusterId);
    await writeAudit(tx, actor ?? { userName: 'system' }, {
      ...about('cluster', clusterId, cluster.name),
      action: 'health-report.create',
      details: { verdict: health.verdict },
    });
  });
  nudgeDeliveries(0);
}

export async function pruneReports(now: number): Promise<void> {
  if (await clockHold()) return;
  await db().healthReport.deleteMany({ where: { createdAt: { lt: new Date(now - KEPT_MS) } } });
}
