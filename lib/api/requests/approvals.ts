import 'server-only';
import { z } from 'zod';
import { approveRequest, dryRunRequest, rejectRequest, withdrawRequest } from '@/lib/change-control/decide';
import { getRequest, listRequests } from '@/lib/change-control/queries';
import { reviewNow } from '@/lib/change-control/review-now';
import { RequestState, RequestSummary, StartOptions } from '@/lib/change-control/schemas';
import { wantedClusters } from '@/lib/core/access/access';
import { hasRole } from '@/lib/core/access/roles';
import { Paging, pageOf, textCursor, toPage } from '../paging';
import { request } from '../request';
import { FileDiff, Finding, named, PlanSummary, Problem, Stage, Started, Text } from '../schemas';
import { DryRun } from './operation-schemas';

const Summary = named('RequestSummary', RequestSummary.clone());

const Review = z.object({
  summary: PlanSummary.optional(),
  findings: z.array(Finding),
  stages: z.array(Stage),
  diffs: z.array(FileDiff),
  meaning: z.array(Text).optional().describe('What the change means, such as how it weakens a control.'),
  parameters: z
    .array(z.array(z.string()))
    .describe('The input of the requested operation, as pairs of name and value.'),
  changes: z
    .array(z.object({ field: z.array(z.string()), before: z.unknown(), after: z.unknown() }))
    .optional()
    .describe('Every field that a setting’s request changes. `field` holds the keys that lead to it.'),
});

const Request = named(
  'Request',
  RequestSummary.extend({
    review: Review.describe('The plan and check results that the requester saw when making the request.'),
    now: z
      .object({
        review: Review.optional().describe('Absent if Deck could not examine the request.'),
        changed: z.array(Text).describe('What differs from the requester’s review.'),
        obstacle: Problem.optional().describe('The error in which an approval would end.'),
      })
      .optional()
      .describe('The request, reviewed with the cluster as it is now. Only with `fresh`.'),
  }),
);
export type RequestView = z.infer<typeof Request>;

const Applied = z
  .object({ state: z.literal('applied'), requestId: z.string() })
  .describe('The request changed a setting, which is now in effect. It has no run.');

const refOf = ({ clusterId, requestId: id }: { clusterId: string; requestId: string }) => ({ clusterId, id });

const path = '/clusters/{clusterId}/requests/{requestId}';
const tag = 'Change requests';
const decide = { method: 'POST', tag, role: 'operator', exempt: 'request' } as const;

export const approvals = {
  listRequests: request({
    method: 'GET',
    path: '/requests',
    tag,
    summary:
      'List operation requests, newest first. A request is an operation that needs approval or is scheduled for later',
    role: 'viewer',
    on: 'any',
    input: Paging.extend({ clusterId: z.string().max(100).optional(), state: RequestState.optional() }),
    output: pageOf(Summary),
    async run(query, { access }) {
      const rows = await listRequests({
        clusterIds: wantedClusters(access, query.clusterId)?.in,
        state: query.state,
        take: query.limit + 1,
        after: textCursor(query),
      });
      return toPage(rows, query, ({ id }) => id);
    },
  }),
  getRequest: request({
    method: 'GET',
    path,
    tag,
    summary: 'Get a request with its plan',
    description:
      'A request is open while it is `pending` or `scheduled`. Once it is `started`, use its `runId` to track the operation. A request that changes a setting becomes `applied` instead. In any other state, the requested operation will never run.',
    role: 'viewer',
    input: z.object({
      fresh: z
        .enum(['true', 'false'])
        .optional()
        .describe('Also reviews a pending request again, which asks the hosts. It needs the operator role.'),
    }),
    output: Request,
    async run(input, actor) {
      const found = await getRequest(refOf(input), actor.role);
      const isFresh = input.fresh === 'true' && found.state === 'pending' && hasRole(actor.role, 'operator');
      return { ...found, ...(isFresh && { now: await reviewNow(refOf(input), actor) }) };
    },
    // The page also needs the fields that `output` leaves out.
    forApi: (view) => view,
  }),
  approveRequest: request({
    ...decide,
    path: `${path}/approve`,
    summary: 'Approve the request of another user',
    description:
      'An API token acts as the user who owns it, so it cannot approve that user’s own requests. If you add `overrideReason` during a freeze, the request stays `pending` until the requester or another operator approves your override.',
    audit: 'change.approve',
    input: StartOptions,
    output: z.union([Started, Applied]),
    run: (input, actor) => approveRequest({ ...input, ...refOf(input), note: actor.note }, actor),
  }),
  rejectRequest: request({
    ...decide,
    path: `${path}/reject`,
    summary: 'Reject a request',
    audit: 'change.rejected',
    output: Request,
    async run(input, actor) {
      await rejectRequest({ ...refOf(input), note: actor.note }, actor);
      return getRequest(refOf(input), actor.role);
    },
  }),
  withdrawRequest: request({
    ...decide,
    path: `${path}/withdraw`,
    summary: 'Withdraw your own request',
    audit: 'change.withdrawn',
    output: Request,
    async run(input, actor) {
      await withdrawRequest(refOf(input), actor);
      return getRequest(refOf(input), actor.role);
    },
  }),
  dryRunRequest: request({
    method: 'POST',
    path: `${path}/dry-run`,
    tag,
    summary: 'Get the commands and file changes of an open request',
    role: 'operator',
    exempt: 'reads',
    output: DryRun,
    run: (input, actor) => dryRunRequest(refOf(input), actor),
    forApi: ({ dryRun }) => dryRun,
  }),
};
