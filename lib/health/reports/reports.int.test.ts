// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Preset } from '@/lib/alerts/channels/channel-schemas';
import { createChannel, deleteChannel } from '@/lib/alerts/channels/channels';
import { deliverDue } from '@/lib/alerts/delivery/deliver';
import { auditPage } from '@/lib/audit-search/entries';
import { fullAccess } from '@/lib/core/access/access';
import { announce } from '@/lib/platform/announcements/announce';
import { db } from '@/lib/platform/db/client';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { assess } from '../assess';
import { checkNow } from '../check-now';
import { healthOf } from '../health';
import type { Problem } from '../problem';
import { createDueReports, createReport } from './create';
import { reportById, reportsView } from './queries';
import { type ScheduleInput, saveReportSchedule } from './schedule';
import { pruneReports } from './store';

// The browser test creates reports from the checks of a running cluster.
vi.mock('../check-now', () => ({ checkNow: vi.fn() }));
vi.mock('../health', () => ({ healthOf: vi.fn() }));

const DAY = 86_400_000;
const anna = { userName: 'anna' };
const inDays = (days: number) => new Date(Date.now() + days * DAY);
let clusterId: string;
let sink: HttpSink;
let planted: Problem[];

withDatabase();
beforeEach(async () => {
  clusterId = await newCluster();
  await db().cluster.updateMany({ data: { deployedAt: new Date() } });
  sink = await httpSink();
  planted = [];
  let problems: Problem[] = [];
  vi.mocked(checkNow).mockImplementation(async () => {
    problems = planted;
  });
  vi.mocked(healthOf).mockImplementation(async (id) => assess(id, { problems, checks: [] }, [], Date.now()));
});
afterEach(async () => {
  await sink.close();
  await db().alertChannel.deleteMany();
  await db().cluster.deleteMany();
});

const channel = (name: string, preset: Preset = 'json') =>
  createChannel(
    { kind: 'webhook', name, enabled: true, severity: 'critical', language: 'en', preset, url: sink.url },
    anna,
  );
const schedule = (change: Partial<ScheduleInput> = {}, now?: Date) =>
  saveReportSchedule(
    { clusterId, cron: '0 8 * * *', timeZone: 'GMT+08:00', language: 'zh', channelIds: [], ...change },
    anna,
    now,
  );
const rows = async () => (await reportsView(clusterId, fullAccess)).rows;
const states = async () => (await rows())[0]?.deliveries.map(({ state }) => state);

test('missed times are caught up once, also after a failure, and the next is in the schedule’s zone', async () => {
  await schedule({}, inDays(-5));
  await schedule({ language: 'en' });
  vi.mocked(healthOf).mockRejectedValueOnce(new Error('broken'));
  await expect(createDueReports()).rejects.toThrow('broken');
  await expect(createDueReports()).rejects.toThrow('broken');
  expect((await reportsView(clusterId, fullAccess)).error).toBeDefined();
  await createDueReports(Date.now() + 6 * 60_000);
  await createDueReports();
  const view = await reportsView(clusterId, fullAccess);
  expect(view).toMatchObject({ error: undefined, rows: [{ createdBy: undefined }] });
  expect(view.schedule?.dueAt).toBe(Math.ceil(Date.now() / DAY) * DAY);
});

test('a long report fits WeCom with its verdict, totals and link, in the report’s language', async () => {
  await createReport(clusterId, anna);
  await schedule({ channelIds: [await channel('chat', 'wecom')] });
  const title = { en: 'long', zh: `<@li4>${'长'.repeat(200)}` };
  planted = Array.from({ length: 40 }, (_, n) => ({
    key: `k${n}`,
    area: 'nodes',
    level: 'critical',
    title,
    message: title,
    subject: '',
    href: '',
  }));
  await createReport(clusterId, anna);
  await deliverDue(inDays(1));
  const { content } = JSON.parse(sink.posted[0]?.body ?? '').text;
  expect(Buffer.byteLength(content)).toBeLessThanOrEqual(2048);
  expect(content).toContain('严重：40 个严重问题\n与上一份报告相比：新增 40 项');
  expect(content).toContain(`/health/reports/${(await rows())[0]?.id}`);
  expect(content).not.toContain('<@');
});

test('each report is its own message after other news, and the list follows its delivery', async () => {
  const id = await channel('ops');
  await schedule({ channelIds: [id] });
  await createReport(clusterId, anna);
  expect(await states()).toEqual(['waiting']);
  sink.answer = (response) => void response.writeHead(500).end();
  await deliverDue(inDays(1));
  expect(await states()).toEqual(['retrying']);
  for (const day of [2, 3, 4, 5]) await deliverDue(inDays(day));
  expect(await states()).toEqual(['failed']);

  sink.answer = (response) => void response.end();
  sink.posted.length = 0;
  await Promise.all([createReport(clusterId, anna), createReport(clusterId, anna)]);
  await createReport(clusterId, anna);
  const title = { en: 'news', zh: '消息' };
  await announce(db(), { event: 'news', severity: 'critical', title, message: title });
  await deliverDue(inDays(6));
  expect(sink.posted.map(({ body }) => JSON.parse(body).events)).toMatchObject(
    ['news', 'health.report', 'health.report'].map((event) => [{ event }]),
  );
  expect(await states()).toEqual(['sent']);
  await deleteChannel(id, anna);
  expect(await states()).toEqual(['unrecorded']);
});

test('a channel that was turned off, narrowed or removed gets nothing, and the list says so', async () => {
  const narrowed = await channel('b');
  await schedule({ channelIds: [await channel('a'), narrowed, await channel('c')] });
  await db().alertChannel.update({ where: { name: 'a' }, data: { enabled: false } });
  await db().alertChannel.update({ where: { name: 'b' }, data: { routing: { clusters: ['deck'] } } });
  await db().alertChannel.delete({ where: { name: 'c' } });
  await createReport(clusterId, anna);
  expect(await states()).toEqual(['off', 'filtered', 'removed']);
  expect(await db().announcement.count()).toBe(0);
  await expect(schedule({ channelIds: [narrowed] })).rejects.toMatchObject({ code: 'REPORT-CHANNEL' });
});

test('bad schedules are rejected, and “on demand” is never due', async () => {
  for (const change of [{ cron: '* * * * *' }, { cron: '0 8 30 2 *' }, { timeZone: 'CST' }])
    await expect(schedule(change)).rejects.toMatchObject({ code: 'REPORT-SCHEDULE' });
  await schedule({ cron: '' }, inDays(-5));
  await createDueReports();
  expect(await rows()).toEqual([]);
});

test('a report opens only under its cluster, and the newest thousand are kept for a year', async () => {
  await createReport(clusterId, anna);
  const { id } = await db().healthReport.findFirstOrThrow();
  expect(await reportById(await newCluster(), id)).toBeUndefined();
  await db().healthReport.createMany({
    data: Array.from({ length: 1000 }, () => ({ clusterId, content: {}, createdAt: inDays(-366) })),
  });
  await createReport(clusterId, anna);
  expect(await db().healthReport.count()).toBe(1000);
  await pruneReports(Date.now());
  expect(await rows()).toHaveLength(2);
  expect(await reportById(clusterId, id)).toMatchObject({ createdBy: 'anna' });
});

test('a user who is limited to the cluster learns no channel’s name', async () => {
  await channel('chosen-desk');
  await channel('other-desk');
  const { id } = await db().alertChannel.findUniqueOrThrow({ where: { name: 'chosen-desk' } });
  await schedule({ channelIds: [id] }, inDays(-5));
  await createDueReports();
  const limited = { clusters: { [clusterId]: 'administrator' as const } };
  const view = await reportsView(clusterId, limited);
  expect(view).toMatchObject({ channels: [{ id }], rows: [{ deliveries: [{ state: 'waiting' }] }] });
  expect(JSON.stringify([view, await auditPage({}, limited)])).not.toContain('-desk');
  expect(JSON.stringify(await rows())).toContain('chosen-desk');
  expect(JSON.stringify(await auditPage({ action: 'health-report' }))).toContain('chosen-desk');
});
