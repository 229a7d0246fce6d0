import { compareVersions, versionLine } from '@/lib/inventory/packages/name';
import catalogue from './compatibility.json';

/** DolphinDB's compatibility levels. Rollback needs a safe shutdown at 1 and 2, a metadata backup at 3 and 4, and nothing at 5. Levels 4 and 5 allow rolling upgrades. */
export type CompatibilityLevel = 1 | 2 | 3 | 4 | 5;

export interface Compatibility {
  /** null if the catalogue does not list it. */
  level: CompatibilityLevel | null;
  /** Pages that the level comes from. */
  sources: string[];
}

const release = (version: string) => version.split('.').slice(0, 3).join('.');

/** Returns the compatibility level between two versions, or null if the catalogue lacks it. Levels are published per release, and a new release line counts as level 1. */
export function compatibilityOf(from: string, to: string): Compatibility {
  const stated = catalogue.releases.find(
    (entry) => entry.release === release(to) && entry.since === release(from),
  );
  if (stated) return { level: stated.level as CompatibilityLevel, sources: [stated.source] };
  const line = catalogue.rules.find(({ kind }) => kind === 'line');
  if (line && versionLine(from) !== versionLine(to) && compareVersions(from, to) < 0)
    return { level: line.level as CompatibilityLevel, sources: [line.source] };
  return { level: null, sources: catalogue.levels };
}
