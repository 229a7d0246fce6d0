// What a restore point records besides the tables. The rows matter more, so nothing here fails a backup.
import 'server-only';
import pMap from 'p-map';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { nodesIn } from '@/lib/cluster/records/layout';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { ASK, NODES_AT_ONCE, withAccount } from '@/lib/cluster/workloads/read';
import { isAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { serverGroups } from '@/lib/protocols/dolphindb/accounts';
import { catalogNames } from '@/lib/protocols/dolphindb/catalogs';
import { userList } from '@/lib/protocols/dolphindb/new-controllers';
import { retentionOf } from '@/lib/protocols/dolphindb/retention';
import { scheduledJobs } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import type { JobList, Manifest, ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import type { NodeLink } from '@/lib/table-backups/restore-points/node-job';

const LEADER_MS = 15_000;

/** For `catch`: what a node would not tell stays unknown. */
export function asUnknown(error: unknown): undefined {
  if (!isAppError(error)) throw error;
  return undefined;
}

/** Lists the scheduled jobs of all nodes. Descriptions are left out, because they are free text. */
export async function listJobs(cluster: ResolvedCluster): Promise<JobList> {
  const nodes = cluster.installations.flatMap(nodesIn).filter(({ role }) => role !== 'agent');
  const found = await pMap(
    nodes,
    async (node) => ({
      node: node.alias,
      jobs: await withAccount(cluster.id, node, (session) => scheduledJobs(session, ASK)).catch(asUnknown),
    }),
    { concurrency: NODES_AT_ONCE },
  );
  return {
    jobs: found.flatMap(({ node, jobs = [] }) =>
      jobs.map(({ id, user, frequency, minutes, days }) => ({ node, id, user, frequency, minutes, days })),
    ),
    unread: found.flatMap(({ node, jobs }) => (jobs ? [] : node)),
  };
}

function logUnread(ctx: ActionContext, what: Text, why?: Text): void {
  ctx.signal.throwIfAborted();
  ctx.log({
    en: `Deck could not read ${what.en}, so the restore point does not record this. ${why?.en ?? ''}`.trim(),
    zh: `无法读取${what.zh}，恢复点将不记录此项内容。${why?.zh ?? ''}`,
  });
}

async function attempt<T>(ctx: ActionContext, what: Text, reading: Promise<T>): Promise<T | undefined> {
  try {
    const value = await reading;
    if (value === undefined) logUnread(ctx, what);
    return value;
  } catch (error) {
    if (!isAppError(error)) throw error;
    logUnread(ctx, what, error.text);
    return undefined;
  }
}

export async function databaseSurroundings(
  ctx: ActionContext,
  link: Pick<NodeLink, 'ask'>,
  database: string,
): Promise<Pick<ManifestDatabase, 'catalogNames' | 'retention'>> {
  const cluster = await resolveCluster(ctx.clusterId);
  const options = { timeoutMs: MINUTE, signal: ctx.signal };
  const names = await attempt(
    ctx,
    { en: `the catalog name of ${database}`, zh: ` ${database} 的 catalog 名称` },
    onLeaderOf(cluster, LEADER_MS, (session) => catalogNames(session, options)),
  );
  const retention = await attempt(
    ctx,
    { en: `the retention policy of ${database}`, zh: ` ${database} 的数据保留策略` },
    link.ask(async (session) => (await retentionOf(session, database, options)) ?? null),
  );
  return {
    catalogNames: names
      ?.filter((each) => each.database === database)
      .map(({ catalog, schema }) => ({ catalog, schema })),
    retention,
  };
}

export type ClusterSurroundings = Pick<Manifest, 'scheduledJobs' | 'users' | 'groups'>;

const accountNames = async (session: DdbSession): Promise<Pick<Manifest, 'users' | 'groups'>> => ({
  users: await userList(session),
  groups: (await serverGroups(session)).map(({ name }) => name),
});

export async function clusterSurroundings(ctx: ActionContext): Promise<ClusterSurroundings> {
  const cluster = await resolveCluster(ctx.clusterId);
  const [jobs, accounts] = await Promise.all([
    listJobs(cluster),
    attempt(ctx, { en: 'the list of users', zh: '用户列表' }, onLeaderOf(cluster, LEADER_MS, accountNames)),
  ]);
  if (jobs.unread.length > 0)
    logUnread(ctx, {
      en: `the scheduled jobs of ${jobs.unread.join(', ')}`,
      zh: ` ${jobs.unread.join('、')} 的定时作业`,
    });
  return { scheduledJobs: jobs, ...accounts };
}
