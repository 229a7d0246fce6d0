import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { addedFindings } from '@/lib/core/findings/merge-findings';
import { lintCluster } from '@/lib/core/lint/lint';
import type { Text } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';

const mayExit: Text = {
  en: 'If a standalone server behaves like a data node, it stays down until you set a cache size or roll back.',
  zh: '若单节点的行为与数据节点相同，则在设置缓存大小或回退之前，它将无法启动。',
};

/** Returns the configuration findings that appear only under the new version, such as renamed parameters. Pure. */
export function configurationChecks(
  spec: ClusterSpec,
  { from, to, now }: { from: string; to: string; now: Date },
): Finding[] {
  const lint = (version: string): Finding[] => lintCluster({ spec, version, now });
  return addedFindings(lint(from), lint(to)).map((finding) =>
    isStandalone(spec) && finding.rule === 'V-RES-04' && forbids(finding)
      ? inDoubt(finding, { assumption: 'SINGLE-26', because: mayExit })
      : finding,
  );
}
