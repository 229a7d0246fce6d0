import 'server-only';
import { z } from 'zod';
import { planChanges } from '@/lib/operations/apply/changes';
import { ChangesInput } from '@/lib/operations/apply/schemas';
import { existingCluster } from '../existing-cluster';
import { type ApiRoute, route } from '../route';
import { Finding, Text } from '../schemas';
import { requireKnown } from './drafts';

const Change = z.object({
  operation: z.string().describe('An operation, `resume` for a run, or `backup-schedule`.'),
  title: Text,
  input: z.record(z.string(), z.unknown()).optional().describe('Absent until it can be worked out.'),
  differences: z.array(
    z.object({ field: z.string(), wanted: z.string().optional(), actual: z.string().optional() }),
  ),
  removes: z.array(z.string()).optional().describe('The nodes and fields that it removes or reduces.'),
  dependent: z.boolean().optional().describe('An earlier change may resolve what blocks it now.'),
});

export const clusterChangeRoutes: ApiRoute[] = [
  route({
    id: 'planClusterChanges',
    method: 'POST',
    path: '/clusters/{clusterId}/changes',
    tag: 'Deployment',
    summary: 'List the operations that would make a cluster match a spec',
    description: 'This call changes nothing. "deck apply" starts the first operation, and then asks again.',
    role: 'operator',
    exempt: 'reads',
    body: ChangesInput,
    response: z.object({
      changes: z.array(Change),
      findings: z.array(Finding.extend({ field: z.string().optional() })),
      waitFor: z.string().optional().describe('A run that must end first.'),
      role: z.string().describe('The token’s role on this cluster.'),
    }),
    async handle({ params, body, actor }) {
      const clusterId = await existingCluster(params);
      await requireKnown({ spec: body.spec, packageId: body.package?.id, licenceId: body.licence?.id });
      return { ...(await planChanges(clusterId, body)), role: actor.role };
    },
  }),
];
