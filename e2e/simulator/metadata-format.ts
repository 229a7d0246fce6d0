import { RELEASE } from './node.ts';

/**
 * The metadata format that this release writes. A release with a lower format rejects it. Releases that differ only
 * in the fourth number share a format.
 */
export const METADATA_FORMAT = RELEASE.split('.')
  .slice(0, 3)
  .reduce((sum, part) => sum * 100 + Number(part), 0);
