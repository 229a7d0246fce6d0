import 'server-only';
import { z } from 'zod';
import { upgradePage } from '@/lib/operations/upgrade/queries';
import { Paging, pageNewest, pageOf } from '../paging';
import { type ApiRoute, route } from '../route';
import { Time } from '../schemas';

const Upgrade = z.object({
  id: z.string(),
  state: z.string(),
  method: z.string(),
  from: z.string(),
  to: z.string(),
  runId: z.string(),
  rollbackRunId: z.string().optional(),
  createdAt: Time,
  createdBy: z.string(),
  endedAt: Time.optional(),
});

export const upgradeRoutes: ApiRoute[] = [
  route({
    method: 'GET',
    role: 'viewer',
    id: 'listUpgrades',
    path: '/clusters/{clusterId}/upgrades',
    tag: 'Clusters',
    summary: 'List the last 50 upgrades of a cluster, newest first',
    query: Paging,
    response: pageOf(Upgrade),
    async handle({ params, query }) {
      const { open, past } = await upgradePage(params.clusterId);
      return pageNewest(open ? [open, ...past] : past, query);
    },
  }),
];
