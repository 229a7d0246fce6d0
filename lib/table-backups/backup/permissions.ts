import 'server-only';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onStorageLeader, storageOf } from '@/lib/operations/replicas/health/snapshot';
import { catalogSchemas, serverAccounts, serverGroups } from '@/lib/protocols/dolphindb/accounts';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { tableAccess } from '@/lib/protocols/dolphindb/table-access';

/** The tables that Deck's DolphinDB account may not read. */
export interface Forbidden {
  account: string;
  /** Such as `dfs://db/ticks`. */
  tables: string[];
}

/** Only the user `admin` starts with all permissions. Other administrators read what they own or were granted. */
export async function forbiddenTables(
  cluster: ResolvedCluster,
  tables: { path: string; owner?: string | undefined }[],
): Promise<Forbidden> {
  const storage = storageOf(cluster);
  const { user } = await consoleAccount(cluster.id, storage.controllers);
  if (user === 'admin') return { account: user, tables: [] };
  const found = await onStorageLeader(storage, async (session) => {
    const account = (await serverAccounts(session)).find(({ name }) => name === user);
    const context = { groups: await serverGroups(session), schemas: await catalogSchemas(session) };
    return tables.filter(({ path, owner }) => {
      const access = account ? tableAccess(account, context, 'READ', path) : 'unknown';
      return access !== 'unknown' && !(access?.allowed ?? owner === user);
    });
  }).catch((error: unknown) => {
    // The backup itself finds out.
    if (!isDdbError(error)) throw error;
    return [];
  });
  return { account: user, tables: found.map(({ path }) => path) };
}
