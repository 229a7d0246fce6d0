import 'server-only';
import { z } from 'zod';
import { areas, type HealthView, levels, verdicts } from '@/lib/health/types';
import { healthView } from '@/lib/health/view';
import { type ApiRoute, route } from '../route';
import { Text, Time } from '../schemas';

const Health = z.object({
  verdict: z
    .enum(verdicts)
    .describe('`unknown` means that a check has no current result. Accepted risks do not count.'),
  checking: z.boolean().describe('Checks are running. Ask again for their results.'),
  entries: z.array(
    z.object({
      key: z.string().describe('Stays the same for as long as the problem lasts.'),
      area: z.enum(areas),
      level: z.enum(levels),
      title: Text,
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

const published = ({ verdict, checking, entries }: HealthView): z.infer<typeof Health> => ({
  verdict,
  checking,
  entries: entries.map(({ key, area, level, title, fix, evidence, omitted, accepted }) => ({
    key,
    area,
    level,
    title,
    omitted,
    page: fix.href,
    evidence: evidence.map(({ at, href: _, ...rest }) => ({ ...rest, at: at ? iso(at) : undefined })),
    accepted: accepted && { ...accepted, endsAt: iso(accepted.endsAt) },
  })),
});

export const healthRoutes: ApiRoute[] = [
  route({
    id: 'getHealth',
    method: 'GET',
    path: '/clusters/{clusterId}/health',
    tag: 'Clusters',
    summary: 'Get a cluster’s health verdict and problems',
    role: 'viewer',
    response: Health,
    handle: async ({ params }) => published(await healthView(params.clusterId)),
  }),
  route({
    id: 'checkHealth',
    method: 'POST',
    path: '/clusters/{clusterId}/health/check',
    tag: 'Clusters',
    summary: 'Start all health checks of a cluster',
    role: 'operator',
    exempt: 'reads',
    response: Health,
    handle: async ({ params }) => published(await healthView(params.clusterId, 'all')),
  }),
];
