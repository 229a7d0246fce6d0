import 'server-only';
import { readClaims, readClaimsOnOwnHosts } from '@/lib/cluster/records/read-claims';
import { inTurns } from '@/lib/core/async/in-turns';
import type { Finding } from '@/lib/core/findings/finding';
import { lintSteps } from '@/lib/core/lint/lint';
import { unknownNameAsAdvice } from '@/lib/core/lint/unknown-name';
import { type Claims, ofClusters } from '@/lib/core/topology/claims';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { lintFacts } from '@/lib/inventory/hosts/lint-facts';
import { ofMember } from '@/lib/inventory/hosts/node-address';
import type { Licence } from '@/lib/inventory/licences/parse';
import { db } from '@/lib/platform/db/client';

/** Returns what the lint rules need besides the configuration: licence, package version, host facts and others' claims on the hosts. */
export async function lintContext(clusterId: string, claimsOf: (id: string) => Promise<Claims> = readClaims) {
  const [cluster, claims] = await Promise.all([
    db().cluster.findUniqueOrThrow({
      where: { id: clusterId },
      include: { licence: true, package: true, hosts: { include: { host: true } } },
    }),
    claimsOf(clusterId),
  ]);
  const facts = cluster.hosts.flatMap((member) => lintFacts(ofMember(member)) ?? []);
  return {
    cluster,
    // A login's open files limit is not that of a container or a running node. Health reads theirs.
    hosts:
      cluster.package?.image || cluster.deployedAt ? facts.map(({ openFiles: _, ...rest }) => rest) : facts,
    ...(cluster.licence ? { licence: cluster.licence.details as unknown as Licence } : {}),
    ...(cluster.package ? { version: cluster.package.version } : {}),
    isDraft: !cluster.deployedAt,
    containers: cluster.package?.image,
    installDirs: [cluster.installDir],
    // Once deployment has started, a process on one of the cluster's ports may be its own node.
    claims: claims.begun ? ofClusters(claims) : claims,
  };
}

export type LintContext = Awaited<ReturnType<typeof lintContext>>;

/** Returns the findings on a spec within its cluster's context. */
export function lintSpec(spec: ClusterSpec, context: LintContext): Promise<Finding[]> {
  return inTurns(lintSteps({ ...context, spec, now: new Date() }));
}

/**
 * Returns all findings for a stored draft or deployed cluster. After an applied config change, unknown names are
 * only advice, as they were in that change.
 */
export async function lintDraft(clusterId: string, claimsOf = readClaimsOnOwnHosts): Promise<Finding[]> {
  const context = await lintContext(clusterId, claimsOf);
  const findings = await lintSpec(ClusterSpec.parse(context.cluster.spec), context);
  const changed = await db().configRevision.count({ where: { clusterId, status: 'applied' } });
  return changed > 0 ? findings.map(unknownNameAsAdvice) : findings;
}
