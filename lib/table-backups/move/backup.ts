import 'server-only';
import { setTimeout as pause } from 'node:timers/promises';
import { z } from 'zod';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Placement, placementsOf } from '@/lib/core/topology/replicas';
import { runsQueries } from '@/lib/core/topology/roles';
import { effectiveSetting } from '@/lib/core/topology/settings';
import type { Case, Operation } from '@/lib/operations/operation';
import { Prisma } from '@/lib/platform/db/generated/client';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { functionViews } from '@/lib/protocols/dolphindb/plugins';
import { sameRunsAs } from '@/lib/runs/declaration';
import { json } from '@/lib/runs/store';
import { type BackupFacts, gatherBackupFacts } from '../backup/facts';
import { type BackupReview, tableBackup } from '../backup/operation';
import { objectOf } from '../restore/facts';
import { ASK_MS } from '../restore/source';
import { disksOf, type NodeDisk, spaceFindings } from '../restore/space';
import { keysOf, writtenBetween } from './differences';
import {
  accountClashes,
  partialPolicy,
  partitionPolicyFindings,
  tableClashes,
  versionFindings,
  writerFindings,
} from './findings';
import { accountEntries, onData, READING, sharedAccounts, tableVersions, userTables } from './read';
import { getMove } from './store';
import type { TableVersion } from './types';

/** The shortest time for which Deck watches for writes. */
const WATCH_MS = 1500;

/** It names the target so that the user's role on it is checked. */
const Input = z.object({ clusterId: z.string().max(64), targetClusterId: z.string().max(64) });
type Input = z.infer<typeof Input>;

interface Facts extends BackupFacts {
  versions: TableVersion[];
  copied: string[];
  written: string[];
  sharedNames: string[];
  target: {
    version: string;
    partitionPolicy: string;
    tables: string[];
    disks: NodeDisk[];
    placements: Placement[];
  };
}

/** `add` only if every node that takes writes has it. */
function partitionPolicyOf({ spec }: ResolvedCluster): string {
  const all = spec.nodes
    .filter(runsQueries)
    .map(({ alias }) => effectiveSetting(spec, alias, 'newValuePartitionPolicy') ?? 'skip');
  return all.find((policy) => policy !== 'add') ?? 'add';
}

async function targetFacts(target: ResolvedCluster): Promise<Facts['target']> {
  const found = await onData(target, async (session) => ({
    version: (await version(session)).number,
    tables: (await userTables(session)).map(objectOf),
  }));
  const perf = await onLeaderOf(target, ASK_MS, (session) => clusterPerf(session));
  return {
    ...found,
    partitionPolicy: partitionPolicyOf(target),
    disks: disksOf(perf),
    placements: placementsOf(target.spec),
  };
}

async function gatherFacts(source: ResolvedCluster, { targetClusterId }: Input): Promise<Facts> {
  const { policyId, copied } = await getMove(source.id, targetClusterId);
  const cluster = await resolveCluster(targetClusterId);
  const [before, target] = await Promise.all([onData(source, tableVersions), targetFacts(cluster)]);
  const [backup, { users, groups }] = await Promise.all([
    gatherBackupFacts(source, policyId),
    sharedAccounts(source, cluster),
    pause(WATCH_MS),
  ]);
  const versions = await onData(source, tableVersions);
  const views = await onData(source, (session) => functionViews(session, READING));
  const contents = { ...(await accountEntries(source)), table: versions, 'function-view': views };
  return {
    ...backup,
    // A restore never removes what a trial move has left in the cluster.
    copied: [...new Set([...(copied ?? []), ...keysOf(contents)])],
    target,
    versions,
    written: writtenBetween(before, versions),
    sharedNames: [...users, ...groups],
  };
}

const asBackup = (it: Case<Input, Facts>) => ({
  ...it,
  input: { clusterId: it.cluster.id, policyId: it.facts.policy.id },
});

/** A table backup that first checks whether the target cluster can take it. */
export const moveBackup: Operation<Input, Facts, BackupReview | undefined> = {
  name: 'server-move-backup',
  ...sameRunsAs(tableBackup),
  help: {
    summary: {
      en: 'Back up a standalone server for its move into a cluster',
      zh: '备份单节点，以便迁入集群',
    },
    notes:
      'First set up the move at `/clusters/{clusterId}/move`. `targetClusterId` is that move’s target. The token needs the operator role on both sides.',
  },
  example: { targetClusterId: 'new-cluster' },
  input: Input,
  title: (it) => tableBackup.title(asBackup(it)),
  gatherFacts,
  validate(it) {
    const { policy, server, target, versions, written, sharedNames } = it.facts;
    const own = tableBackup.validate(asBackup(it));
    if (!server) return own;
    const bytes = server.databases
      .flatMap(({ tables }) => tables)
      .reduce((sum, table) => sum + table.bytes, 0);
    const remedy = {
      en: 'Free up space on the target cluster, or add disks to it.',
      zh: '请释放目标集群的磁盘空间或为其扩容。',
    };
    return [
      ...(policy.selection.length > 0 ? [partialPolicy(policy.name)] : []),
      ...versionFindings(server.version, target.version, policy.includeSettings),
      ...partitionPolicyFindings(partitionPolicyOf(it.cluster), target.partitionPolicy),
      ...spaceFindings(target.disks, target.placements, { bytes, largestBytes: 0 }).map((each) => ({
        ...each,
        remedy,
      })),
      ...tableClashes(versions.map(({ name }) => name).filter((name) => target.tables.includes(name))),
      ...accountClashes(sharedNames),
      ...writerFindings(written),
      ...own,
    ];
  },
  plan: (it) => tableBackup.plan(asBackup(it)),
  prerequisites: (it) => tableBackup.prerequisites?.(asBackup(it)),
  show: (it) => tableBackup.show?.(asBackup(it)),
  async record(tx, it, run) {
    await tableBackup.record?.(tx, asBackup(it), run);
    await tx.serverMove.update({
      where: { clusterId: it.cluster.id },
      data: {
        backupRunId: run.id,
        versions: json(it.facts.versions),
        copied: it.facts.copied,
        restoreRunId: null,
        comparison: Prisma.DbNull,
      },
    });
  },
};
