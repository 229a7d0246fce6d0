import type { Finding } from '@/lib/core/findings/finding';
import { shutdownBugFindings } from '@/lib/core/lint/shutdown-bug';
import type { ClusterSpec } from '@/lib/core/topology/spec';

/** What step 3 and the deployment's review both report about a configuration: its lint and the version's known bugs. */
export function configFindings(lint: Finding[], spec: ClusterSpec, version: string | undefined): Finding[] {
  return [
    // The limit of open files is not a setting. The deployment raises or reports it.
    ...lint.filter(({ rule }) => rule !== 'V-RES-12'),
    ...shutdownBugFindings(spec, version),
  ];
}
