import 'server-only';
import { z } from 'zod';
import { Basis, Consent, PageOptions, StartOptions } from '@/lib/change-control/schemas';
import { resumeOperation, reviewOperation, startFromPage } from '@/lib/change-control/start';
import { abandonRun } from '@/lib/runs/abandon';
import { cancelRun } from '@/lib/runs/cancel';
import { requestPause } from '@/lib/runs/pause-request';
import { skipWait } from '@/lib/runs/skip-wait';
import { request } from '../request';
import { Started } from '../schemas';
import { Review, reviewBody } from './operation-schemas';
import { reviewing, starting } from './operations';
import { Run } from './run-schemas';
import { runView } from './runs';

const resuming = { ...starting, audit: 'run.resume' } as const;
const onRun = { method: 'POST', tag: 'Runs', role: 'operator' } as const;
// The console follows the run's stream, and needs no view of it.
const act = {
  ...onRun,
  output: Run,
  forApi: (_: unknown, { runId }: { runId: string }) => runView(runId),
} as const;

export const runControl = {
  reviewResume: request({
    ...reviewing,
    tag: 'Runs',
    path: '/runs/{runId}/resume/review',
    summary: 'Review the remaining steps of a run before you resume it',
    description:
      'Checks the cluster, then returns the remaining steps and the problems that nobody has accepted for this run. This call changes nothing.',
    reviews: 'run.resume',
    input: StartOptions.pick({ startAt: true }),
    output: Review,
    run: ({ runId, startAt }, actor) => reviewOperation({ kind: 'resume', input: { runId }, startAt }, actor),
    forApi: reviewBody,
  }),
  resumeRun: request({
    ...resuming,
    tag: 'Runs',
    path: '/runs/{runId}/resume',
    summary: 'Resume a paused, failed, cancelled or interrupted run',
    description:
      'Checks the cluster again, as the `review` call does. Confirm each check result that has an `accept` field in `consent`. Change freezes and approval by a second user apply to resuming a run, just as they apply to starting a run.',
    starts: true,
    input: StartOptions.extend({ consent: Consent.optional(), basis: Basis }),
    output: Started,
    run: ({ runId, consent, basis, ...options }, actor, { once }) =>
      once(options, (also) => resumeOperation({ runId, consent, basis, ...options }, actor, also)),
  }),
  /** A button has shown no review, so it gets one back if the resume needs an answer. */
  resumeFromPage: request({
    ...resuming,
    input: PageOptions.extend({ runId: z.string() }),
    run: ({ runId, ...options }, actor) =>
      startFromPage({ kind: 'resume', input: { runId } }, options, actor),
  }),
  pauseRun: request({
    ...act,
    path: '/runs/{runId}/pause',
    summary: 'Pause a run at the next point where pausing is safe',
    input: z.object({
      request: z
        .enum(['pause', 'cancel'])
        .nullable()
        .default('pause')
        .describe('`cancel` cancels the run at that point instead. Null withdraws an earlier request.'),
    }),
    exempt: 'first-aid',
    audit: 'run.ask-pause',
    run: (input, actor) => requestPause({ ...input, actor }),
  }),
  /** An approval covers the plan with its waits, so skipping one counts as a direct change. */
  skipWait: request({
    ...act,
    role: 'administrator',
    path: '/runs/{runId}/skip-wait',
    summary: 'Let a run continue without one of its waits',
    description:
      'Read the wait’s `risk` first. A run that is waiting continues at once. If the wait has failed, resume the run afterwards.',
    input: z.object({
      waitId: z.string().max(100).describe('The `id` of an entry in the run’s `waits`.'),
      word: z.string().max(500).describe('The name of the cluster, as a confirmation.'),
    }),
    audit: 'run.skip-wait',
    run: skipWait,
  }),
  cancelRun: request({
    ...act,
    path: '/runs/{runId}/cancel',
    summary: 'Cancel a run',
    input: z.object({
      when: z
        .enum(['now', 'safe-point'])
        .default('now')
        .describe(
          'Cancelling with `now` interrupts the steps in progress. Nodes that the run has stopped may then stay stopped.',
        ),
    }),
    exempt: 'first-aid',
    audit: 'run.cancel',
    run: ({ runId, when }, actor) =>
      when === 'now' ? cancelRun({ runId, actor }) : requestPause({ runId, request: 'cancel', actor }),
  }),
  abandonRun: request({
    ...act,
    path: '/runs/{runId}/abandon',
    summary: 'Give up a failed or interrupted run',
    description: 'Clears the run’s alert. It changes nothing on the cluster, and the run keeps its status.',
    exempt: 'first-aid',
    audit: 'run.abandon',
    run: ({ runId }, actor) => abandonRun({ runId, actor }),
  }),
};
