// Changes that the leader's chunk versions need not show: schemas, empty databases and volumes. Pure.
import { groupBy } from '@/lib/core/group-by';
import { counted } from '@/lib/core/text';
import { databaseOf, type VolumeChunks } from '@/lib/protocols/dolphindb/chunk-census';
import type { DataChanges, Difference } from './difference';

/** A database or one of its tables. */
export interface Definition {
  database: string;
  table?: string;
  /** Of the partition scheme or the columns. Absent if they could not be read. */
  hash?: string;
  columns?: string[];
}

/** A cluster as its data nodes reported it. */
export interface Structure {
  definitions?: Definition[] | undefined;
  /** By alias. */
  volumes: Record<string, VolumeChunks[]>;
  /** What is missing above, and why. */
  unread: Difference[];
}

/**
 * A user accepts a loss by its subject, and lost rows have their database's path as theirs. The prefix keeps the two
 * apart, so that accepting the loss of an empty database does not also accept the loss of rows written to it later.
 */
const subjectOf = ({ database, table }: Definition): string =>
  table ? `table ${database}/${table}` : `database ${database}`;

const isNamedIn = (differences: Difference[], { database }: Definition): boolean =>
  differences.some(({ subject }) => subject === databaseOf(database));

/** A database stands for its tables. */
function onlyIn(own: Definition[], others: Definition[]): Definition[] {
  const known = new Set(others.map(subjectOf));
  return own.filter(
    (each) =>
      !known.has(subjectOf(each)) && (!each.table || known.has(subjectOf({ database: each.database }))),
  );
}

function schemaChange({ columns: was }: Definition, { columns: is, table }: Definition): string {
  if (!table) return 'partition scheme changed';
  if (!was || !is) return 'schema changed';
  const changes = [
    ...is.filter((column) => !was.includes(column)).map((column) => `${column} added`),
    ...was.filter((column) => !is.includes(column)).map((column) => `${column} removed`),
  ];
  return `schema changed (${changes.join(', ') || 'comments or column order'})`;
}

function redefined(before: Definition[], now: Definition[], written: Difference[]): Difference[] {
  const old = new Map(before.map((each) => [subjectOf(each), each]));
  const created = new Set(onlyIn(now, before));
  return now.flatMap((each) => {
    // Writes extend a VALUE scheme, and already name their database.
    if (!each.table && each.database === databaseOf(each.database) && isNamedIn(written, each)) return [];
    const subject = subjectOf(each);
    const was = old.get(subject);
    if (created.has(each)) return { subject, detail: 'created' };
    return was?.hash && each.hash && was.hash !== each.hash
      ? { subject, detail: schemaChange(was, each) }
      : [];
  });
}

/** Describes the moves of one database's chunks on one node. */
function volumeMoves(before: VolumeChunks[], now: VolumeChunks[]): string | undefined {
  const volumes = new Map(now.map(([, volume, id]) => [id, volume]));
  const moves = before.flatMap(([, was, id]) => {
    const is = id && volumes.get(id);
    return is && is !== was ? `${was} → ${is}` : [];
  });
  const isSample = [...before, ...now].some(([, , id]) => !id);
  if (moves.length > 0)
    return `${isSample ? 'at least ' : ''}${counted(moves.length, 'chunk')} changed volume (${[...new Set(moves)].join('; ')})`;
  if (!isSample) return undefined;
  const gains = new Map<string, number>();
  for (const [, volume, , count] of before) gains.set(volume, (gains.get(volume) ?? 0) - count);
  for (const [, volume, , count] of now) gains.set(volume, (gains.get(volume) ?? 0) + count);
  const fewer = [...gains].filter(([, gain]) => gain < 0);
  return (
    fewer.map(([volume, gain]) => `${counted(-gain, 'chunk')} left the volume ${volume}`).join('; ') ||
    undefined
  );
}

function movedWithin(alias: string, before: VolumeChunks[], now: VolumeChunks[]): Difference[] {
  const current = groupBy(now, ([database]) => database);
  return [...groupBy(before, ([database]) => database)].flatMap(([database, was]) => {
    const is = current.get(database);
    const detail = is && volumeMoves(was, is);
    return detail ? { subject: `${database} on ${alias}`, detail } : [];
  });
}

/** Adds what the data nodes show to what the leader has shown. */
export function withStructure(
  { written, gone, unchecked }: DataChanges,
  before: Structure,
  now: Structure,
  mayHaveDropped: boolean,
): DataChanges {
  const was = (now.definitions && before.definitions) ?? [];
  const is = (before.definitions && now.definitions) ?? [];
  const dropped = onlyIn(was, is)
    .filter((each) => mayHaveDropped && !isNamedIn(gone, each))
    .map((each) => ({ subject: subjectOf(each), detail: 'dropped or renamed' }));
  const moved = Object.entries(before.volumes).flatMap(([alias, chunks]) =>
    movedWithin(alias, chunks, now.volumes[alias] ?? []),
  );
  return {
    written: [...written, ...redefined(was, is, written)],
    gone: [...gone, ...dropped, ...moved],
    unchecked,
  };
}

export const atBackup = (reasons: Difference[] = []): Difference[] =>
  reasons.map(({ subject, detail }) => ({ subject: `${subject} (at the backup)`, detail }));

/** Returns what `withStructure` cannot compare. */
export function structureGaps(before: Structure | undefined, now: Structure | undefined): Difference[] {
  if (!before) return [{ subject: 'backup', detail: 'has no record of schemas and volumes' }];
  return [
    ...atBackup(before.unread),
    ...(now?.unread ?? [{ subject: 'cluster', detail: 'could not be queried' }]),
  ];
}
