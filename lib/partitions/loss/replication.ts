import 'server-only';
import { isAppError } from '@/lib/core/errors/errors';
import { onDataNodes, onStorageLeader, type Storage } from '@/lib/operations/replicas/health/snapshot';
import { masterStatus } from '@/lib/protocols/dolphindb/replication';
import { literal } from '@/lib/protocols/dolphindb/server-jobs';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { dictionary, scalar } from '@/lib/protocols/dolphindb/values';
import type { Replication } from './types';

const modeOn = async (session: DdbSession): Promise<string> =>
  String(scalar(await session.call('getConfig', ['clusterReplicationMode'])) ?? '').toLowerCase();

function unknown(error: unknown): undefined {
  if (!isAppError(error)) throw error;
  return undefined;
}

/** Controllers and data nodes each have the setting, and one that says `slave` is enough. */
export async function replicationRole(storage: Storage): Promise<Replication['role']> {
  const leader = await onStorageLeader(storage, modeOn).catch(unknown);
  const nodes = [...(await onDataNodes(storage, [], modeOn)).values()];
  const modes = [leader, ...nodes];
  if (modes.includes('slave')) return 'slave';
  if (leader === undefined || nodes.length === 0) return 'unknown';
  return modes.includes('master') ? 'master' : 'none';
}

/** Returns how other clusters follow the deletions in a database. What cannot be read is left unknown. */
export async function replicationOf(storage: Storage, database: string): Promise<Replication> {
  const role = await replicationRole(storage);
  if (role !== 'master') return { role };
  const flags = await onDataNodes(storage, [], async (session) => {
    const schema = dictionary(await session.run(`schema(database(${literal(database)}))`));
    return schema.clusterReplicationEnabled;
  });
  const [flag] = flags.values();
  const status = await onStorageLeader(storage, (session) => masterStatus(session, {})).catch(unknown);
  return {
    role,
    isReplicated: flag === undefined || flag === null ? undefined : Boolean(flag),
    slaves: status?.slaves.map(({ controllers }) => controllers.join(', ')).sort(),
  };
}
