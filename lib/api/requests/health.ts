import 'server-only';
import { z } from 'zod';
import { verdictsFor } from '@/lib/health/fleet';
import { closeDirectories } from '@/lib/health/open-directories';
import { acceptRisk, RiskInput, RiskKey, withdrawRisk } from '@/lib/health/risks';
import { areas, type HealthView, levels, verdicts } from '@/lib/health/types';
import { healthView } from '@/lib/health/view';
import { isWriteProbeOn, setWriteProbe, WriteProbeInput } from '@/lib/health/write-probe';
import { announce } from '@/lib/platform/db/changes/announce';
import { Answers, publishedAnswers } from '../answers';
import { request } from '../request';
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

const write = { method: 'POST', tag: 'Health', role: 'operator', exempt: 'deck-only' } as const;

export const health = {
  getHealth: request({
    method: 'GET',
    path: '/clusters/{clusterId}/health',
    tag: 'Clusters',
    summary: 'Get a cluster’s health verdict and problems',
    role: 'viewer',
    output: CurrentHealth,
    run: ({ clusterId }, { access }) => healthView(clusterId, access),
    forApi: currentHealth,
  }),
  listVerdicts: request({
    method: 'GET',
    role: 'viewer',
    on: 'any',
    subjects: ['health', 'config', 'backups', 'alerts'],
    input: z.object({ only: z.string().max(60).optional() }),
    run: ({ only }, { access }) => verdictsFor(access, only),
  }),
  checkHealth: request({
    method: 'POST',
    path: '/clusters/{clusterId}/health/check',
    tag: 'Clusters',
    summary: 'Start all health checks of a cluster',
    role: 'operator',
    exempt: 'reads',
    output: CurrentHealth,
    async run({ clusterId }, { access }) {
      const view = await healthView(clusterId, access, 'all');
      announce(['health'], [clusterId]);
      return currentHealth(view);
    },
  }),
  acceptRisk: request({
    ...write,
    path: '/clusters/{clusterId}/health/risks',
    summary: 'Leave a problem out of the verdict until a date',
    description: 'Take `key`, `level` and `subjects` from the entry in the cluster’s health.',
    audit: 'risk.accept',
    input: RiskInput,
    run: acceptRisk,
  }),
  withdrawRisk: request({
    ...write,
    path: '/clusters/{clusterId}/health/risks/withdraw',
    summary: 'Count a problem in the verdict again',
    audit: 'risk.withdraw',
    input: RiskKey,
    run: withdrawRisk,
  }),
  getWriteProbe: request({
    method: 'GET',
    path: '/clusters/{clusterId}/health/write-probe',
    tag: 'Health',
    summary: 'Get whether the write probe is on',
    role: 'viewer',
    output: z.object({ enabled: z.boolean() }),
    run: async ({ clusterId }) => ({ enabled: await isWriteProbeOn(clusterId) }),
  }),
  setWriteProbe: request({
    method: 'POST',
    path: '/clusters/{clusterId}/health/write-probe',
    tag: 'Health',
    summary: 'Turn the write probe on or off',
    role: 'administrator',
    audit: 'cluster.write-probe',
    input: WriteProbeInput,
    run: setWriteProbe,
  }),
  closeDirectories: request({
    method: 'POST',
    path: '/clusters/{clusterId}/health/close-directories',
    tag: 'Health',
    summary: 'Close the cluster’s directories to other Linux users',
    role: 'operator',
    audit: 'cluster.close-directories',
    run: closeDirectories,
  }),
};
