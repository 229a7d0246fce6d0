// What a form saves, without secrets: the value behind a version, a conflict and an audit entry.
import type { ChannelSettings } from './channels/channel-schemas';
import type { Rule } from './checks/list';
import type { LogPattern } from './observe/logs/log-patterns';

const all = { en: 'all', zh: '全部' };

export function savedRule({ enabled, severity, threshold, forS, clearS }: Rule): Omit<Rule, 'kind'> {
  return { enabled, severity, threshold, forS, clearS };
}

/** A cluster without its own limit has no row. */
export const savedThreshold = (row?: { threshold: number } | null) => ({ threshold: row?.threshold ?? null });

export function savedPattern({ name, text, isRegex, severity, enabled, clusterName, nodes }: LogPattern) {
  return { name, text, isRegex, severity, enabled, cluster: clusterName ?? all, nodes };
}

export function savedChannel(channel: ChannelSettings) {
  const { name, kind, enabled, severity, language, config, routing, clusterNames } = channel;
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
  };
}
