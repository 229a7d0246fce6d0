import 'server-only';
import pMap from 'p-map';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { placementsOf } from '@/lib/core/topology/replicas';
import { isStandalone } from '@/lib/core/topology/roles';
import { databaseLayout, tableLayouts, tabletsBelow } from '@/lib/protocols/dolphindb/database-layout';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { settingOf } from '@/lib/protocols/dolphindb/inspection';
import { whole } from '@/lib/protocols/dolphindb/listing';
import { coldAmong } from '@/lib/protocols/dolphindb/read-only-chunks';
import { databaseChunks } from '@/lib/protocols/dolphindb/replicas';
import { nodeTime } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { texts } from '@/lib/protocols/dolphindb/values';
import { assemble, type Reported } from './assemble';
import type { DatedDatabase } from './types';

const CONNECT_MS = 10_000;
const ASK_MS = 60_000;
const PARALLEL = 16;

async function copiesOf(session: DdbSession, { spec }: ResolvedCluster): Promise<number> {
  if (isStandalone(spec)) return 1;
  const placements = placementsOf(spec);
  const planned = placements.reduce((sum, { copies }) => sum + copies, 0);
  if (placements.some(({ zone }) => zone)) return planned;
  return Number(await settingOf(session, 'dfsReplicationFactor')) || planned;
}

async function definitionOf(session: DdbSession, database: string, options: CallOptions) {
  const databases = texts(await session.call('getClusterDFSDatabases', [], whole(options)));
  if (!databases.includes(database))
    throw new AppError('DATA-NO-DATABASE', {
      en: `The cluster has no database ${database}.`,
      zh: `集群中没有数据库 ${database}。`,
      remedy: {
        en: 'Copy the database’s path from the Data tab. It starts with dfs://.',
        zh: '请从“数据”页复制数据库路径，路径以 dfs:// 开头。',
        targets: ['page data'],
      },
    });
  return {
    databases,
    layout: await databaseLayout(session, database, options),
    tables: await tableLayouts(session, database, options),
    now: await nodeTime(session, options),
  };
}

export interface ReadOptions {
  signal?: AbortSignal | undefined;
  /** Data nodes that are known to be down, and are not asked. */
  missed?: DatedDatabase['missed'];
}

/**
 * Reads a database's chunks with their dates and sizes: one scan on the leader and on each data node. Nothing is
 * cached, so a step can call it too, with its signal. Throws DATA-NO-DATABASE, the errors of `onLeaderOf`, and the
 * first data node's error if none responds.
 */
export async function datedDatabase(
  cluster: ResolvedCluster,
  database: string,
  { signal, missed: down = [] }: ReadOptions = {},
): Promise<DatedDatabase> {
  const options = { timeoutMs: ASK_MS, signal };
  // Versions come first, so a write during the reading shows as a change later. The scheme comes last, so it has every key.
  const atLeader = await onLeaderOf(cluster, CONNECT_MS, async (session) => {
    const listed = await databaseChunks(session, database);
    const coldIds = await coldAmong(session, listed);
    return { listed, coldIds, replicationFactor: await copiesOf(session, cluster) };
  });
  const nodes = dataHoldersOf(cluster).filter(({ alias }) => !down.some(({ node }) => node === alias));
  const account = await consoleAccount(cluster.id, nodes);
  const ask = <T>(node: NodeArgs, work: (session: DdbSession) => Promise<T>) =>
    onNode(node, account, CONNECT_MS, work);
  const answers = await pMap(
    nodes,
    (node) =>
      ask(node, (session) => tabletsBelow(session, database, options)).then(
        (held) => ({ node, held, error: undefined }),
        (error: unknown) => {
          if (!isDdbError(error) || signal?.aborted) throw error;
          return { node, held: [], error };
        },
      ),
    { concurrency: PARALLEL },
  );
  const running = answers.find(({ error }) => !error)?.node;
  if (!running) throw answers[0]?.error ?? noDataNode();
  const tablets: Reported['tablets'] = answers.flatMap(({ node, held }) =>
    held.map((tablet) => ({ ...tablet, node: node.alias })),
  );
  const failed = answers.flatMap(({ node, error }) => (error ? { node: node.alias, why: error.text } : []));
  // Only a shared session reads tables in batches.
  const definition = await sharingSessions(() =>
    ask(running, (session) => definitionOf(session, database, options)),
  );
  return assemble({ database, ...atLeader, ...definition, tablets, missed: [...down, ...failed] });
}

/** The error for a cluster whose data nodes are all down. */
export function noDataNode(): AppError {
  return new AppError('DATA-NO-NODE', {
    en: 'No node that stores data is running.',
    zh: '存储数据的节点均未运行。',
    remedy: {
      en: 'Start one on the Overview tab.',
      zh: '请在“概览”页启动节点。',
      targets: ['page overview'],
    },
  });
}
