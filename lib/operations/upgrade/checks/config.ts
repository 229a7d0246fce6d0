import { inDoubt } from '@/lib/core/cannot-tell-findings';
import { type Finding, forbids } from '@/lib/core/finding';
import { lintCluster } from '@/lib/core/lint/lint';
import type { Text } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';

const nameOf = ({ rule, severity, file, line, host, alias, message }: Finding) =>
  JSON.stringify([rule, severity, file, line, host, alias, message.en]);

const mayExit: Text = {
  en: 'If a standalone server behaves like a data node, it stays down until you set a cache size or roll back.',
  zh: '若单节点的行为与数据节点相同，则在设置缓存大小或回退之前，它将无法启动。',
};

/** Returns the configuration findings that appear only under the new version, such as renamed parameters. Pure. */
export function configurationChecks(
  spec: ClusterSpec,
  { from, to, now }: { from: string; to: string; now: Date },
): Finding[] {
  const before = new Set(lintCluster({ spec, version: from, now }).map(nameOf));
  return lintCluster({ spec, version: to, now })
    .filter((finding) => !before.has(nameOf(finding)))
    .map((finding) =>
      isStandalone(spec) && finding.rule === 'V-RES-04' && forbids(finding)
        ? inDoubt(finding, { assumption: 'SINGLE-26', because: mayExit })
        : finding,
    );
}
