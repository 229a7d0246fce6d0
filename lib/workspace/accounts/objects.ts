// The objects that permissions can name. DolphinDB accepts most names without checking them.
import 'server-only';
import pMap from 'p-map';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { resolveNodes } from '@/lib/cluster/records/resolve-nodes';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { holdsData, runsQueries } from '@/lib/core/topology/roles';
import { statusOf } from '@/lib/monitoring/status/status';
import { allCatalogs, listSchemas } from '@/lib/protocols/dolphindb/accounts';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { functionViews } from '@/lib/protocols/dolphindb/plugins';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { sharedObjects } from '@/lib/protocols/dolphindb/stream-tables';
import { streamEngines } from '@/lib/protocols/dolphindb/streams';
import { ASK } from './change';
import { sharedName } from './right-object';
import { CATALOGS } from './rights';
import { OBJECT_SCOPES, type ObjectList, type ObjectScope } from './types';

const NODES_TRIED = 3;

/** The data and compute nodes. Those that are known to run come first. */
async function queryNodes(clusterId: string) {
  const running = statusOf(clusterId)?.nodes.flatMap(({ alias, health }) =>
    health === 'running' ? alias : [],
  );
  const rank = ({ alias }: { alias: string }) => (running?.includes(alias) ? 0 : 1);
  return (await resolveNodes(clusterId)).filter(runsQueries).sort((a, b) => rank(a) - rank(b));
}

async function onData<T>(clusterId: string, work: (session: DdbSession) => Promise<T>): Promise<T> {
  let failure: unknown = new AppError('DATA-NO-NODE', {
    en: 'No node that stores data is running.',
    zh: '存储数据的节点均未运行。',
    remedy: {
      en: 'Start one on the Overview tab.',
      zh: '请在“概览”页启动节点。',
      targets: ['page overview'],
    },
  });
  for (const node of (await queryNodes(clusterId)).filter(holdsData).slice(0, NODES_TRIED)) {
    try {
      return await onNode(node, await consoleAccount(clusterId, [node]), ASK.timeoutMs, work);
    } catch (error) {
      // A rejected password is not tried on the next node.
      if (!isDdbError(error) || error.code === 'DDB-AUTH') throw error;
      failure = error;
    }
  }
  throw failure;
}

/** Views of a module can also be named together, as `module::*`. */
function withModules(views: string[]): string[] {
  const modules = views.filter((name) => name.includes('::')).map((name) => name.replace(/[^:]+$/, '*'));
  return [...new Set([...views, ...modules])];
}

/** Returns the names of one kind of object. Throws the errors of the nodes that it asks. */
export async function namesOf(clusterId: string, leader: DdbSession, scope: ObjectScope): Promise<string[]> {
  if (scope === 'table' || scope === 'database')
    return (await onData(clusterId, (session) => databaseTree(session, ASK))).flatMap(({ path, tables }) =>
      scope === 'database' ? path : tables.map((table) => `${path}/${table}`),
    );
  if (scope === 'view') {
    const views = await onData(clusterId, (session) => functionViews(session, ASK));
    return withModules((views ?? []).map(({ name }) => name));
  }
  if (!hasArrived((await version(leader, ASK)).number, CATALOGS)) return [];
  if (scope === 'catalog') return allCatalogs(leader, ASK);
  if (scope === 'schema')
    return (await listSchemas(leader, ASK)).map(({ catalog, schema }) => `${catalog}.${schema}`);
  if ((await queryNodes(clusterId)).some(({ role }) => role === 'single')) return [];
  return [...new Set((await clusterPerf(leader, ASK)).flatMap(({ computeGroup }) => computeGroup || []))];
}

/** Whether a node has this shared table or stream engine. */
export async function isOnNode(clusterId: string, object: string): Promise<boolean> {
  const { name, alias } = sharedName(object);
  const all = await queryNodes(clusterId);
  // Only a standalone server takes a name without its node.
  const node = all.find((each) => (alias ? each.alias === alias : each.role === 'single'));
  if (!node) return false;
  // Deck has no list of the in-memory OLTP engine's databases.
  if (name.startsWith('oltp://')) return true;
  return onNode(node, await consoleAccount(clusterId, [node]), ASK.timeoutMs, async (session) =>
    [...((await sharedObjects(session, ASK)) ?? []), ...((await streamEngines(session, ASK)) ?? [])].some(
      (each) => each.name === name,
    ),
  );
}

/** Returns what permissions can name, by kind. Throws like `accountsOf`. A kind that could not be listed says why. */
export function objectsOf(clusterId: string): Promise<Record<ObjectScope, ObjectList>> {
  return onClusterLeader(clusterId, async (leader) => {
    const list = async (scope: ObjectScope): Promise<[ObjectScope, ObjectList]> => {
      try {
        return [scope, { names: (await namesOf(clusterId, leader, scope)).sort() }];
      } catch (error) {
        return [scope, { names: [], unread: toAppError(error).text }];
      }
    };
    const lists = await pMap(OBJECT_SCOPES, list, { concurrency: 1 });
    return Object.fromEntries(lists) as Record<ObjectScope, ObjectList>;
  });
}
