import 'server-only';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { placementsOf } from '@/lib/core/topology/replicas';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { treeWithoutSystemTables } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { ifUntold } from '@/lib/protocols/dolphindb/if-untold';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import {
  type BackupTraits,
  backupTraits,
  type TableSize,
  tableSizes,
} from '@/lib/protocols/dolphindb/table-backups';
import { sameHostTargets } from '@/lib/table-backups/restore-points/directories';
import { UNDAMAGED } from '@/lib/table-backups/restore-points/evidence';
import { directoryFindings } from '@/lib/table-backups/restore-points/identity';
import { policyRoot } from '@/lib/table-backups/restore-points/layout';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import { missingFrom, selectedTables, userDatabases } from '@/lib/table-backups/restore-points/selection';
import { getPolicy, type Policy, pointsOf } from '@/lib/table-backups/restore-points/store';
import { type Disk, diskOf } from './disk';
import { ifRunning, serverVersion } from './inventory';
import { type Forbidden, forbiddenTables } from './permissions';

const options = { timeoutMs: 60_000 };

export interface ServerFacts {
  version: string;
  /** One copy of each selected table. */
  databases: { path: string; tables: TableSize[] }[];
  /** The same tables as `dfs://db/table`, each with its traits or with the error that opening it gave. */
  tables: ({ path: string; error?: string } & Partial<BackupTraits>)[];
  forbidden: Forbidden;
  /** Selected, but dropped. */
  missing: string[];
  /** Databases that DolphinDB cannot back up by files. */
  unsupported: string[];
  /** Aliases of other data nodes that do not respond. */
  down: string[];
}

export interface BackupFacts {
  policy: Policy;
  /** Absent if the policy's node has left the cluster. */
  node?: NodeArgs | undefined;
  /** Absent if that node is down. */
  server?: ServerFacts | undefined;
  disk?: (Disk & { holdsNode: boolean; findings: Finding[] }) | undefined;
  /** The policy has a target outside the cluster's hosts. */
  isCopiedAway?: boolean;
  /** The newest restore point in the same location. */
  previous: DatabaseSummary[];
  /** The hosts that have restore points of the policy. */
  hostIds: string[];
}

/** Returns what the server reported if it rejected a call. One broken table must not block the backup of the others. */
function rejection(error: unknown): string {
  if (!isDdbError(error, 'DDB-ERROR', 'DDB-NO-PRIVILEGE')) throw error;
  return error.detail.seen ?? error.text.en;
}

async function selected(session: DdbSession, { selection, clusterId }: Policy) {
  const tree = userDatabases(await treeWithoutSystemTables(session, options));
  const databases: { path: string; names: string[] }[] = [];
  const unsupported: string[] = [];
  const tables: ServerFacts['tables'] = [];
  const chosen = tree.map((entry) => ({ path: entry.path, names: selectedTables(selection, entry) }));
  // One list, so that small databases share a batch.
  const opened = await readEach(
    session,
    chosen.flatMap(({ path, names }) => names.map((name) => ({ database: path, name }))),
    async (each, table): Promise<ServerFacts['tables'][number]> => ({
      path: `${table.database}/${table.name}`,
      ...(await backupTraits(each, table, options)
        .catch(ifUntold(() => ({})))
        .catch((error: unknown) => ({ error: rejection(error) }))),
    }),
  );
  for (const { path, names } of chosen) {
    const own = opened.splice(0, names.length);
    if (own.some(({ sharesChunks }) => sharesChunks)) unsupported.push(path);
    else if (names.length > 0) {
      databases.push({ path, names });
      tables.push(...own);
    }
  }
  const number = await serverVersion(session, clusterId);
  return { version: number, databases, tables, unsupported, missing: missingFrom(selection, tree) };
}

async function serverFacts(
  cluster: ResolvedCluster,
  node: NodeArgs,
  policy: Policy,
): Promise<ServerFacts | undefined> {
  const found = await ifRunning(cluster.id, node, (session) => selected(session, policy));
  if (!found) return undefined;
  const nodes = dataHoldersOf(cluster);
  const sizesOn = (session: DdbSession): Promise<TableSize[][]> =>
    readEach(session, found.databases, (each, { path }) =>
      tableSizes(each, path, options)
        .catch(ifUntold(() => []))
        .catch((error: unknown) => {
          rejection(error);
          return [];
        }),
    );
  const answers = await Promise.all(nodes.map((each) => ifRunning(cluster.id, each, sizesOn)));
  const down = nodes.filter((_, at) => !answers[at]).map(({ alias }) => alias);
  const copies = placementsOf(cluster.spec).reduce((sum, placement) => sum + placement.copies, 0);
  const copiesSeen = (copies * (nodes.length - down.length)) / nodes.length;
  const databases = found.databases.map(({ path, names }, at) => ({
    path,
    tables: names.map((table) => {
      const held = answers.flatMap((sizes) => sizes?.[at]?.filter((size) => size.table === table) ?? []);
      // No node holds more than one copy, whatever the replication factor says.
      const oneCopy = (field: 'partitions' | 'rows' | 'bytes') => {
        const values = held.map((size) => size[field]);
        return Math.max(
          Math.round(values.reduce((sum, value) => sum + value, 0) / copiesSeen) || 0,
          ...values,
        );
      };
      return { table, partitions: oneCopy('partitions'), rows: oneCopy('rows'), bytes: oneCopy('bytes') };
    }),
  }));
  return { ...found, databases, down, forbidden: await forbiddenTables(cluster, found.tables) };
}

async function diskFacts(
  cluster: ResolvedCluster,
  node: NodeArgs,
  policy: Policy,
): Promise<BackupFacts['disk']> {
  if (cluster.installations.some(({ hostId, watchedOnly }) => watchedOnly && hostId === node.hostId))
    return undefined;
  return withHost(node.hostId, async (conn) => {
    const [disk, own] = await Promise.all([
      diskOf(conn, policyRoot(policy)),
      diskOf(conn, node.places?.data ?? node.dir),
    ]);
    const findings = await directoryFindings(conn, { hostId: node.hostId, directory: policy.directory });
    return { ...disk, findings, holdsNode: disk.device === own.device };
  });
}

export async function gatherBackupFacts(cluster: ResolvedCluster, policyId: string): Promise<BackupFacts> {
  const policy = await getPolicy(cluster.id, policyId);
  const node = dataHoldersOf(cluster).find(({ alias }) => alias === policy.nodeAlias);
  if (!node) return { policy, previous: [], hostIds: [] };
  const root = policyRoot(policy);
  const [server, disk, points] = await Promise.all([
    serverFacts(cluster, node, policy),
    // The preflight check reports a host that cannot be reached.
    diskFacts(cluster, node, policy).catch(() => undefined),
    pointsOf({ clusterId: cluster.id, policyId }),
  ]);
  const previous = points.find(
    ({ status, hostId, path }) =>
      UNDAMAGED.includes(status) && hostId === node.hostId && path.startsWith(`${root}/`),
  );
  const hosts = await db().host.findMany({
    where: { id: { in: points.map(({ hostId }) => hostId) } },
    select: { id: true },
    orderBy: { id: 'asc' },
  });
  return {
    policy,
    node,
    server,
    disk,
    isCopiedAway:
      !!policy.offsiteTargetId && !(await sameHostTargets(cluster.id)).includes(policy.offsiteTargetId),
    previous: previous?.databases ?? [],
    hostIds: hosts.map(({ id }) => id),
  };
}
