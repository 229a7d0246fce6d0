import { assess } from '@/lib/health/assess';
import type { Report } from '@/lib/health/reports/types';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import type { Area } from '../rules';

const printed = 'page /clusters/[clusterId]/health/reports/[reportId]';

export default {
  rules: {
    'viewer on cluster': ['page /clusters/[clusterId]/health/reports', printed],
    'operator on cluster': ['createReportAction'],
    'administrator on cluster': ['saveReportScheduleAction'],
  },
  changes: { reads: ['createReportAction'], 'deck-only': ['saveReportScheduleAction'] },
  arrange: ({ clusterId, name }) => {
    const health = assess(clusterId, { problems: [], checks: [] }, [], Date.now());
    const report: Report = { clusterName: name, createdBy: name, health, changes: [], recipients: [] };
    return db().healthReport.create({
      data: { id: `report-${clusterId}`, clusterId, content: json(report) },
    });
  },
  inputs: {
    [printed]: ({ clusterId }) => ({ reportId: `report-${clusterId}` }),
    saveReportScheduleAction: () => ({ cron: '', timeZone: 'UTC', language: 'en', channelIds: [] }),
  },
} satisfies Area;
