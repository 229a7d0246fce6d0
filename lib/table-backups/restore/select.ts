import type {
  Manifest,
  ManifestDatabase,
  ManifestTable,
  PointFile,
} from '@/lib/table-backups/restore-points/manifest';
import type { Part } from './args';
import type { Load } from './space';

type Partition = ManifestTable['partitions'][number];

/** Matches a partition or its first levels. `*` stands for any text within a level, and a date may be typed with dots or hyphens. */
function matcher(typed: string): RegExp {
  const exact = typed.trim().replace(/^\/+|\/+$/g, '');
  const undated = exact.replace(/(?<=\d{4})[.-](\d\d)(?:[.-](?=[\d*]))?/g, '$1');
  const source = (text: string) => text.replace(/[\\^$.+?()[\]{}|]/g, '\\$&').replace(/[*%]+/g, '[^/]*');
  return new RegExp(`^/(?:${source(exact)}|${source(undated)})(?:/|$)`);
}

/** Returns the partitions that match the user's patterns, and the patterns that match none. */
export function matchPartitions(
  table: ManifestTable,
  typed: string[],
): { paths: string[]; unknown: string[] } {
  const paths = new Set<string>();
  const unknown = typed.filter((text) => {
    // Many wildcards in one pattern would make the match slow.
    const pattern = text.split(/[*%]+/).length > 4 ? undefined : matcher(text);
    const found = table.partitions.filter(({ path }) => pattern?.test(path));
    for (const { path } of found) paths.add(path);
    return found.length === 0;
  });
  return { paths: [...paths].sort(), unknown };
}

/** Returns the manifest's databases, reduced to one part. */
export function selectPart(
  { databases }: Manifest,
  { database, table, partitions }: Part,
): ManifestDatabase[] {
  const wanted = partitions && new Set(partitions);
  return databases
    .filter(({ path }) => path === (database ?? path))
    .map((each) => ({
      ...each,
      tables: each.tables
        .filter(({ name }) => name === (table ?? name))
        .map((one) => ({
          ...one,
          partitions: one.partitions.filter(({ path }) => wanted?.has(path) ?? true),
        })),
    }));
}

export const partitionsIn = (databases: ManifestDatabase[]): Partition[] =>
  databases.flatMap(({ tables }) => tables.flatMap(({ partitions }) => partitions));

export const total = (partitions: Partition[], what: 'rows' | 'bytes'): number =>
  partitions.reduce((sum, partition) => sum + partition[what], 0);

export const loadOf = (partitions: Partition[]): Load => ({
  bytes: total(partitions, 'bytes'),
  largestBytes: partitions.reduce((max, { bytes }) => Math.max(max, bytes), 0),
});

/** Returns the files that a part needs. It leaves out only the directories of other chunks, so it keeps files that Deck does not know. */
export function filesOfPart(manifest: Manifest, files: PointFile[], part: Part): PointFile[] {
  const selected = selectPart(manifest, part);
  const others = new Set(partitionsIn(manifest.databases).map(({ chunkId }) => chunkId));
  for (const { chunkId } of partitionsIn(selected)) others.delete(chunkId);
  return files.filter(
    ({ path }) =>
      path === manifest.settingsFile ||
      (selected.some(({ dir }) => path.startsWith(`${dir}/`)) &&
        !path.split('/').some((segment) => others.has(segment))),
  );
}
