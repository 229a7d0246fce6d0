import 'server-only';
import { z } from 'zod';
import { createSilence, endSilence, listSilences, SilenceInput } from '@/lib/alerts/rules/silences';
import { Paging, pageList, pageOf } from '../paging';
import { type ApiRoute, command, route } from '../route';
import { named, Time } from '../schemas';
import { byId } from './lookups';

const Silence = named(
  'Silence',
  z.object({
    id: z.string(),
    cluster: z.object({ id: z.string(), name: z.string() }).nullable().describe('Null means all clusters.'),
    rule: z.string().nullable(),
    subject: z.string().nullable(),
    reason: z.string(),
    createdBy: z.string(),
    endsAt: Time,
    active: z.boolean(),
  }),
);

const write = { method: 'POST', tag: 'Alerts', role: 'operator', exempt: 'deck-only' } as const;

/** The path decides where the role is needed, so a cluster's silences have routes of their own. */
const routesAt = (
  path: '/silences' | '/clusters/{clusterId}/silences',
  name: string,
  scope: string,
): ApiRoute[] => [
  route({
    ...write,
    id: `create${name}`,
    path,
    summary: `Silence alerts of ${scope}`,
    description:
      'Without `rule` or `subject`, it matches every rule or subject. `endsAt` is at most 90 days ahead.',
    actions: ['createSilenceAction'],
    body: SilenceInput.omit({ clusterId: true }).extend({
      subject: SilenceInput.shape.subject.unwrap().min(1).optional(),
    }),
    response: Silence,
    async handle({ params, body, actor }) {
      const id = await createSilence({ ...body, ...(params as object) }, actor);
      return byId(await listSilences(actor.access), id);
    },
  }),
  command({
    ...write,
    id: `end${name}`,
    path: `${path}/{silenceId}/end`,
    summary: `End a silence of ${scope}`,
    actions: ['endSilenceAction'],
    async handle({ params, actor }) {
      const { id, cluster } = byId(await listSilences(actor.access), params.silenceId);
      // The Deck-wide role may end any silence.
      await endSilence({ id, clusterId: cluster?.id, ...params }, actor);
    },
  }),
];

export const silenceRoutes: ApiRoute[] = [
  route({
    id: 'listSilences',
    method: 'GET',
    path: '/silences',
    tag: 'Alerts',
    summary: 'List silences that are in force or ended in the last week',
    role: 'viewer',
    on: 'any',
    query: Paging,
    response: pageOf(Silence),
    handle: async ({ query, actor }) =>
      pageList(await listSilences(actor.access), query, ({ endsAt, id }) => `${endsAt} ${id}`, 'desc'),
  }),
  ...routesAt('/silences', 'Silence', 'all clusters'),
  ...routesAt('/clusters/{clusterId}/silences', 'ClusterSilence', 'one cluster'),
];
