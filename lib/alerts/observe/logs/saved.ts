import type { Text } from '@/lib/core/text';

type Settings = { name: Text } & Record<'text' | 'isRegex' | 'severity' | 'enabled' | 'nodes', unknown>;

/** Returns what a pattern's form saves: the value behind a version, a conflict and an audit entry. */
export function savedPattern(pattern: Settings & { clusterName?: string }): Settings & { cluster: unknown } {
  const { name, text, isRegex, severity, enabled, clusterName, nodes } = pattern;
  return { name, text, isRegex, severity, enabled, cluster: clusterName ?? { en: 'all', zh: '全部' }, nodes };
}
