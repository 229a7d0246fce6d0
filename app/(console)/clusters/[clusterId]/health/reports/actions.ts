'use server';

import { OfCluster } from '@/lib/cluster/records/schemas';
import { createReport } from '@/lib/health/reports/create';
import { ScheduleInput, saveReportSchedule } from '@/lib/health/reports/schedule';
import { defineAction } from '@/lib/identity/auth/action';

/** Returns at once, because the checks can take minutes. */
export const createReportAction = defineAction(
  'operator',
  OfCluster,
  async ({ clusterId }, { actor }) => {
    void createReport(clusterId, actor);
  },
  { exempt: 'reads' },
);

export const saveReportScheduleAction = defineAction(
  'administrator',
  ScheduleInput,
  (input, { actor }) => saveReportSchedule(input, actor),
  { exempt: 'deck-only' },
);
