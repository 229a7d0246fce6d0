import type { Damage } from './evidence';
import { databaseFolder } from './layout';
import type { DatabaseSummary } from './manifest';

const MAX_FILES = 200;

export interface DamageReport extends Pick<Damage, 'seen' | 'lasting'> {
  /** Without it, the whole restore point or copy is affected. */
  files?: string[] | undefined;
}

/** Describes the damage that bad files do to a restore point or copy. */
export function damageOf(
  databases: Pick<DatabaseSummary, 'path'>[],
  { files, seen, lasting }: DamageReport,
  earlier?: Damage | null,
): Damage {
  const all = [...new Set([...(earlier?.files ?? []), ...(files ?? [])])];
  const folders = new Set(all.map((file) => file.split('/')[1]));
  const isHit = (path: string) => folders.has(databaseFolder(path)) || earlier?.databases?.includes(path);
  const isWhole = !files || earlier?.databases === null;
  return {
    at: earlier?.at ?? Date.now(),
    files: all.slice(0, MAX_FILES),
    databases: isWhole ? null : databases.map(({ path }) => path).filter(isHit),
    seen: seen.slice(0, 2000),
    ...((lasting || earlier?.lasting) && { lasting: true }),
  };
}
