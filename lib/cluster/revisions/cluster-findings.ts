import 'server-only';
import { lintContext, lintDraft } from '@/lib/cluster/records/lint-draft';
import { shownClaims } from '@/lib/cluster/records/read-claims';
import { hideSecrets } from '@/lib/core/config/secret-values';
import type { Finding } from '@/lib/core/findings/finding';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { findingsOf, withoutStartClaims } from './findings';
import { lastRead } from './last-read';
import { newestApplied } from './store';

/**
 * Returns the findings that the Config tabs show, without contacting any host. It checks the files' text, because
 * the spec has lost their line endings, duplicate keys and unparsable lines.
 */
export async function clusterFindings(clusterId: string): Promise<Finding[]> {
  const revision = await newestApplied(clusterId);
  if (!revision) return hideSecrets(await lintDraft(clusterId, shownClaims));
  const context = await lintContext(clusterId, shownClaims);
  const spec = ClusterSpec.parse(context.cluster.spec);
  const found = findingsOf(spec, lastRead(revision), context);
  return hideSecrets(withoutStartClaims(found, () => findingsOf(spec, revision.documents, context)));
}
