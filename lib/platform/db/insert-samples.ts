import 'server-only';
import type { Tx } from './client';
import { databaseProvider } from './client';

export interface SampleRow {
  clusterId: string;
  alias: string;
  resolutionS: number;
  at: number;
  figures: object;
}

/** Inserts or replaces metrics with one parameter. `createMany` would compile a statement with five parameters per row, which costs more than the write. */
export async function insertSamples(tx: Tx, rows: SampleRow[]): Promise<void> {
  const all = JSON.stringify(
    rows.map(({ clusterId, alias, resolutionS, at, figures }) => [
      clusterId,
      alias,
      resolutionS,
      at,
      JSON.stringify(figures),
    ]),
  );
  const insert =
    'INSERT INTO "NodeSample" ("clusterId", "alias", "resolutionS", "at", "figures") SELECT value ->> 0, value ->> 1';
  const replace =
    'ON CONFLICT ("clusterId", "alias", "resolutionS", "at") DO UPDATE SET "figures" = excluded."figures"';
  await tx.$executeRawUnsafe(
    databaseProvider() === 'sqlite'
      ? `${insert}, value ->> 2, value ->> 3, value ->> 4 FROM json_each(?) WHERE true ${replace}`
      : `${insert}, (value ->> 2)::int, (value ->> 3)::bigint, (value ->> 4)::json FROM json_array_elements($1::json) ${replace}`,
    all,
  );
}
