import { type DataState, readDataState } from '@/lib/cluster/backup-files/data-state';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { fullName, onNode, tablesNow } from '@/lib/cluster/installations/sessions/old-tables';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { NoteContentsArgs } from '@/lib/cluster/rollout/node-change-args';
import { toAppError } from '@/lib/core/errors/errors';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { userList } from '@/lib/protocols/dolphindb/new-controllers';
import { ownQuery } from '@/lib/protocols/dolphindb/own-queries';
import { nodeTime, scheduledJobs } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';
import type { ActionContext } from '@/lib/runs/action';

const COUNT_MS = 30_000;
/** Maximum number of tables whose rows are counted. For the rest, only chunks are counted. */
const MAX_TABLES = 200;

/** Counts of a cluster's contents, which must match after a change. */
export interface Contents extends DataState {
  users: string[];
  /** A controller's scheduled jobs, if they move to another controller. */
  jobs?: { id: string; lasts: boolean }[] | undefined;
  /** `null`: could not be counted. */
  tables: { name: string; rows: number | null }[];
}

async function count(ctx: ActionContext, session: DdbSession): Promise<Contents['tables']> {
  const all = await tablesNow(session, '');
  const counts = await readEach(session, all.slice(0, MAX_TABLES), async (each, { path, name }) => {
    if (!each.open) return null;
    const script = ownQuery(
      'exec',
      'count(*)',
      `loadTable(${JSON.stringify(path)}, ${JSON.stringify(name)})`,
    );
    return each.run(script, { timeoutMs: COUNT_MS }).then((value) => Number(scalar(value)), toAppError);
  });
  return all.map(fullName).map((name, at) => {
    const rows = counts[at] ?? null;
    if (rows === null || typeof rows === 'number') return { name, rows };
    ctx.log(`${name}: ${rows.code}`, 'err');
    return { name, rows: null };
  });
}

/** Returns the tables from the first data node that responds. Throws the last node's error if none does. */
async function tablesOf(ctx: ActionContext, clusterId: string, nodes: NodeArgs[]) {
  const [node, ...others] = nodes;
  if (!node) return [];
  try {
    return await onNode(clusterId, node, (session) => count(ctx, session));
  } catch (error) {
    ctx.signal.throwIfAborted();
    if (others.length === 0) throw error;
    return tablesOf(ctx, clusterId, others);
  }
}

/** A job that ends today or earlier may be dropped at a restart, so it need not return. */
async function jobsOf(ctx: ActionContext, session: DdbSession): Promise<Contents['jobs']> {
  const options = { timeoutMs: COUNT_MS, signal: ctx.signal };
  const now = await nodeTime(session, options);
  const jobs = await scheduledJobs(session, options);
  return jobs?.map(({ id, endDate }) => ({ id, lasts: endDate === undefined || endDate > now }));
}

/** Returns the cluster's current contents. Throws like `onLeaderInRun` and `onNode`. */
export async function contentsNow(
  ctx: ActionContext,
  { clusterId, controllers, nodes, scheduler }: Omit<NoteContentsArgs, 'at'>,
): Promise<Contents> {
  const known = await onLeaderInRun(ctx, clusterId, controllers, async (session) => ({
    ...(await readDataState(session)),
    users: await userList(session),
  }));
  const jobs = scheduler && (await onNode(clusterId, scheduler, (session) => jobsOf(ctx, session)));
  return { ...known, jobs, tables: await tablesOf(ctx, clusterId, nodes) };
}

/** Returns the tables whose rows were not counted both times. `missingOf` proves nothing about them. */
export function uncountedOf(before: Contents, now: Contents): string[] {
  const rows = new Map(now.tables.map((each) => [each.name, each.rows]));
  return before.tables.flatMap(({ name, rows: had }) =>
    had === null || rows.get(name) === null ? name : [],
  );
}

/** Returns what has gone missing. Additions are ignored, as they were written since. */
export function missingOf(before: Contents, now: Contents): string[] {
  const chunks = new Map(now.databases.map((each) => [each.database, each]));
  const rows = new Map(now.tables.map((each) => [each.name, each.rows]));
  return [
    ...before.users.filter((name) => !now.users.includes(name)).map((name) => `user ${name}`),
    ...(before.jobs ?? [])
      .filter(({ id, lasts }) => lasts && now.jobs?.every((job) => job.id !== id))
      .map(({ id }) => `scheduled job ${id}`),
    ...before.databases.flatMap(({ database, chunks: had, identity }) => {
      const has = chunks.get(database);
      if (!has || has.chunks < had) return [`${database}: ${has?.chunks ?? 0} of ${had} chunks`];
      return has.chunks === had && has.identity !== identity ? [`${database}: other chunks`] : [];
    }),
    ...before.tables.flatMap(({ name, rows: had }) => {
      const has = rows.get(name);
      if (has === undefined) return [`table ${name}`];
      return had !== null && (has ?? 0) < had ? [`${name}: ${has ?? 'unknown'} of ${had} rows`] : [];
    }),
  ];
}
