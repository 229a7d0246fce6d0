import type { Finding } from '@/lib/core/finding';
import { lintCluster } from '@/lib/core/lint/lint';
import type { ClusterSpec } from '@/lib/core/topology/spec';

const nameOf = ({ rule, severity, file, line, host, alias, message }: Finding) =>
  JSON.stringify([rule, severity, file, line, host, alias, message.en]);

/** Returns the configuration findings that appear only under the new version, such as renamed parameters. Pure. */
export function configurationChecks(
  spec: ClusterSpec,
  { from, to, now }: { from: string; to: string; now: Date },
): Finding[] {
  const before = new Set(lintCluster({ spec, version: from, now }).map(nameOf));
  return lintCluster({ spec, version: to, now }).filter((finding) => !before.has(nameOf(finding)));
}
