import { below } from '@/lib/core/lint/version';

/** The first release with a feature, for each version line that received it. Later lines have it from their first release. */
export type Since = readonly string[];

const lineOf = (version: string): string => version.split('.').slice(0, 2).join('.');

/** Returns whether this server version has a feature introduced in `since`. Without `since`, every version has it. */
export function hasArrived(version: string, since: Since | undefined): boolean {
  if (!since) return true;
  const first = since.find((release) => lineOf(release) === lineOf(version));
  return first ? !below(version, first) : since.every((release) => below(release, version));
}

/** The oldest release that Deck supports in full. */
export const FULL_SUPPORT = '2.00.10';

/** Returns whether Deck supports this version in full. Older ones work with fallbacks and get a warning. */
export const isFullySupported = (version: string): boolean => !below(version, FULL_SUPPORT);

/** From these releases, agents accept a login in clusters without high availability too. */
export const AGENT_LOGIN: Since = ['2.00.14', '3.00.2'];

/** From this release, `enableORCA` is false by default. It was true in the earlier ones of 3.00. */
export const ORCA_OFF: Since = ['3.00.5'];

/** Returns whether this version runs Orca unless `enableORCA` turns it off. */
export const isOrcaOnByDefault = (version: string): boolean =>
  lineOf(version) === '3.00' && !hasArrived(version, ORCA_OFF);

/** Returns whether a cluster may have a bug that was fixed in `fixed`. It may if its versions are unknown. */
export const mayHaveBug = (versions: string[] | undefined, fixed: Since): boolean =>
  !versions?.length || versions.some((version) => !hasArrived(version, fixed));
