import 'server-only';
import { type Access, can } from '@/lib/core/access/access';
import { type PublicError, publicError } from '@/lib/core/http/http';
import { db } from '@/lib/platform/db/client';
import type { Announcement } from '@/lib/platform/db/generated/client';
import { attemptOf } from './create';
import { reportChannels, savedSchedule, scheduleOf } from './schedule';
import type { Delivery, Report, ReportChannel, ReportRow, ReportSettings } from './types';
import { changeCounts } from './words';

const PAGE_SIZE = 10;

export interface ReportsView {
  clusterId: string;
  schedule?: { settings: ReportSettings; dueAt: number };
  /** What a save of the schedule replaces. */
  saved: object | null;
  channels: ReportChannel[];
  /** The reader is limited to some clusters. They get only the chosen channels, and no names. */
  hidesChannels: boolean;
  isCreating: boolean;
  /** Why the last attempt stored no report. */
  error?: PublicError;
  rows: ReportRow[];
  page: number;
  hasOlder: boolean;
}

function stateOf(message: Omit<Announcement, 'content'> | undefined): Delivery['state'] {
  if (!message) return 'unrecorded';
  if (message.deliveredAt) return message.lastError ? 'partly' : 'sent';
  if (message.givenUpAt) return 'failed';
  return message.attempts > 0 ? 'retrying' : 'waiting';
}

/** Returns a cluster's schedule and one page of its reports, newest first. Pages count from 0. */
export async function reportsView(clusterId: string, access: Access, page = 0): Promise<ReportsView> {
  // Read first, because a report that is stored during the queries may be missing from them.
  const { running, failure } = attemptOf(clusterId);
  const schedule = await scheduleOf(db(), clusterId);
  const stored = await db().healthReport.findMany({
    where: { clusterId },
    orderBy: { createdAt: 'desc' },
    skip: page * PAGE_SIZE,
    take: PAGE_SIZE + 1,
  });
  const reports = stored
    .slice(0, PAGE_SIZE)
    .map(({ id, content }) => ({ id, ...(content as unknown as Report) }));
  const ids = reports.flatMap(({ recipients }) => recipients.flatMap((each) => each.announcementId ?? []));
  const messages = await db().announcement.findMany({ where: { id: { in: ids } }, omit: { content: true } });
  const chosen = schedule?.settings.channelIds ?? [];
  const all = await reportChannels(db(), clusterId, chosen);
  const hidesChannels = !can(access, 'viewer');
  const channels = hidesChannels
    ? all.filter(({ id }) => chosen.includes(id)).map((each) => ({ ...each, name: '' }))
    : all;
  return {
    clusterId,
    schedule,
    saved: savedSchedule(schedule?.settings, channels),
    channels,
    hidesChannels,
    isCreating: running !== undefined,
    error: failure && publicError(failure.error),
    page,
    hasOlder: stored.length > PAGE_SIZE,
    rows: reports.map((report) => ({
      id: report.id,
      at: report.health.at,
      verdict: report.health.verdict,
      counts: report.health.counts,
      createdBy: report.createdBy,
      changes: changeCounts(report),
      deliveries: report.recipients.map(({ id, name, obstacle, announcementId }) => ({
        id,
        name: hidesChannels ? '' : name,
        state: obstacle ?? stateOf(messages.find((message) => message.id === announcementId)),
      })),
    })),
  };
}

export async function reportById(clusterId: string, id: string): Promise<Report | undefined> {
  const row = await db().healthReport.findFirst({ where: { id, clusterId } });
  return row?.content as unknown as Report | undefined;
}
