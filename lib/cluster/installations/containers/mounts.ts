// Where a path in a container is on its host. Pure.
import { posix } from 'node:path';
import { isWithin } from '../sessions/identity';

export interface Mount {
  /** An `anonymous` volume is not attached to the next container after `docker compose down`. */
  type: 'bind' | 'volume' | 'anonymous' | 'tmpfs';
  /** The path on the host, if there is one. */
  source: string;
  target: string;
  readOnly: boolean;
}

/** Returns the innermost mount that holds a path. */
export const mountOf = (mounts: readonly Mount[], path: string): Mount | undefined =>
  mounts.filter(({ target }) => isWithin(path, target)).sort((a, b) => b.target.length - a.target.length)[0];

export const isLasting = ({ type }: Mount): boolean => type === 'bind' || type === 'volume';

/** Returns undefined if what is written to the path goes with the container. */
export function hostPathOf(mounts: readonly Mount[], path: string): string | undefined {
  const mount = mountOf(mounts, path);
  return mount && isLasting(mount) ? posix.join(mount.source, path.slice(mount.target.length)) : undefined;
}
