// What works, why not and what to do next, as the API publishes it.
import { z } from 'zod';
import type * as model from '@/lib/state/answers';
import { effectKinds } from '@/lib/state/effect';
import { EpochMs, named, Service, Text } from './schemas';
import { commandOf } from './step-command';

const Step = z.object({
  kind: z.enum(['operation', 'run', 'task', 'wait']),
  label: Text,
  why: Text.describe('What it achieves, and for a task how to do it.'),
  command: z.string().optional().describe('The `deck` command that takes the step. It accepts no hazard.'),
  operation: z.string().optional().describe('With `operation`: review and start it with `input`.'),
  input: z.record(z.string(), z.unknown()).optional(),
  clusterId: z.string().optional().describe('Present if the operation runs on another cluster.'),
  action: z.enum(['resume', 'pause', 'cancel']).optional().describe('With `run`: what to do with `runId`.'),
  runId: z.string().optional(),
  task: z.string().optional().describe('With `task`: what a person must do, such as `bring-host-back`.'),
  hosts: z.array(z.string()).optional(),
  nodes: z.array(z.string()).optional(),
  href: z.string().optional().describe('The path of the page for a task.'),
  obstacles: z.array(z.object({ kind: z.enum(['freeze', 'approval', 'role']), message: Text })).optional(),
});
export type Step = z.infer<typeof Step>;

const Incident = z.object({
  key: z.string().describe('Stays the same for as long as the incident lasts.'),
  cause: z.string().describe('Such as `host-unreachable`, `maintenance` or `node-down`.'),
  level: z.enum(['critical', 'warning', 'info']),
  title: Text,
  since: EpochMs.optional(),
  hosts: z.array(z.string()),
  nodes: z.array(z.string()),
  consequences: z.array(Text),
});

export const Answers = named(
  'Answers',
  z.object({
    headline: Text.describe('One sentence that says what works.'),
    service: Service,
    effect: z
      .object({ kind: z.enum(effectKinds), headline: Text })
      .describe('What clients experience. Unlike `service`, it also covers failures that come and go.'),
    incidents: z.array(Incident).describe('One per cause, worst first.'),
    nextStep: Step.extend({
      otherwise: Step.optional().describe(
        'For when the step is impossible, such as for a host that is lost.',
      ),
    })
      .nullable()
      .describe('Null if there is nothing to do. Deck never takes the step by itself.'),
  }),
);
export type Answers = z.infer<typeof Answers>;

export function publishedAnswers({ nextStep, ...rest }: model.Answers, clusterName: string): Answers {
  const published = (step: model.Step): Step => ({ ...step, command: commandOf(step, clusterName) });
  const otherwise = nextStep?.otherwise && published(nextStep.otherwise);
  return { ...rest, nextStep: nextStep && { ...published(nextStep), otherwise } };
}
