import 'server-only';
import { z } from 'zod';
import { ChannelInput, EmailConfig, WebhookConfig } from '@/lib/alerts/channels/channel-schemas';
import { createChannel, deleteChannel, listChannels, updateChannel } from '@/lib/alerts/channels/channels';
import { testChannel } from '@/lib/alerts/channels/test-channel';
import { DECK_ITSELF } from '@/lib/platform/announcements/routing';
import { byId, requireClusterIds } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { type ApiRoute, command, route } from '../route';
import { named, Time } from '../schemas';

const Channel = named(
  'Channel',
  z.object({
    id: z.string(),
    name: z.string(),
    kind: z.enum(['webhook', 'email']),
    enabled: z.boolean(),
    severity: z.string(),
    language: z.string(),
    config: z.union([WebhookConfig, EmailConfig]),
    hasPassword: z.boolean().optional(),
    routing: z.object({
      clusters: z.array(z.string()).nullable(),
      rules: z.array(z.string()).nullable(),
      repeatMinutes: z.number().nullable(),
      mentions: z.array(z.string()).describe('Empty unless you are an administrator.'),
    }),
    waiting: z.number().describe('The number of queued messages.'),
    lost: z.number().describe('The number of messages that Deck gave up on in the last 7 days.'),
    lastError: z.string().optional(),
    lastDeliveredAt: Time.optional(),
  }),
);

const ROUTING = `\`severity\` is the lowest that is sent. In \`routing\`, null means all clusters, all rules or no repeats. \`routing.clusters\` holds cluster ids, and \`${DECK_ITSELF}\` for Deck’s own alerts.`;

/** Mentions may be mobile numbers. */
const shownTo = async ({ role }: { role: string }) =>
  (await listChannels()).map((row) =>
    role === 'administrator' ? row : { ...row, routing: { ...row.routing, mentions: [] } },
  );

/** The id of a removed cluster may stay. */
const requireRoutable = ({ routing }: ChannelInput, before: string[] | null) =>
  requireClusterIds(
    ['routing', 'clusters'],
    routing?.clusters?.filter((id) => id !== DECK_ITSELF && !before?.includes(id)) ?? [],
  );

const read = { method: 'GET', tag: 'Alerts', role: 'viewer' } as const;
const write = { method: 'POST', tag: 'Alerts', role: 'administrator', exempt: 'deck-only' } as const;

export const channelRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'listChannels',
    path: '/channels',
    summary: 'List alert channels by name',
    query: Paging,
    response: pageOf(Channel),
    handle: async ({ query, actor }) => pageList(await shownTo(actor), query, ({ name }) => name),
  }),
  route({
    ...read,
    id: 'getChannel',
    path: '/channels/{channelId}',
    summary: 'Get an alert channel',
    response: Channel,
    handle: async ({ params, actor }) => byId(await shownTo(actor), params.channelId),
  }),
  route({
    ...write,
    id: 'createChannel',
    path: '/channels',
    summary: 'Create an alert channel',
    description: ROUTING,
    actions: ['createChannelAction'],
    body: ChannelInput,
    response: Channel,
    async handle({ body, actor }) {
      await requireRoutable(body, null);
      const id = await createChannel(body, actor);
      return byId(await listChannels(), id);
    },
  }),
  route({
    ...write,
    id: 'updateChannel',
    path: '/channels/{channelId}',
    summary: 'Replace the settings of an alert channel',
    description: `Secrets and routing that you leave out are kept. An empty secret or password is removed. ${ROUTING}`,
    actions: ['updateChannelAction'],
    body: ChannelInput,
    response: Channel,
    async handle({ params: { channelId: id }, body, actor }) {
      await requireRoutable(body, byId(await listChannels(), id).routing.clusters);
      await updateChannel(id, body, actor);
      return byId(await listChannels(), id);
    },
  }),
  route({
    ...write,
    id: 'testChannel',
    path: '/channels/{channelId}/test',
    summary: 'Send a test message',
    exempt: 'reads',
    actions: ['testChannelAction'],
    response: z.object({
      ok: z.boolean().describe('False if the message was not delivered.'),
      answer: z.string(),
      ms: z.number(),
    }),
    handle: ({ params, actor }) => testChannel(params.channelId, actor),
  }),
  command({
    ...write,
    id: 'deleteChannel',
    path: '/channels/{channelId}/delete',
    summary: 'Delete an alert channel and its queued messages',
    actions: ['deleteChannelAction'],
    handle: ({ params, actor }) => deleteChannel(params.channelId, actor),
  }),
];
