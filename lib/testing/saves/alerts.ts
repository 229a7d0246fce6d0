import type { ChannelInput } from '@/lib/alerts/channels/channel-schemas';
import { createChannel } from '@/lib/alerts/channels/channels';
import { type SaveCases, SECRET } from '../saves';

export default {
  updateAlertRule: () => ({
    first: { kind: 'disk-low', forS: 11 },
    second: { kind: 'disk-low', forS: 12 },
    readAt: '/alert-rules?limit=200',
  }),
  setAlertThreshold: ({ clusterId }) => ({
    first: { clusterId, kind: 'disk-low', threshold: 15 },
    second: { clusterId, kind: 'disk-low', threshold: null },
    readAt: '/alert-thresholds',
  }),
  updateLogPattern: ({ clusterId }) => ({
    first: { patternId: 'disk-full', clusterId },
    second: { patternId: 'disk-full', clusterId: null },
    readAt: '/log-patterns',
  }),
  async updateChannel({ clusterId }) {
    const channel: ChannelInput = {
      kind: 'webhook',
      name: `pager ${crypto.randomUUID()}`,
      enabled: false,
      severity: 'warning',
      language: 'en',
      preset: 'json',
      url: `http://127.0.0.1:9/${SECRET}`,
    };
    const channelId = await createChannel(channel, { userName: 'ann' });
    const routing = { clusters: [clusterId], rules: null, repeatMinutes: null, mentions: [] };
    return {
      first: { ...channel, channelId, routing },
      second: { ...channel, channelId, secret: SECRET },
      readAt: `/channels/${channelId}`,
    };
  },
} satisfies SaveCases;
