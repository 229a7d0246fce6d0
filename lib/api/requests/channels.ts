import 'server-only';
import { z } from 'zod';
import { ChannelInput, EmailConfig, WebhookConfig } from '@/lib/alerts/channels/channel-schemas';
import { createChannel, deleteChannel, listChannels, updateChannel } from '@/lib/alerts/channels/channels';
import { savedChannel } from '@/lib/alerts/channels/saved';
import { testChannel } from '@/lib/alerts/channels/test-channel';
import { versionOf } from '@/lib/core/changes/versions';
import { DECK_ITSELF } from '@/lib/platform/announcements/routing';
import { byId, requireClusterIds } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { named, Time, Version } from '../schemas';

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
    version: Version,
  }),
);

const ROUTING = `\`severity\` is the lowest that is sent. In \`routing\`, null means all clusters, all rules or no repeats. \`routing.clusters\` holds cluster ids, and \`${DECK_ITSELF}\` for Deck’s own alerts.`;

/** Mentions may be mobile numbers, which a version would also give away. */
async function shownTo({ role }: { role: string }): Promise<z.input<typeof Channel>[]> {
  return (await listChannels()).map((row) => {
    const shown = role === 'administrator' ? row : { ...row, routing: { ...row.routing, mentions: [] } };
    return { ...shown, version: versionOf(savedChannel(shown)) };
  });
}

/** The id of a removed cluster may stay. */
const requireRoutable = ({ routing }: ChannelInput, before: string[] | null) =>
  requireClusterIds(
    ['routing', 'clusters'],
    routing?.clusters?.filter((id) => id !== DECK_ITSELF && !before?.includes(id)) ?? [],
  );

const read = { method: 'GET', tag: 'Alerts', role: 'viewer' } as const;
const write = {
  method: 'POST',
  tag: 'Alerts',
  role: 'administrator',
  exempt: 'deck-only',
} as const;

export const channels = {
  listChannels: request({
    ...read,
    path: '/channels',
    summary: 'List alert channels by name',
    input: Paging,
    output: pageOf(Channel),
    run: async (paging, actor) => pageList(await shownTo(actor), paging, ({ name }) => name),
  }),
  getChannel: request({
    ...read,
    path: '/channels/{channelId}',
    summary: 'Get an alert channel',
    output: Channel,
    run: async ({ channelId }, actor) => byId(await shownTo(actor), channelId),
  }),
  createChannel: request({
    ...write,
    path: '/channels',
    summary: 'Create an alert channel',
    description: ROUTING,
    audit: 'alert-channel.create',
    input: ChannelInput,
    output: Channel,
    async run(channel, actor) {
      await requireRoutable(channel, null);
      const id = await createChannel(channel, actor);
      return byId(await shownTo(actor), id);
    },
  }),
  updateChannel: request({
    ...write,
    path: '/channels/{channelId}',
    summary: 'Replace the settings of an alert channel',
    description: `Secrets and routing that you leave out are kept. An empty secret or password is removed. ${ROUTING}`,
    audit: 'alert-channel.update',
    input: ChannelInput,
    output: Channel,
    replaces: async ({ channelId }) => savedChannel(byId(await listChannels(), channelId)),
    async run({ channelId: id, ...channel }, actor) {
      await requireRoutable(channel, byId(await listChannels(), id).routing.clusters);
      await updateChannel(id, channel, actor);
      return byId(await shownTo(actor), id);
    },
  }),
  testChannel: request({
    method: 'POST',
    tag: write.tag,
    role: write.role,
    path: '/channels/{channelId}/test',
    summary: 'Send a test message',
    exempt: 'reads',
    output: z.object({
      ok: z.boolean().describe('False if the message was not delivered.'),
      answer: z.string(),
      ms: z.number(),
    }),
    run: ({ channelId }, actor) => testChannel(channelId, actor),
  }),
  deleteChannel: request({
    ...write,
    path: '/channels/{channelId}/delete',
    summary: 'Delete an alert channel and its queued messages',
    audit: 'alert-channel.delete',
    run: ({ channelId }, actor) => deleteChannel(channelId, actor),
  }),
};
