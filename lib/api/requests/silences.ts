import 'server-only';
import { z } from 'zod';
import { createSilence, endSilence, listSilences, SilenceInput } from '@/lib/alerts/rules/silences';
import { byId } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { named, Time } from '../schemas';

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

// Without a cluster, a silence covers all of them and needs the Deck-wide role.
const write = {
  method: 'POST',
  tag: 'Alerts',
  role: 'operator',
  exempt: 'deck-only',
} as const;

export const silences = {
  listSilences: request({
    method: 'GET',
    path: '/silences',
    tag: 'Alerts',
    summary: 'List silences that are in force or ended in the last week',
    role: 'viewer',
    on: 'any',
    input: Paging,
    output: pageOf(Silence),
    run: async (paging, { access }) =>
      pageList(await listSilences(access), paging, ({ endsAt, id }) => `${endsAt} ${id}`, 'desc'),
  }),
  createSilence: request({
    ...write,
    path: '/silences',
    summary: 'Silence alerts of all clusters',
    also: {
      id: 'createClusterSilence',
      path: '/clusters/{clusterId}/silences',
      summary: 'Silence alerts of one cluster',
    },
    description:
      'Without `rule` or `subject`, it matches every rule or subject. `endsAt` is at most 90 days ahead.',
    audit: 'alert-silence.create',
    input: SilenceInput,
    output: Silence,
    async run(input, actor) {
      const id = await createSilence(input, actor);
      return byId(await listSilences(actor.access), id);
    },
  }),
  endSilence: request({
    ...write,
    path: '/silences/{silenceId}/end',
    summary: 'End a silence of all clusters',
    also: {
      id: 'endClusterSilence',
      path: '/clusters/{clusterId}/silences/{silenceId}/end',
      summary: 'End a silence of one cluster',
    },
    audit: 'alert-silence.end',
    input: SilenceInput.pick({ clusterId: true }),
    async run({ silenceId, clusterId }, actor) {
      const { id, cluster } = byId(await listSilences(actor.access), silenceId);
      // The Deck-wide role may end any silence.
      await endSilence({ id, clusterId: clusterId ?? cluster?.id }, actor);
    },
  }),
};
