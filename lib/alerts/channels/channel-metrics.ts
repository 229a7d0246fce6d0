import 'server-only';
import { Gauge, Registry } from 'prom-client';
import { enabledChannelHealth } from './channel-health';
import type { ChannelHealth } from './channel-schemas';

/** Returns the state of every enabled alert channel as Prometheus text. */
export async function channelMetricsText(): Promise<string> {
  const channels = await enabledChannelHealth();
  if (channels.length === 0) return '';
  const register = new Registry();
  const add = (name: string, help: string, read: (channel: ChannelHealth) => number): void => {
    const gauge = new Gauge({ name, help, labelNames: ['channel'], registers: [register] });
    for (const channel of channels) gauge.set({ channel: channel.name }, read(channel));
  };
  add('deck_alert_channel_failing', '1 while messages or tests do not reach the channel.', ({ lastError }) =>
    Number(lastError !== undefined),
  );
  add(
    'deck_alert_channel_backlog',
    'Messages that wait to be sent to the channel.',
    ({ waiting }) => waiting,
  );
  add('deck_alert_channel_lost', 'Messages that Deck gave up on in the last 7 days.', ({ lost }) => lost);
  return `${await register.metrics()}\n`;
}
