import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import type { InstalledAt } from '@/lib/cluster/records/node';

/** Returns the directory where a run saves an installation's config files before replacing them. */
export const copiesOf = ({ dir }: Pick<InstalledAt, 'dir'>, runId: string): string =>
  `${ownPathsOf(dir).staging}/before/${runId}`;

/**
 * Returns where a controller writes its cluster's accounts. The path is in its data directory, because it may not
 * write to Deck's own directory.
 */
export const accountsIn = (at: InstalledAt, runId: string): string =>
  `${pathsOf(at).data}/deck-accounts-${runId}`;

/** The limit for the accounts and the list of tables that a run saves. Both grow with the cluster. */
export const MAX_SAVED_BYTES = 256 * 2 ** 20;
