import 'server-only';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';

/** A directory in which Deck saw files of a node. */
export interface DataDirectory {
  /** The parameter that names it, such as `volumes`. */
  parameter: string;
  path: string;
  /** The node cannot serve its data without files here. A redo log, in contrast, may be empty after a clean stop. */
  essential: boolean;
}

/** Where a node's data was when Deck last saw it. */
export interface DataRecord {
  alias: string;
  hostId: string;
  directories: DataDirectory[];
}

export async function dataRecords(clusterId: string): Promise<DataRecord[]> {
  const rows = await db().nodeData.findMany({ where: { clusterId }, orderBy: { alias: 'asc' } });
  return rows.map(({ record }) => record as unknown as DataRecord);
}

export async function saveDataRecord(clusterId: string, seen: DataRecord): Promise<void> {
  const key = { clusterId, alias: seen.alias };
  const record = json(seen);
  await db().nodeData.upsert({
    where: { clusterId_alias: key },
    create: { ...key, record },
    update: { record },
  });
}
