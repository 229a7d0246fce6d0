import 'server-only';
import { z } from 'zod';
import { PageOptions, StartOptions } from '@/lib/change-control/schemas';
import { reviewOperation, startFromPage, startOperation } from '@/lib/change-control/start';
import { survey } from '@/lib/cluster/installations/sessions/survey';
import { LaunchCommands } from '@/lib/cluster/records/launch-decision';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { launchView } from '@/lib/operations/launch-commands/view';
import {
  autoRestartChange,
  comeBackAfter,
  controllersToRestart,
} from '@/lib/operations/services/auto-restart';
import { clusterServices } from '@/lib/operations/services/services';
import { request } from '../request';
import { Problem, Started, Text } from '../schemas';
import { reviewing, starting } from './operations';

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

const AutoRestart = z.object({ clusterId: z.string().max(64), on: z.boolean() });

const read = { method: 'GET', tag: 'Clusters', role: 'viewer' } as const;

export const services = {
  getServices: request({
    ...read,
    path: '/clusters/{clusterId}/services',
    summary: 'Read the systemd units on a cluster’s hosts',
    output: z.object({
      hosts: z.array(OnHost.extend({ systemd: z.boolean(), services: z.array(Service) })),
    }),
    async run({ clusterId }) {
      const [hosts, comeBack] = await Promise.all([
        resolveCluster(clusterId).then(clusterServices),
        comeBackAfter(clusterId).catch(() => undefined),
      ]);
      const toRestart = comeBack === undefined ? [] : await controllersToRestart(clusterId, comeBack);
      return { hosts, comeBack, toRestart };
    },
    forApi: (found) => found,
  }),
  getLaunchers: request({
    ...read,
    path: '/clusters/{clusterId}/launchers',
    summary: 'Read how each controller, agent or standalone server is started',
    output: z.object({ nodes: z.array(Launch) }),
    run: async ({ clusterId }) => ({ nodes: await launchView(clusterId) }),
    forApi: (found) => found,
  }),
  getAutoRestart: request({
    ...read,
    path: '/clusters/{clusterId}/auto-restart',
    summary: 'Get whether the controllers are set to start data and compute nodes automatically',
    output: z.object({ on: z.boolean() }),
    run: async ({ clusterId }) => ({ on: (await comeBackAfter(clusterId)) > 0 }),
  }),
  setAutoRestart: request({
    ...starting,
    path: '/clusters/{clusterId}/auto-restart',
    tag: 'Clusters',
    summary: 'Set whether the controllers start data and compute nodes automatically',
    starts: true,
    operation: 'configure',
    input: StartOptions.extend({ on: z.boolean() }),
    output: Started,
    run: ({ clusterId, on, ...options }, actor, { once }) =>
      once({ on, ...options }, async (also) => {
        const input = await autoRestartChange(clusterId, on);
        return startOperation(
          { ...options, kind: 'configure', input, consent: { accepted: [] } },
          actor,
          also,
        );
      }),
  }),
  reviewAutoRestart: request({
    ...reviewing,
    input: AutoRestart,
    // Preparing the change takes a review of its own, whose sessions serve this one too.
    run: ({ clusterId, on }, actor) =>
      survey(async () =>
        reviewOperation({ kind: 'configure', input: await autoRestartChange(clusterId, on) }, actor),
      ),
  }),
  /** A button has shown no review, so it gets one back if the change needs an answer. */
  setAutoRestartFromPage: request({
    ...starting,
    input: PageOptions.extend(AutoRestart.shape),
    run: async ({ clusterId, on, ...options }, actor) =>
      startFromPage({ kind: 'configure', input: await autoRestartChange(clusterId, on) }, options, actor),
  }),
};
