import 'server-only';
import { z } from 'zod';
import {
  HostRequest,
  HostStart,
  reviewHostMaintenance,
  startHostMaintenance,
} from '@/lib/change-control/host-maintenance';
import { hostMaintenance } from '@/lib/operations/maintenance/host-state';
import { request } from '../request';
import { Started, Time } from '../schemas';
import { DryRun, Review, reviewBody } from './operation-schemas';

const Cluster = z.object({ clusterId: z.string(), name: z.string() });

const HostReview = z.object({
  blocked: z.boolean(),
  word: Review.shape.word,
  basis: Review.shape.basis,
  clusters: z.array(Cluster.extend({ review: Review })).describe('The clusters that still need a run.'),
  dryRuns: z
    .array(DryRun)
    .optional()
    .describe('With `dryRun`: one for each of `clusters`. A blocked one has no steps.'),
});
export type HostReview = z.infer<typeof HostReview>;

const common = { method: 'POST', tag: 'Inventory', role: 'operator', on: 'any' } as const;

export const hostMaintenanceRequests = {
  getHostMaintenance: request({
    ...common,
    method: 'GET',
    role: 'viewer',
    path: '/hosts/{hostId}/maintenance',
    summary: 'Get a host’s maintenance state in each of its clusters',
    output: z.object({
      clusters: z.array(
        Cluster.extend({
          phase: z
            .enum(['in-service', 'entering', 'down', 'leaving'])
            .describe('Work on the host only when every cluster is `down`.'),
          until: Time.optional(),
          overdue: z.boolean(),
          reason: z.string().optional(),
        }),
      ),
    }),
    run: ({ hostId }, { access }) => hostMaintenance(hostId, access),
  }),
  reviewHostMaintenance: request({
    ...common,
    path: '/hosts/{hostId}/maintenance/review',
    summary: 'Enter or leave maintenance in all clusters of a host: review',
    description: 'Needs the operator role on each of these clusters. This call changes nothing.',
    exempt: 'reads',
    reviews: 'host.maintenance',
    input: HostRequest.extend({
      dryRun: z.boolean().optional().describe('Also return each cluster’s dry run.'),
    }),
    output: HostReview,
    run: reviewHostMaintenance,
    forApi({ word, basis, dryRuns, clusters: all }) {
      const clusters = all.map((each) => ({ ...each, review: reviewBody(each.review) }));
      return { word, basis, dryRuns, clusters, blocked: clusters.some(({ review }) => review.blocked) };
    },
  }),
  changeHostMaintenance: request({
    ...common,
    path: '/hosts/{hostId}/maintenance',
    summary: 'Enter or leave maintenance in all clusters of a host',
    description:
      'Starts one run for each cluster, unless any of them fails its checks. It is safe to repeat. A cluster without `started` keeps running while another waits for approval: call again after the approval.',
    exempt: 'request',
    input: HostStart,
    output: z.object({ clusters: z.array(Cluster.extend({ started: Started.optional() })) }),
    audit: 'host.maintenance',
    run: async (input, actor) => ({ clusters: await startHostMaintenance(input, actor) }),
  }),
};
