import 'server-only';
import { z } from 'zod';
import { answersFor } from '@/lib/alerts/incidents/answers';
import { observedState } from '@/lib/monitoring/state/observed';
import { Answers, publishedAnswers } from '../answers';
import { requireDeployed } from '../existing-cluster';
import { type ApiRoute, route } from '../route';
import { EpochMs } from '../schemas';

const Answer = z.enum(['yes', 'no', 'unknown']);

const Host = z.object({
  id: z.string(),
  address: z.string(),
  access: z.enum(['reachable', 'no-ssh', 'unreachable', 'unknown']).describe('What Deck can reach of it.'),
  seenByPeers: Answer.describe('Whether the cluster’s other hosts reach it.'),
  rebootedAt: EpochMs.optional(),
  emptied: z.boolean().optional().describe('It has lost its installation or its data.'),
  unwritable: z.boolean().optional().describe('Its nodes cannot write to their directories.'),
  maintenance: z.enum(['entering', 'down', 'leaving']).optional(),
  declaredLost: z.boolean().optional(),
  skipped: z
    .array(z.object({ operation: z.string(), at: EpochMs }))
    .optional()
    .describe('The operations that it missed while it was unreachable.'),
});

const Node = z.object({
  alias: z.string(),
  role: z.string(),
  host: z.string(),
  condition: z
    .enum(['running', 'slow', 'starting', 'unresponsive', 'stopped', 'down', 'held', 'unknown'])
    .describe('`stopped` is on purpose, and `down` is not. Something keeps a `held` node from starting.'),
  inContact: Answer.describe('Whether it is in contact with the rest of the cluster.'),
  since: EpochMs.optional(),
  version: z.string().optional(),
});

export const stateRoutes: ApiRoute[] = [
  route({
    id: 'getState',
    method: 'GET',
    path: '/clusters/{clusterId}/state',
    tag: 'Clusters',
    summary: 'Get what works, why not, and the next step',
    role: 'viewer',
    response: Answers.extend({ hosts: z.array(Host), nodes: z.array(Node) }),
    async handle({ params, actor }) {
      await requireDeployed(params.clusterId);
      const state = await observedState(params.clusterId);
      const { name, hosts, nodes } = state;
      return { ...publishedAnswers(await answersFor(state, actor.access), name), hosts, nodes };
    },
  }),
];
