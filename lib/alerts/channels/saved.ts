import type { ChannelSettings } from './channel-schemas';

const all = { en: 'all', zh: '全部' };

/** Returns what a channel's form saves, without secrets: the value behind a version, a conflict and an audit entry. */
export function savedChannel(channel: ChannelSettings) {
  const { name, kind, enabled, severity, language, config, routing, clusterNames, secretMark } = channel;
  return {
    name,
    kind,
    enabled,
    severity,
    language,
    ...config,
    ...(channel.kind === 'email' && { hasPassword: channel.hasPassword }),
    ...routing,
    clusters: clusterNames ?? all,
    rules: routing.rules ?? all,
    secretMark,
  };
}
