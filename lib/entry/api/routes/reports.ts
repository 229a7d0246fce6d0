import 'server-only';
import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { notVisible } from '@/lib/core/access';
import { createReport } from '@/lib/health/reports/create';
import { reportById, reportsView } from '@/lib/health/reports/queries';
import { ScheduleInput, saveReportSchedule } from '@/lib/health/reports/schedule';
import { existingCluster } from '../existing-cluster';
import { forward } from '../forward';
import { type ApiRoute, route } from '../route';
import { EpochMs, Problem, Text } from '../schemas';
import { Health, publishedHealth } from './health';

const Reports = z.object({
  isCreating: z.boolean(),
  error: Problem.optional().describe('Why the last attempt stored no report.'),
  schedule: z.object({ settings: ScheduleInput.omit({ clusterId: true }), dueAt: EpochMs }).optional(),
  channels: z
    .array(z.object({ id: z.string(), name: z.string(), obstacle: z.string().optional() }))
    .describe(
      'The channels that the schedule can name. A token that is limited to some clusters gets only the chosen channels, and every channel’s name is empty.',
    ),
  rows: z.array(
    z.object({
      id: z.string(),
      at: EpochMs,
      verdict: z.string(),
      createdBy: z.string().optional(),
      changes: Text,
      deliveries: z.array(z.object({ name: z.string(), state: z.string() })),
    }),
  ),
  hasOlder: z.boolean().describe('True if the next `page` has more reports.'),
});

const path = '/clusters/{clusterId}/health/reports';
const read = { method: 'GET', tag: 'Health', role: 'viewer' } as const;

export const reportRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'getHealthReports',
    path,
    summary: 'Get a cluster’s report schedule and its reports, newest first',
    query: z.object({ page: z.coerce.number().int().min(0).max(1000).default(0) }),
    response: Reports,
    handle: async ({ params, query, actor }) =>
      reportsView(await existingCluster(params), actor.access, query.page),
  }),
  route({
    ...read,
    id: 'getHealthReport',
    path: `${path}/{reportId}`,
    summary: 'Get a health report',
    response: Health.omit({ checking: true }).extend({ at: EpochMs }),
    async handle({ params }) {
      const report = await reportById(params.clusterId, params.reportId);
      if (!report) throw notVisible();
      return { ...publishedHealth({ ...report.health, checking: false }), at: report.health.at };
    },
  }),
  forward({
    id: 'createHealthReport',
    path: path,
    summary: 'Start a health report',
    description: 'The checks can take minutes. Poll the reports until `isCreating` is false.',
    tag: read.tag,
    role: 'operator',
    exempt: 'reads',
    actions: ['createReportAction'],
    input: OfCluster,
    run: ({ clusterId }, actor) => void createReport(clusterId, actor),
  }),
  forward({
    id: 'setHealthReportSchedule',
    path: `${path}/schedule`,
    summary: 'Replace the schedule and recipients of health reports',
    description: 'An empty `cron` means reports on demand only.',
    tag: read.tag,
    role: 'administrator',
    exempt: 'deck-only',
    actions: ['saveReportScheduleAction'],
    input: ScheduleInput,
    run: saveReportSchedule,
  }),
];
