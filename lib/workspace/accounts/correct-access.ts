// Takes the permissions and memberships that Deck has withdrawn from accounts that a restore has put in force.
import 'server-only';
import { madePassword, passwordRules } from '@/lib/cluster/records/password';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { accessEntries } from '@/lib/protocols/dolphindb/access-entries';
import {
  changeServerMembers,
  createServerAccount,
  createServerGroup,
  deleteServerAccount,
  deleteServerGroup,
  serverHolder,
} from '@/lib/protocols/dolphindb/accounts';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { type AccessChange, corrections } from './access-changes';
import { ASK, requireOther } from './change';
import { schemasOn, setRight } from './change-right';
import { objectOf } from './right-object';
import { knownRight } from './rights';

export type Correction = Omit<AccessChange, 'at'>;

/** Returns what the cluster needs now. Call on the leader. */
export const dueCorrections = async (leader: DdbSession, changes: AccessChange[]): Promise<Correction[]> =>
  corrections(changes, await accessEntries(leader, ASK), await schemasOn(leader));

/** Makes one correction. Throws like `changeRight`. */
export async function correct(
  leader: DdbSession,
  { clusterId, own }: { clusterId: string; own: string },
  { account: name, right, object, how }: Correction,
): Promise<void> {
  if (right === 'MEMBER')
    return changeServerMembers(
      leader,
      how === 'grant' ? 'addGroupMember' : 'deleteGroupMember',
      [name],
      object,
    );
  if (right === 'GROUP') {
    if (how === 'grant') return createServerGroup(leader, name, []);
    requireOther((await serverHolder(leader, name, ASK))?.members ?? [], own);
    return deleteServerGroup(leader, name);
  }
  if (right === 'ADMIN') {
    // DolphinDB cannot make an administrator an ordinary user.
    const password = madePassword(passwordRules((await resolveCluster(clusterId)).spec));
    await deleteServerAccount(leader, name);
    return createServerAccount(leader, { name, password, groups: [], isAdmin: false });
  }
  const known = knownRight(right);
  // Only a deleted account can have lost a permission that Deck does not know, and its password no longer works.
  if (!known) return;
  const change = { clusterId, name, how, right: known, object };
  await setRight(leader, own, { ...change, object: objectOf(change) }, { isRepeat: true });
}
