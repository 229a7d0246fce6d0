import { z } from 'zod';
import { levels, verdicts } from '@/lib/health/types';
import { Answers } from '../answers';
import { named, Text, Time } from '../schemas';
import { badgeFields, Nature } from './health';

export const Health = named(
  'Health',
  z.object({
    at: Time.describe('When Deck last confirmed this status.'),
    healthy: z
      .boolean()
      .describe('True if every node is running and the cluster has a leader controller. See also `verdict`.'),
    verdict: z.enum(verdicts).describe('The worst of `reasons`, including risks and earlier events.'),
    ...badgeFields,
    answers: Answers.optional(),
    reasons: z
      .array(
        z.object({
          key: z.string(),
          level: z.enum(levels),
          nature: Nature,
          title: Text,
          incident: z.string().optional().describe('The key of the incident that explains it.'),
          messages: z.array(Text),
          seen: z
            .array(z.string())
            .describe('For each message, what was observed, such as paths. It may be empty.'),
          omitted: z.number().optional().describe('The number of further messages, if any.'),
        }),
      )
      .describe('The problems that count in the verdict, worst first, each with its first three messages.'),
    running: z.number().describe('The number of running nodes, without blocked ones.'),
    unreachable: z
      .number()
      .describe('The number of nodes whose host Deck cannot reach. They may be running.'),
    total: z.number(),
    leader: z.string().nullable().describe('A running standalone server counts as its own leader.'),
    quorum: z.object({ alive: z.number(), total: z.number() }).optional(),
    version: z.string().optional().describe('The DolphinDB version that the leader controller runs.'),
    versions: z
      .array(z.string())
      .optional()
      .describe('Present if the nodes run different versions. `?` stands for one that Deck cannot identify.'),
    licenceExpires: z.string().optional().meta({ format: 'date' }),
    problems: z.array(Text).describe('The problems that prevented Deck from checking the whole cluster.'),
  }),
);

export const Node = named(
  'Node',
  z.object({
    alias: z.string(),
    role: z.string().describe('controller, agent, datanode, computenode or single.'),
    host: z.string(),
    port: z.number(),
    health: z.enum([
      'running',
      'starting',
      'isolated',
      'unresponsive',
      'stopped',
      'unreachable',
      'paused',
      'unknown',
    ]),
    slow: z.boolean().optional().describe('The node is running, but replies late.'),
    peersReach: z
      .enum(['yes', 'no', 'unknown'])
      .optional()
      .describe(
        'Whether the cluster’s hosts connect to a running node. Present only if they or Deck cannot.',
      ),
    unconfirmed: z
      .boolean()
      .optional()
      .describe('The node is silent, but Deck cannot tell whether it has failed.'),
    since: Time.describe('When Deck first observed the node in its current health state.'),
    evidence: Text.optional(),
    isLeader: z.boolean().nullable(),
    restartFor: z
      .number()
      .optional()
      .describe(
        'Present if the node must restart to apply a configuration change. The value is the revision number of that change.',
      ),
    figures: z
      .record(z.string(), z.unknown())
      .describe('Metrics, named as in DolphinDB’s getClusterPerf. Each is a number, a string or null.'),
  }),
);

export const Absence = z
  .enum(['maintenance', 'stopped', 'held'])
  .describe('Why the node is out of service, if it has not simply failed. `stopped` means on purpose.');

export const Status = named(
  'Status',
  Health.extend({
    late: z
      .boolean()
      .optional()
      .describe('Present if you asked for a fresh status, and this is an earlier one.'),
    nodes: z.array(Node.extend({ absence: Absence.optional() })),
  }),
);
export type Status = z.infer<typeof Status>;
