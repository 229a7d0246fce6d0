// Passes on to the nodes' units what Deck has learned of their data.
import 'server-only';
import { type DataRecord, dataRecords } from '@/lib/cluster/records/node-data';
import { isAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { syncBootGuards } from './boot-guard';

/** A host that does not respond keeps what Deck knows of it. */
export function skipHost(error: unknown): undefined {
  if (!isAppError(error)) throw error;
}

/** Returns a text that changes whenever the units' files would. Pure. */
export function guardedIn(records: DataRecord[]): string {
  const lines = records.flatMap(({ hostId, directories, formerPaths = [] }) => [
    ...directories.map(({ path, essential, contents }) =>
      [hostId, path, essential, essential && !contents?.files.length].join(),
    ),
    ...formerPaths.map(({ path, to, state }) => [hostId, path, to, state].join()),
  ]);
  return lines.sort().join('\n');
}

/** Only for runs, because it may reload systemd. */
export async function updateUnits(clusterId: string): Promise<void> {
  const sent = singleton('next-start-guarded', () => new Map<string, string>());
  const all = guardedIn(await dataRecords(clusterId));
  if (sent.get(clusterId) !== all) await syncBootGuards(clusterId);
  sent.set(clusterId, all);
}
