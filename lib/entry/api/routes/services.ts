import 'server-only';
import { z } from 'zod';
import { LaunchCommands } from '@/lib/cluster/records/launch-decision';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { launchView } from '@/lib/operations/launch-commands/view';
import { clusterServices } from '@/lib/operations/services/services';
import { type ApiRoute, route } from '../route';
import { Problem, Text } from '../schemas';

const OnHost = z.object({
  hostId: z.string(),
  address: z.string(),
  error: Problem.optional().describe('Why Deck could not inspect the host.'),
});

const Service = z.object({
  alias: z.string(),
  unit: z.string(),
  file: z.string().describe('`not-installed`, or the state in systemd, such as `enabled`.'),
  active: z.string(),
  differs: z.boolean().describe('The unit file is not what Deck would write.'),
  shutdown: z.string().optional().describe('Why a reboot would not stop this agent’s nodes in order.'),
  process: z
    .object({ pid: z.number(), outside: z.boolean().describe('systemd does not supervise it.') })
    .optional(),
  other: z.string().optional().describe('Another unit that runs the node, or `supervisord`.'),
});

const Launch = OnHost.extend({
  alias: z.string(),
  launcher: z.string().optional().describe('Absent if the node is not running.'),
  service: z.string().optional(),
  commands: LaunchCommands.optional(),
  proposal: LaunchCommands.optional(),
  questions: z
    .array(z.object({ key: z.string(), text: Text, watchdog: z.boolean() }))
    .describe('What may restart the node. Answer them with the `launch-commands` operation.'),
  accepted: z.array(z.string()).describe('The keys of the questions that an administrator has accepted.'),
});

const read = { method: 'GET', tag: 'Clusters', role: 'viewer' } as const;

export const serviceRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'getServices',
    path: '/clusters/{clusterId}/services',
    summary: 'Read the systemd units on a cluster’s hosts',
    response: z.object({
      hosts: z.array(OnHost.extend({ systemd: z.boolean(), services: z.array(Service) })),
    }),
    handle: async ({ params }) => ({ hosts: await clusterServices(await resolveCluster(params.clusterId)) }),
  }),
  route({
    ...read,
    id: 'getLaunchers',
    path: '/clusters/{clusterId}/launchers',
    summary: 'Read how each controller, agent or standalone server is started',
    response: z.object({ nodes: z.array(Launch) }),
    handle: async ({ params }) => ({ nodes: await launchView(params.clusterId) }),
  }),
];
