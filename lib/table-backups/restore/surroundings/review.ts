// The part of a table restore's review that concerns what surrounds the tables.
import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import { nodeTime } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { DatabaseFacts } from '@/lib/protocols/dolphindb/table-restore';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import type { ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import type { Part } from '../args';
import { ASK_MS, onRestoreNode, type Source } from '../source';
import { type Expiring, expiryFindings } from './expiry';
import { gapFindings, missingJobs, missingUsers, type Present, usersRemedy } from './gaps';
import { afterAttaching, nameState } from './names';
import { attachFindings, unrecordedFindings } from './notes';
import { readPresent } from './present';
import { type Restored, recordOf, type Wanted, wantedOf } from './wanted';

/** The facts of a restore that this review reads. */
interface Facts extends Pick<Source, 'manifest' | 'node'> {
  part: Part;
  targets: { from: string; table: ManifestTable; to: TableName }[];
  databases: Record<string, DatabaseFacts>;
}

export interface Surroundings {
  /** Of the jobs and users, only those that the cluster lacks. */
  wanted: Wanted;
  present: Present;
  /** The data node's time. Absent if no retention policy applies. */
  now?: WallTime | undefined;
}

const restoredIn = ({ manifest, targets, databases }: Facts): Restored[] =>
  [...new Map(targets.map(({ from, to }) => [from, to.database]))].map(([from, to]) => ({
    manifest,
    from,
    to,
    isNew: !(to in databases),
  }));

/** Jobs and users do not concern someone who repairs a live database, or copies one within its cluster. */
const isWide = (clusterId: string, facts: Facts): boolean =>
  !facts.part.database ||
  facts.manifest.cluster.id !== clusterId ||
  restoredIn(facts).some(({ from, to, isNew }) => isNew && from === to);

/** An existing database keeps its policy, and a new one gets that of its backup. */
const policyAfter = (facts: Facts, each: Restored) =>
  (each.isNew ? recordOf(each)?.retention : facts.databases[each.to]?.retention) ?? null;

const expiringIn = (facts: Facts): Expiring[] =>
  restoredIn(facts).flatMap((each) => {
    const policy = policyAfter(facts, each);
    const tables = facts.targets.flatMap(({ from, table }) => (from === each.from ? table : []));
    return policy ? { database: each.to, policy, tables } : [];
  });

export async function gatherSurroundings(cluster: ResolvedCluster, facts: Facts): Promise<Surroundings> {
  const databases = restoredIn(facts);
  const all = wantedOf(cluster.id, databases, isWide(cluster.id, facts) ? facts.manifest : undefined);
  const present = await readPresent(cluster, facts.node, { ...all, policies: [] });
  const policies = Object.fromEntries(databases.map((each) => [each.to, policyAfter(facts, each)]));
  return {
    wanted: { ...all, jobs: missingJobs(all, present), users: missingUsers(all, present) },
    present: { ...present, policies },
    now:
      expiringIn(facts).length > 0
        ? await onRestoreNode(cluster.id, facts.node, (session) => nodeTime(session, { timeoutMs: ASK_MS }))
        : undefined,
  };
}

const usersSkipped = finding.info('RESTORE-USERS-SKIPPED', {
  en: 'This restore leaves out users, groups and function views.',
  zh: '本次恢复不包括用户、组和函数视图。',
  remedy: usersRemedy,
});

export function surroundingFindings(
  clusterId: string,
  facts: Facts & { surroundings?: Surroundings },
  includesUsers: boolean,
): Finding[] {
  if (!facts.surroundings) return [];
  const { wanted, present, now } = facts.surroundings;
  const whole = isWide(clusterId, facts) ? facts.manifest : undefined;
  const names = present.names && afterAttaching(wanted.names, present.names);
  return [
    ...(now === undefined ? [] : expiryFindings(expiringIn(facts), now)),
    ...attachFindings(wanted.names.filter((name) => nameState(name, present.names).state === 'free')),
    ...gapFindings(includesUsers ? { ...wanted, users: [] } : wanted, { ...present, names }),
    ...(whole && !includesUsers && wanted.users.length === 0 ? [usersSkipped] : []),
    ...unrecordedFindings(restoredIn(facts), whole),
  ];
}
