import 'server-only';
import { checkCompatibility } from '@/lib/cluster/compatibility/check';
import { versionOf } from '@/lib/cluster/installations/sessions/version';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { withWaivers } from '@/lib/core/findings/cannot-tell-findings';
import type { Finding } from '@/lib/core/findings/finding';
import { sameVersion } from '@/lib/core/lint/version';
import { serverVersionOf, waiversOf } from '@/lib/runs/waivers';

/** A waiver applies to one version. An upgrade may have changed that since the last check, so Deck asks the servers. */
export async function refreshVersion(cluster: ResolvedCluster): Promise<void> {
  const versions = await Promise.all(controllersOf(cluster).map((node) => versionOf(node).catch(() => '')));
  const known = await serverVersionOf(cluster.id);
  if (versions.some(Boolean) && !versions.some((each) => sameVersion(each, known)))
    await checkCompatibility(cluster.id).catch(() => undefined);
}

/** Returns a review's findings, without the questions that the cluster's waivers answer. */
export async function afterWaivers(cluster: ResolvedCluster, findings: Finding[]): Promise<Finding[]> {
  if (!findings.some(({ check }) => check)) return findings;
  await refreshVersion(cluster);
  return withWaivers(findings, await waiversOf({ clusterId: cluster.id }));
}
