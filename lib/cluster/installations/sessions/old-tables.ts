import type { NodeArgs } from '@/lib/cluster/records/node';
import { sources } from '@/lib/cluster/records/sources';
import { closeAfter } from '@/lib/core/async/closing';
import { toAppError } from '@/lib/core/errors/errors';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { ownQuery } from '@/lib/protocols/dolphindb/own-queries';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';
import { openNode } from './open-node';

const ASK_MS = 20_000;
const CONNECT_MS = 5000;
/** How many tables are sampled, one row each; this is not a full check. */
export const TABLES = 5;

interface OldTable {
  path: string;
  name: string;
}

/** Returns a table's full name, e.g. `dfs://db/t`. */
export const fullName = ({ path, name }: OldTable) => `${path}/${name}`;

/** Runs work in a session on one node, signed in with the cluster's console account, and closes it. */
export async function onNode<T>(
  clusterId: string,
  node: NodeArgs,
  work: (session: DdbSession) => Promise<T>,
): Promise<T> {
  const { user, password } = await sources().consoleAccount(clusterId, [node]);
  return closeAfter(await openNode(node, CONNECT_MS, { willAsk: true }), async (session) => {
    await session.login(user, password);
    return work(session);
  });
}

/** Returns all tables outside the database `except`, sorted. */
export async function tablesNow(session: DdbSession, except: string): Promise<OldTable[]> {
  const tree = await databaseTree(session, { timeoutMs: ASK_MS });
  return tree
    .filter(({ path }) => path !== except)
    .flatMap(({ path, tables }) => tables.map((name) => ({ path, name })));
}

/** Reads one row of a table; throws as `session.run`. */
export async function readRow(session: DdbSession, { path, name }: OldTable): Promise<void> {
  const table = `loadTable(${JSON.stringify(path)}, ${JSON.stringify(name)})`;
  await session.run(ownQuery('select', 'top 1 *', table), { timeoutMs: ASK_MS });
}

/**
 * Tries up to five tables and returns the full names of the readable ones. Logs each unreadable table, and stops if
 * the failure closed the session.
 */
export async function readableNow(
  ctx: ActionContext,
  session: DdbSession,
  except: string,
): Promise<string[]> {
  const readable: string[] = [];
  for (const table of (await tablesNow(session, except)).slice(0, TABLES)) {
    try {
      await readRow(session, table);
      readable.push(fullName(table));
    } catch (error) {
      const { code, detail } = toAppError(error);
      const why = `${code} ${detail.seen ?? ''}`;
      ctx.log(
        { en: `${fullName(table)} cannot be read: ${why}`, zh: `无法读取 ${fullName(table)}：${why}` },
        'err',
      );
      if (!session.open) break;
    }
  }
  return readable;
}
