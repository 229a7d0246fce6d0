import 'server-only';
import pMap from 'p-map';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { withoutExited } from '@/lib/cluster/rollout/exited-nodes';
import { seenOrAsked } from '@/lib/cluster/rollout/status-snapshot';
import { closeAfter } from '@/lib/core/async/closing';
import { isAppError } from '@/lib/core/errors/errors';
import { unfinishedJobs } from '@/lib/protocols/dolphindb/activity';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { errorOf, ifSupported, listOf, textOf } from '@/lib/protocols/dolphindb/listing';
import { functionViews, loadedPlugins } from '@/lib/protocols/dolphindb/plugins';
import { mvccGroups, streamingGroups } from '@/lib/protocols/dolphindb/raft-groups';
import { isRunOf, nodeTime, scheduledJobs } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import { streamGraphs } from '@/lib/protocols/dolphindb/stream-graphs';
import { persistenceMeta, sharedObjects, streamTables } from '@/lib/protocols/dolphindb/stream-tables';
import { streamEngines, streamingStatus } from '@/lib/protocols/dolphindb/streams';
import type { ReviewContext } from '@/lib/runs/review-context';
import type { Listings, Workload } from './types';

const CONNECT_MS = 5000;
export const ASK: CallOptions = { timeoutMs: 10_000 };
export const NODES_AT_ONCE = 20;

type Reader<K extends keyof Listings> = (
  session: DdbSession,
  options: CallOptions,
  known: Workload,
) => Promise<Listings[K]>;

const readers: { [K in keyof Required<Listings>]: Reader<K> } = {
  now: nodeTime,
  shared: sharedObjects,
  scheduled: scheduledJobs,
  jobs: async (session, options, { scheduled = [] }) =>
    (await unfinishedJobs(session, options)).map((row) => ({
      id: textOf(row.jobId),
      description: errorOf(row.jobDesc),
      queued: !row.startTime,
      scheduled: scheduled.some((job) => isRunOf(job, row)),
    })),
  plugins: loadedPlugins,
  preloaded: async (session, options) =>
    listOf(await session.call('getConfig', ['preloadModules'], options)).flatMap(listOf),
  views: async (session, options, { plugins, preloaded }) =>
    plugins?.length || preloaded?.length ? functionViews(session, options) : undefined,
  groups: streamingGroups,
  mvccGroups,
  async tables(session, options) {
    const tables: Listings['tables'] = await streamTables(session, options);
    for (const table of tables?.filter(({ loaded, persisted }) => loaded && persisted) ?? []) {
      const meta = await persistenceMeta(session, table.name, options);
      table.raftGroup = meta?.raftGroup;
      table.directory = meta?.directory;
      // The listing's own count overflows before 3.00.4.3.
      table.totalRows = meta?.totalRows ?? table.totalRows;
    }
    return tables;
  },
  streaming: streamingStatus,
  async directories(session, options, { tables, streaming, groups, mvccGroups: mvcc }) {
    const names = [
      ...(tables?.some(({ persisted }) => persisted) ? ['persistenceDir'] : []),
      ...(streaming?.subscriptions.some(({ persistOffset }) => persistOffset)
        ? ['persistenceOffsetDir']
        : []),
      ...(groups?.length && tables?.length ? ['streamingHADir', 'streamingHALogDir'] : []),
      ...(mvcc?.length ? ['mvccTableHADir'] : []),
    ];
    const values: Record<string, string> = {};
    for (const name of names) {
      // Not every version has every parameter.
      const value = await ifSupported(session.call('getConfig', [name], options), () => true);
      if (value?.form === 'scalar') values[name] = textOf(value.value);
    }
    return values;
  },
  engines: streamEngines,
  // The call reads DFS tables, so it is skipped on a node that runs no streams.
  graphs: async (session, options, { node, streaming }) =>
    streaming?.subscriptions.length
      ? (await streamGraphs(session, options))?.filter(({ nodes }) => nodes.includes(node.alias))
      : undefined,
};

const ON_CONTROLLERS = ['now', 'shared', 'scheduled', 'jobs', 'plugins', 'preloaded', 'views'] as const;
const ON_WORKERS = [
  ...ON_CONTROLLERS,
  'groups',
  'mvccGroups',
  'tables',
  'streaming',
  'directories',
  'engines',
  'graphs',
] as const;

async function addListing<K extends keyof Listings>(
  session: DdbSession,
  work: Workload,
  name: K,
): Promise<void> {
  try {
    const listings: Listings = work;
    listings[name] = await readers[name](session, ASK, work);
  } catch (error) {
    if (!isDdbError(error)) throw error;
    work.failed.push(name);
    work.problem ??= error.text;
  }
}

/** Runs `work` in a session that is signed in with Deck's account. */
export async function withAccount<T>(
  clusterId: string,
  node: NodeArgs,
  work: (session: DdbSession) => Promise<T>,
): Promise<T> {
  return closeAfter(await openNode(node, CONNECT_MS, { willAsk: true }), async (session) => {
    const { user, password } = await consoleAccount(clusterId, [node]);
    await session.login(user, password, ASK);
    return work(session);
  });
}

/** Lists what lives on a node. A failure is part of the result. */
export async function readWorkload(clusterId: string, node: NodeArgs): Promise<Workload> {
  const work: Workload = { node, state: 'read', failed: [] };
  try {
    await withAccount(clusterId, node, async (session) => {
      for (const name of node.role === 'controller' ? ON_CONTROLLERS : ON_WORKERS)
        await addListing(session, work, name);
    });
    return work;
  } catch (error) {
    if (!isAppError(error)) throw error;
    const problem = error.text;
    return {
      ...work,
      problem,
      state: isDdbError(error, 'DDB-UNREACHABLE', 'DDB-OTHER-NODE') ? 'down' : 'unread',
    };
  }
}

/** Like `readWorkload`, for all but the agents among these nodes. */
export function readWorkloads(clusterId: string, nodes: NodeArgs[]): Promise<Workload[]> {
  const holders = nodes.filter(({ role }) => role !== 'agent');
  return pMap(holders, (node) => readWorkload(clusterId, node), { concurrency: NODES_AT_ONCE });
}

/** Like `readWorkloads`, but a node that a firewall hides from Deck is `unread`, because the leader sees it. */
export async function readBeforeStop(
  cluster: ResolvedCluster,
  nodes: NodeArgs[],
  context?: ReviewContext,
): Promise<Workload[]> {
  const works = await readWorkloads(cluster.id, nodes);
  if (works.every(({ state }) => state !== 'down')) return works;
  const view = await withoutExited(await seenOrAsked(controllersOf(cluster), context), cluster.installations);
  const online = new Set(view.nodes.flatMap((row) => (row.online ? row.alias : [])));
  return works.map((work) =>
    work.state === 'down' && online.has(work.node.alias) ? { ...work, state: 'unread' } : work,
  );
}
