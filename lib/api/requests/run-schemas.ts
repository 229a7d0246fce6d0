import { z } from 'zod';
import { checkNames } from '@/lib/core/findings/cannot-tell';
import { runStatuses } from '@/lib/runs/view';
import { named, Problem, Text, Time } from '../schemas';
import { Dropped } from './time-partitions';

const Step = z.object({
  key: z.string(),
  title: Text,
  host: z.string().optional(),
  status: z.enum(['pending', 'running', 'succeeded', 'skipped', 'failed', 'cancelled', 'interrupted']),
  startedAt: Time.optional(),
  endedAt: Time.optional(),
  progress: z
    .object({
      done: z.number(),
      total: z.number(),
      unit: z.string(),
      remainingMs: z.number().optional().describe('An estimate from the speed so far.'),
    })
    .optional(),
  error: Problem.optional(),
});

const Wait = z.object({
  id: z.string(),
  state: z.enum(['waiting', 'failed', 'skipped']),
  what: Text.describe('What Deck waits for.'),
  risk: Text.describe('What can go wrong if the wait is skipped.'),
  seen: Text.optional().describe('What Deck last saw.'),
  since: Time,
  skippedBy: z.string().optional().describe('Absent if a waiver passed the wait.'),
  check: z
    .enum(checkNames)
    .optional()
    .describe('The check that cannot tell. `waiveCheck` with this name lets the wait pass.'),
});

export const LogLine = z.object({
  seq: z.number(),
  at: Time,
  stepKey: z.string().optional(),
  stream: z.enum(['out', 'err', 'info']),
  text: z.string(),
  zh: z.string().optional().describe('The log line in Chinese. Only Deck’s own messages are translated.'),
});

export const Status = z.enum(runStatuses);

export const RunSummary = named(
  'RunSummary',
  z.object({
    id: z.string(),
    kind: z.string(),
    title: Text,
    clusterId: z.string(),
    clusterName: z.string(),
    status: Status,
    active: z
      .boolean()
      .describe(
        'Whether the run is still in progress. False once the run has ended or paused. The run’s status then changes only if you act, for example by resuming the run.',
      ),
    done: z.number().describe('The number of completed steps.'),
    total: z.number(),
    attempt: z.number(),
    requestedBy: z.string(),
    createdAt: Time,
    startedAt: Time.optional(),
    endedAt: Time.optional(),
    stoppedMs: z
      .number()
      .optional()
      .describe(
        'How long the run stood paused or stopped after `startedAt`. Subtract it to get its duration.',
      ),
    error: Problem.optional(),
    warning: Problem.optional().describe(
      'Set if the run succeeded but something needs attention, such as a subscription that did not come back.',
    ),
  }),
);
export type RunSummary = z.infer<typeof RunSummary>;

export const Run = named(
  'Run',
  RunSummary.extend({
    stages: z.array(z.object({ key: z.string(), title: Text, steps: z.array(Step) })),
    waits: z.array(Wait).optional().describe('The waits that an administrator can skip, or has skipped.'),
    changes: Text.optional().describe('What a run that stopped partway has and has not done.'),
    canPause: z.boolean(),
    canCancel: z.boolean(),
    canResume: z.boolean(),
    canAbandon: z.boolean(),
    dropped: Dropped.optional(),
    addressesChanged: z
      .boolean()
      .optional()
      .describe('It succeeded, and changed the addresses in `GET /clusters/{clusterId}/connect`.'),
    resumeObstacle: Problem.optional().describe(
      'Why a resume would be refused at the moment, such as a host that is down.',
    ),
  }),
);
export type Run = z.infer<typeof Run>;
