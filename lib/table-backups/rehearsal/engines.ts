// Only engines in use are rehearsed. A scratch table of a newer engine could rule out a rollback.
import { readEach } from '@/lib/protocols/dolphindb/batches';
import 'server-only';
import type { Rehearsal } from '@/lib/cluster/compatibility/rehearsal';
import { treeWithoutSystemTables } from '@/lib/protocols/dolphindb/database-tree';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { type Engine, engines } from '@/lib/protocols/dolphindb/scratch-tables';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { backupTraits } from '@/lib/protocols/dolphindb/table-backups';
import { userDatabases } from '@/lib/table-backups/restore-points/selection';

const options = { timeoutMs: 60_000 };

/** Returns the engines of the server's databases. One table that opens tells a database's engine. */
export async function enginesInUse(session: DdbSession): Promise<string[]> {
  const databases = userDatabases(await treeWithoutSystemTables(session, options));
  const found = await readEach(session, databases, async (each, { path: database, tables }) => {
    for (const name of tables) {
      try {
        return (await backupTraits(each, { database, name }, options)).engine;
      } catch (error) {
        if (!isDdbError(error, 'DDB-ERROR', 'DDB-NO-PRIVILEGE', 'DDB-UNKNOWN-FUNCTION')) throw error;
      }
    }
    return [];
  });
  return [...new Set(found.flat())];
}

/** Returns those of the engines that Deck can rehearse on this version. */
export const rehearsable = (used: string[], server: string): Engine[] =>
  (Object.keys(engines) as Engine[]).filter(
    (engine) => used.includes(engine) && hasArrived(server, engines[engine].since),
  );

/** Returns the engines that still need a rehearsal. A version's first rehearsal has at least one. */
export function dueEngines(result: Rehearsal['result'], used: string[], server: string): Engine[] {
  const wanted = rehearsable(used, server);
  if (result?.version !== server) return wanted.length > 0 ? wanted : ['OLAP'];
  return wanted.filter((engine) => result.engines?.includes(engine) === false);
}
