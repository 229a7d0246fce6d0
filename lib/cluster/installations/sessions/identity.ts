import type { InstalledAt } from '@/lib/cluster/records/node';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { pathsOf } from '../paths';

/** The identity that a node reports over the connection that will be used. */
export interface ReportedIdentity {
  alias: string;
  /** Absent if the server does not report it to guests. */
  home?: string;
}

/** `unsure`: the home directory is not reported, or has a different path, which a symbolic link could explain. */
export type IdentityMatch = 'own' | 'other' | 'unsure';

/** True when `path` is `dir` or is inside it. */
export const isWithin = (path: string, dir: string): boolean => path === dir || path.startsWith(`${dir}/`);

/** Checks a node's reported alias, and that its home directory is inside the expected installation. */
export function checkIdentity(
  node: InstalledAt & { alias: string; role?: string },
  { alias, home }: ReportedIdentity,
): IdentityMatch {
  if (alias !== node.alias) return 'other';
  const { data } = pathsOf(node);
  // Another server's home directory can lie inside a standalone server's.
  if (isStandaloneNode(node)) return home === data || home === `${data}/${alias}` ? 'own' : 'unsure';
  const own = [node.dir, data];
  return home?.startsWith('/') && own.some((dir) => isWithin(home, dir)) ? 'own' : 'unsure';
}
