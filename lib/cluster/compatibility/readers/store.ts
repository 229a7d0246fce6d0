import 'server-only';
import { type ReaderTest, withTest } from '@/lib/core/dolphindb/readers';
import { db } from '@/lib/platform/db/client';
import { storedRehearsal, storedRow, updateRehearsal, updateReport } from '../check';

export const storeReaderTest = (clusterId: string, test: ReaderTest): Promise<void> =>
  updateReport(clusterId, ({ readers = [] }) => ({ readers: withTest(readers, test) }));

export async function isDeployedAndTested(id: string): Promise<boolean> {
  const isDeployed = (await db().cluster.count({ where: { id, deployedAt: { not: null } } })) > 0;
  return isDeployed && (await storedRow(id))?.readers !== undefined;
}

/**
 * Notes that the scratch database exists, or without a host that it is gone. The rehearsal's clean-up then drops one
 * that an interruption has left. A rehearsal's own note has a directory, and stays.
 */
export async function noteScratch(clusterId: string, hostId: string | undefined): Promise<void> {
  if ((await storedRehearsal(clusterId))?.scratch?.dir) return;
  await updateRehearsal(clusterId, { scratch: hostId === undefined ? undefined : { hostId, dir: '' } });
}
