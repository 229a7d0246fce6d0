import 'server-only';
import { z } from 'zod';
import { notVisible } from '@/lib/core/access/access';
import { versionOf } from '@/lib/core/changes/versions';
import { createReport } from '@/lib/health/reports/create';
import { reportById, reportsView } from '@/lib/health/reports/queries';
import { ScheduleInput, saveReportSchedule } from '@/lib/health/reports/schedule';
import { request } from '../request';
import { EpochMs, Problem, Text, Version } from '../schemas';
import { Health, publishedHealth } from './health';

const Reports = z.object({
  isCreating: z.boolean(),
  error: Problem.optional().describe('Why the last attempt stored no report.'),
  schedule: z.object({ settings: ScheduleInput.omit({ clusterId: true }), dueAt: EpochMs }).optional(),
  version: Version,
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

export const reports = {
  getHealthReports: request({
    ...read,
    path,
    summary: 'Get a cluster’s report schedule and its reports, newest first',
    input: z.object({ page: z.coerce.number().int().min(0).max(1000).default(0) }),
    output: Reports,
    async run({ clusterId, page }, { access }) {
      const view = await reportsView(clusterId, access, page);
      return { ...view, version: versionOf(view.saved) };
    },
  }),
  getHealthReport: request({
    ...read,
    path: `${path}/{reportId}`,
    summary: 'Get a health report',
    output: Health.omit({ checking: true }).extend({ at: EpochMs }),
    async run({ clusterId, reportId }) {
      const report = await reportById(clusterId, reportId);
      if (!report) throw notVisible();
      return { ...publishedHealth({ ...report.health, checking: false }), at: report.health.at };
    },
  }),
  createHealthReport: request({
    method: 'POST',
    path,
    summary: 'Start a health report',
    description: 'The checks can take minutes. Poll the reports until `isCreating` is false.',
    tag: read.tag,
    role: 'operator',
    exempt: 'reads',
    run: ({ clusterId }, actor) => void createReport(clusterId, actor),
  }),
  setHealthReportSchedule: request({
    method: 'POST',
    path: `${path}/schedule`,
    summary: 'Replace the schedule and recipients of health reports',
    description: 'An empty `cron` means reports on demand only.',
    tag: read.tag,
    role: 'administrator',
    exempt: 'deck-only',
    audit: 'health-report.schedule',
    input: ScheduleInput,
    replaces: async ({ clusterId }, { access }) => (await reportsView(clusterId, access)).saved,
    run: (input, actor) => saveReportSchedule(input, actor),
  }),
};
