import 'server-only';
import { roleTooLow } from '@/lib/core/access/access';
import type { RoleName } from '@/lib/core/access/roles';
import { db, type Tx } from '@/lib/platform/db/client';

/** Who needs their own DolphinDB account to run scripts and read rows. */
export interface OwnAccounts {
  /** Everyone does. */
  on: boolean;
  /** Operators do. */
  operators: boolean;
}

export async function ownAccountsOf(clusterId: string, tx: Tx = db()): Promise<OwnAccounts> {
  const { ownAccounts, operatorAccounts } = await tx.cluster.findUniqueOrThrow({
    where: { id: clusterId },
    select: { ownAccounts: true, operatorAccounts: true },
  });
  return { on: ownAccounts, operators: ownAccounts || operatorAccounts };
}

export async function needsOwnAccount(clusterId: string, role: RoleName | undefined): Promise<boolean> {
  const { on, operators } = await ownAccountsOf(clusterId);
  return role === 'administrator' ? on : operators;
}

/**
 * Whether a user sees other people's scripts and their output on the nodes. Operators do only where they query with
 * Deck's account, which can read all of it anyway.
 */
export async function seesAllScripts(clusterId: string, role: RoleName | undefined): Promise<boolean> {
  return role === 'administrator' || (role === 'operator' && !(await needsOwnAccount(clusterId, role)));
}

/** Throws AUTH-FORBIDDEN unless `seesAllScripts`. */
export async function requireAllScripts(clusterId: string, role: RoleName | undefined): Promise<void> {
  if (await seesAllScripts(clusterId, role)) return;
  throw roleTooLow((await needsOwnAccount(clusterId, 'operator')) ? 'administrator' : 'operator', role);
}
