import 'server-only';
import { z } from 'zod';
import { OfCluster } from '@/lib/cluster/records/schemas';
import { closeDirectories } from '@/lib/health/open-directories';
import { acceptRisk, RiskInput, RiskKey, withdrawRisk } from '@/lib/health/risks';
import { areas, type HealthView, levels, verdicts } from '@/lib/health/types';
import { healthView } from '@/lib/health/view';
import { isWriteProbeOn, setWriteProbe, WriteProbeInput } from '@/lib/health/write-probe';
import { Answers, publishedAnswers } from '../answers';
import { existingCluster } from '../existing-cluster';
import { forward } from '../forward';
import { type ApiRoute, route } from '../route';
import { Text, Time } from '../schemas';

export const Nature = z.enum(['broken', 'risk', 'past']).describe('Broken now, a risk, or an earlier event.');

export const badgeFields = {
  current: z.enum(verdicts).describe('The badge in the console. Only what is broken now counts.'),
  risks: z.number().describe('The number of risks that nobody has accepted.'),
};

export const Health = z.object({
  verdict: z
    .enum(verdicts)
    .describe('`unknown` means that a check has no current result. Accepted risks do not count.'),
  checking: z.boolean().describe('Checks are running. Ask again for their results.'),
  entries: z.array(
    z.object({
      key: z.string().describe('Stays the same for as long as the problem lasts.'),
      area: z.enum(areas),
      level: z.enum(levels),
      nature: Nature.optional().describe(`${Nature.description} Absent in reports of older releases.`),
      title: Text,
      subjects: z.array(z.string()).describe('Everything that the problem affects.'),
      incident: z.string().optional().describe('The key of the incident that explains it.'),
      page: z.string().describe('The path of the page with the fix.'),
      evidence: z.array(
        z.object({
          subject: z.string(),
          message: Text,
          seen: z.string().optional(),
          at: Time.optional(),
          remedy: Text.optional(),
        }),
      ),
      omitted: z.number().describe('The number of occurrences that `evidence` leaves out.'),
      accepted: z.object({ reason: z.string(), by: z.string(), endsAt: Time }).optional(),
    }),
  ),
});

const iso = (at: number): string => new Date(at).toISOString();

export const publishedHealth = ({
  verdict,
  checking,
  entries,
}: Pick<HealthView, 'verdict' | 'checking' | 'entries'>): z.infer<typeof Health> => ({
  verdict,
  checking,
  entries: entries.map(
    ({ key, area, level, nature, title, subjects, fix, evidence, omitted, accepted, incident }) => ({
      key,
      incident,
      area,
      level,
      nature,
      title,
      subjects,
      omitted,
      page: fix.href,
      evidence: evidence.map(({ at, href: _, ...rest }) => ({ ...rest, at: at ? iso(at) : undefined })),
      accepted: accepted && { ...accepted, endsAt: iso(accepted.endsAt) },
    }),
  ),
});

const CurrentHealth = Health.extend({ ...badgeFields, answers: Answers });

const currentHealth = (view: HealthView): z.infer<typeof CurrentHealth> => ({
  ...publishedHealth(view),
  current: view.current,
  risks: view.risks,
  answers: publishedAnswers(view.answers, view.clusterName),
});

const write = { tag: 'Health', role: 'operator', exempt: 'deck-only' } as const;

export const healthRoutes: ApiRoute[] = [
  route({
    id: 'getHealth',
    method: 'GET',
    path: '/clusters/{clusterId}/health',
    tag: 'Clusters',
    summary: 'Get a cluster’s health verdict and problems',
    role: 'viewer',
    response: CurrentHealth,
    handle: async ({ params, actor }) => currentHealth(await healthView(params.clusterId, actor.access)),
  }),
  route({
    id: 'checkHealth',
    actions: ['checkHealthAction'],
    method: 'POST',
    path: '/clusters/{clusterId}/health/check',
    tag: 'Clusters',
    summary: 'Start all health checks of a cluster',
    role: 'operator',
    exempt: 'reads',
    response: CurrentHealth,
    handle: async ({ params, actor }) =>
      currentHealth(await healthView(params.clusterId, actor.access, 'all')),
  }),
  forward({
    ...write,
    id: 'acceptRisk',
    path: '/clusters/{clusterId}/health/risks',
    summary: 'Leave a problem out of the verdict until a date',
    description: 'Take `key`, `level` and `subjects` from the entry in the cluster’s health.',
    actions: ['acceptRiskAction'],
    input: RiskInput,
    run: acceptRisk,
  }),
  forward({
    ...write,
    id: 'withdrawRisk',
    path: '/clusters/{clusterId}/health/risks/withdraw',
    summary: 'Count a problem in the verdict again',
    actions: ['withdrawRiskAction'],
    input: RiskKey,
    run: withdrawRisk,
  }),
  route({
    id: 'getWriteProbe',
    method: 'GET',
    path: '/clusters/{clusterId}/health/write-probe',
    tag: 'Health',
    summary: 'Get whether the write probe is on',
    role: 'viewer',
    response: z.object({ enabled: z.boolean() }),
    async handle({ params }) {
      await existingCluster(params);
      return { enabled: await isWriteProbeOn(params.clusterId) };
    },
  }),
  forward({
    id: 'setWriteProbe',
    path: '/clusters/{clusterId}/health/write-probe',
    tag: 'Health',
    summary: 'Turn the write probe on or off',
    role: 'administrator',
    actions: ['setWriteProbeAction'],
    input: WriteProbeInput,
    run: setWriteProbe,
  }),
  forward({
    id: 'closeDirectories',
    path: '/clusters/{clusterId}/health/close-directories',
    tag: 'Health',
    summary: 'Close the cluster’s directories to other Linux users',
    role: 'operator',
    actions: ['closeDirectoriesAction'],
    input: OfCluster,
    run: closeDirectories,
  }),
];
