// Passes on to the nodes' units what Deck has learned of their data.
import 'server-only';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { isAppError } from '@/lib/core/errors';
import { singleton } from '@/lib/core/singleton';
import { syncBootGuards } from '@/lib/operations/services/boot-guard';

/** A host that does not respond keeps what Deck knows of it. */
export function skipHost(error: unknown): undefined {
  if (!isAppError(error)) throw error;
}

export async function updateUnits(clusterId: string): Promise<void> {
  const sent = singleton('next-start-guarded', () => new Map<string, string>());
  const records = await dataRecords(clusterId);
  const paths = records.flatMap(({ hostId, directories }) =>
    directories.map(({ path, essential }) => `${hostId} ${path} ${essential}`),
  );
  const all = paths.sort().join('\n');
  if (sent.get(clusterId) !== all) await syncBootGuards(clusterId);
  sent.set(clusterId, all);
}
