// A joining host may have its dedicated user already, from another cluster or a reverted change. Root then creates
// the installation directories, as it does on a new host.
import 'server-only';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { dedicatedUserOf } from '@/lib/inventory/hosts/dedicated-user';
import { isCreatedByRun } from '@/lib/inventory/hosts/probe/check-storage';
import { type SurveyedHost, surveyHosts } from '@/lib/operations/deploy/options/survey';

/** Returns the joining hosts on which Deck can create them. */
export async function providedHosts(
  joining: { id: string }[],
  after: () => ResolvedCluster,
): Promise<SurveyedHost[]> {
  const users = await Promise.all(joining.map(({ id }) => dedicatedUserOf(id)));
  const hosts = joining.flatMap(({ id }, index) => (users[index] ? { hostId: id } : []));
  if (hosts.length === 0) return [];
  const seen = await surveyHosts(after(), hosts);
  return seen.filter(({ dedicated, root, closed }) => dedicated && root && !closed);
}

/**
 * Drops the findings that ask the user to create a directory inside an installation that the run creates as root:
 * on the `provided` hosts, and where another finding says so.
 */
export function withoutProvided(
  findings: Finding[],
  provided: Pick<SurveyedHost, 'address'>[],
  after: () => { installations: { address: string; dir: string }[] },
): Finding[] {
  const hosts = [
    ...provided.map(({ address }) => address),
    ...findings.filter(isCreatedByRun).map(({ host }) => host),
  ];
  return findings.filter(
    ({ rule, host, seen = '' }) =>
      rule !== 'SETUP-MOVE-CLOSED' ||
      !hosts.includes(host) ||
      !after().installations.some(({ address, dir }) => address === host && isWithin(seen, dir)),
  );
}
