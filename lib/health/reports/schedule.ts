import 'server-only';
import { z } from 'zod';
import { notVisible } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { tidyZone } from '@/lib/core/format/offset-zone';
import { zoneProblem } from '@/lib/core/format/typed-zone';
import type { Text } from '@/lib/core/text';
import { routingOf } from '@/lib/platform/announcements/routing';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { correctedNext, cronProblem, nextOccurrence } from '@/lib/table-backups/restore-points/schedule';
import type { ReportChannel, ReportSettings } from './types';

export const ScheduleInput = z.object({
  clusterId: z.string().max(60),
  cron: z.string().trim().max(100),
  timeZone: z.string().max(64),
  language: z.enum(['en', 'zh']),
  channelIds: z.array(z.string().max(60)).max(50),
});
export type ScheduleInput = z.infer<typeof ScheduleInput>;

const NEVER = new Date('9999-01-01T00:00:00Z');

export const nextDue = ({ cron, timeZone }: ReportSettings, after: Date): Date =>
  nextOccurrence(cron, timeZone, after) ?? NEVER;

export async function scheduleOf(
  tx: Pick<Tx, 'reportSchedule'>,
  clusterId: string,
): Promise<{ settings: ReportSettings; dueAt: number } | undefined> {
  const row = await tx.reportSchedule.findUnique({ where: { clusterId } });
  return row ? { settings: row.settings as ReportSettings, dueAt: row.dueAt.getTime() } : undefined;
}

/** Brings back the times that were stored while Deck's clock was ahead. */
export async function recomputeReports(now: Date): Promise<void> {
  for (const { clusterId, dueAt, settings } of await db().reportSchedule.findMany({
    orderBy: { clusterId: 'asc' },
  })) {
    const { cron, timeZone } = settings as ReportSettings;
    const next = correctedNext(dueAt, cron, timeZone, now);
    if (next) await db().reportSchedule.updateMany({ where: { clusterId, dueAt }, data: { dueAt: next } });
  }
}

/** Returns the chosen channels, and the others whose cluster filter allows this cluster. */
export async function reportChannels(
  tx: Pick<Tx, 'alertChannel'>,
  clusterId: string,
  chosen: string[] = [],
): Promise<ReportChannel[]> {
  const rows = await tx.alertChannel.findMany({
    select: { id: true, name: true, enabled: true, routing: true },
    orderBy: { name: 'asc' },
  });
  const existing = rows.flatMap(({ id, name, enabled, routing }): ReportChannel[] => {
    if (routingOf({ routing }).clusters?.includes(clusterId) === false)
      return chosen.includes(id) ? [{ id, name, obstacle: 'filtered' }] : [];
    return [enabled ? { id, name } : { id, name, obstacle: 'off' }];
  });
  const removed = chosen.filter((id) => !rows.some((row) => row.id === id));
  return [...existing, ...removed.map((id): ReportChannel => ({ id, name: '', obstacle: 'removed' }))];
}

/** Returns what a save replaces. A channel whose name is unknown or hidden appears as its id. */
export function savedSchedule(
  settings: ReportSettings | undefined,
  channels: ReportChannel[],
): object | null {
  if (!settings) return null;
  const { channelIds, ...rest } = settings;
  return { ...rest, channels: channelIds.map((id) => channels.find((each) => each.id === id)?.name || id) };
}

function timingProblem({ cron, timeZone }: ScheduleInput): Text | undefined {
  const problem = zoneProblem(timeZone) ?? (cron ? cronProblem(cron) : undefined);
  if (problem || !cron || /^\d+\s/.test(cron)) return problem;
  return {
    en: 'Schedule at most one report an hour: enter a single number as the minute.',
    zh: '每小时最多生成一份定时报告，请在“分”一段填写单个数字。',
  };
}

/** Throws REPORT-SCHEDULE, REPORT-CHANNEL and NOT-FOUND. */
export async function saveReportSchedule(
  input: ScheduleInput,
  actor: Actor,
  now = new Date(),
): Promise<void> {
  const problem = timingProblem(input);
  if (problem)
    throw new AppError('REPORT-SCHEDULE', {
      en: `Deck cannot use this schedule. ${problem.en}`,
      zh: `无法使用此计划。${problem.zh}`,
      fields: { [zoneProblem(input.timeZone) ? 'timeZone' : 'cron']: problem },
      remedy: { en: 'Correct the schedule or the time zone.', zh: '请修改计划或时区。' },
    });
  const { clusterId, cron, language } = input;
  const settings = {
    cron,
    language,
    timeZone: tidyZone(input.timeZone),
    channelIds: [...new Set(input.channelIds)],
  };
  await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUnique({ where: { id: clusterId }, select: { name: true } });
    if (!cluster) throw notVisible();
    const channels = (await reportChannels(tx, clusterId)).filter(({ id }) =>
      settings.channelIds.includes(id),
    );
    if (channels.length < settings.channelIds.length)
      throw new AppError('REPORT-CHANNEL', {
        en: 'A selected channel was removed, or is limited to other clusters.',
        zh: '所选渠道已被删除，或仅限其他集群使用。',
        remedy: {
          en: 'Reload the page and select the channels again.',
          zh: '请刷新页面后重新选择渠道。',
          targets: ['page channels'],
        },
      });
    const before = await scheduleOf(tx, clusterId);
    // Changing only the language or the channels must not skip a report that is due.
    const keepsTime = before?.settings.cron === cron && before.settings.timeZone === settings.timeZone;
    const data = { settings, dueAt: keepsTime ? new Date(before.dueAt) : nextDue(settings, now) };
    await tx.reportSchedule.upsert({ where: { clusterId }, create: { clusterId, ...data }, update: data });
    await writeAudit(tx, actor, {
      ...about('cluster', clusterId, cluster.name),
      action: 'health-report.schedule',
      change: {
        before: savedSchedule(
          before?.settings,
          await reportChannels(tx, clusterId, before?.settings.channelIds),
        ),
        after: savedSchedule(settings, channels),
      },
    });
  });
}
