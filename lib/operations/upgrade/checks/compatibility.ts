import { compareVersions } from '@/lib/core/lint/version';
import type { Text } from '@/lib/core/text';
import { versionLine } from '@/lib/inventory/packages/name';
import catalogue from './compatibility.json';

/** DolphinDB's compatibility levels. Rollback needs a safe shutdown at 1 and 2, a metadata backup at 3 and 4, and nothing at 5. Levels 4 and 5 allow rolling upgrades. */
export type CompatibilityLevel = 1 | 2 | 3 | 4 | 5;

export interface Compatibility {
  /** The lowest level that the catalogue has for the upgrade or a step within it; null if it has none. */
  level: CompatibilityLevel | null;
  /** The step that has this level, if it is only a part of the upgrade. */
  step?: { since: string; release: string };
  /** The catalogue covers the whole upgrade. Otherwise the true level may be lower. */
  isComplete: boolean;
  /** Pages that the level comes from. */
  sources: string[];
}

type Step = (typeof catalogue.releases)[number];

const release = (version: string) => version.split('.').slice(0, 3).join('.');

/** Whether two versions differ only in their patch number. */
export const isSameRelease = (from: string, to: string): boolean => release(from) === release(to);

const leadsTo = (steps: Step[], from: string, to: string): boolean =>
  steps.some((step) => step.since === from && (step.release === to || leadsTo(steps, step.release, to)));

/** Returns the compatibility of two versions. Levels are published per release, so an upgrade that skips releases gets the lowest level among its steps. A new release line without a level of its own counts as level 1. */
export function compatibilityOf(from: string, to: string): Compatibility {
  const first = release(from);
  const last = release(to);
  // Later releases of the old line are not on the way to a new line.
  const steps = catalogue.releases.filter(
    (step) =>
      versionLine(step.release) === versionLine(to) &&
      compareVersions(first, step.since) <= 0 &&
      compareVersions(step.release, last) <= 0,
  );
  const stated = steps.find((step) => step.since === first && step.release === last);
  const line = catalogue.rules.find(({ kind }) => kind === 'line');
  if (!stated && line && versionLine(from) !== versionLine(to) && compareVersions(from, to) < 0)
    return { level: line.level as CompatibilityLevel, isComplete: true, sources: [line.source] };
  // A level that is stated for another line's release leaves out the new line's earlier steps.
  const [worst] = stated ? [stated] : steps.toSorted((a, b) => a.level - b.level);
  if (!worst) return { level: null, isComplete: false, sources: catalogue.levels };
  return {
    level: worst.level as CompatibilityLevel,
    ...(worst !== stated && { step: { since: worst.since, release: worst.release } }),
    isComplete: leadsTo(steps, first, last),
    sources: [worst.source],
  };
}

/** Names what the level applies to, as a part of a sentence. */
export const ratedPart = ({ step }: Compatibility): Text =>
  step
    ? {
        en: `this upgrade’s step from ${step.since} to ${step.release}`,
        zh: `本次升级所含的 ${step.since} 至 ${step.release} 升级`,
      }
    : { en: 'this upgrade', zh: '本次升级' };
