import 'server-only';
import { statfsSync } from 'node:fs';
import { dataPath } from '@/lib/core/env';

/** Anything less would be used up by the next lines of a run's log. */
const NEEDED_BYTES = 1024 * 1024;

/** Returns whether the data directory's disk has enough free space. */
export function hasDiskSpace(): boolean {
  const { bavail, bsize } = statfsSync(dataPath());
  return bavail * bsize >= NEEDED_BYTES;
}
