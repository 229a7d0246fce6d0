import 'server-only';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import type { Actor } from '@/lib/platform/audit/write';
import { accessTokens } from '@/lib/protocols/dolphindb/access-tokens';
import {
  catalogSchemas,
  changeServerMembers,
  createServerGroup,
  deleteServerAccount,
  deleteServerGroup,
  type ServerGroup,
  serverAccounts,
  serverGroups,
  serverHolder,
} from '@/lib/protocols/dolphindb/accounts';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { accountStates } from './account-states';
import { ASK, audited, change, ifFree, NO_RECORD, requireOther } from './change';
import { limitsOn } from './limit-table';
import { CATALOGS, rightsOn } from './rights';
import { savedLimits, savedMembers, savedRights } from './saved';
import type { AccountRef, ClusterAccounts, GroupInput } from './types';

export { changeRight } from './change-right';
export { createAccount } from './create-account';
export { disableAccount, resetAccountPassword } from './disable';

/**
 * Returns a cluster's accounts and groups from its leader. Throws NOT-FOUND, the errors of `consoleAccount`, and
 * server errors.
 */
export function accountsOf(clusterId: string): Promise<ClusterAccounts> {
  return onClusterLeader(clusterId, async (session, own) => {
    const accounts = await serverAccounts(session, ASK);
    const groups = await serverGroups(session, ASK);
    const { number } = await version(session, ASK);
    const schemas = hasArrived(number, CATALOGS) ? await catalogSchemas(session, ASK) : undefined;
    const { stateOf, ...locks } = await accountStates(
      session,
      clusterId,
      accounts.map(({ name }) => name),
    );
    return {
      accounts: accounts.map((account) => ({
        ...account,
        own: account.name === own,
        ...stateOf(account.name),
      })),
      groups,
      schemas,
      ...locks,
      offered: { rights: rightsOn(number), limits: limitsOn(number) },
    };
  });
}

/** Returns an account or group as the leader has it now. Throws like `accountsOf`. */
export const holderOf = ({ clusterId, name }: AccountRef): ReturnType<typeof serverHolder> =>
  onClusterLeader(clusterId, (session) => serverHolder(session, name, ASK));

/** Returns the group with this name, if there is one. */
async function groupNamed(session: DdbSession, name: string): Promise<ServerGroup | undefined> {
  return (await serverGroups(session, ASK)).find((group) => group.name === name);
}

/** Deletes a cluster account. Throws like `accountsOf`, and ACCOUNT-OWN for Deck's account. */
export function deleteAccount(account: AccountRef, actor: Actor): Promise<void> {
  const details: Record<string, unknown> = {};
  return change(
    'account.delete',
    { ...account, details, record: NO_RECORD },
    actor,
    async (session, _, changed) => {
      const was = (await serverAccounts(session, ASK)).find(({ name }) => name === account.name);
      // Its tokens end with it, and must not return with older metadata if the name is used again.
      const tokens = await accessTokens(session, account.name, ASK).catch(() => []);
      await deleteServerAccount(session, account.name);
      if (was)
        changed({ isAdmin: was.isAdmin, groups: was.groups, ...savedRights(was), ...savedLimits(was) }, null);
      const ended = tokens.flatMap(({ id, usable }) => (usable ? id : []));
      if (ended.length > 0) details.revokedTokens = ended;
    },
  );
}

/** Creates a group on a cluster. Throws like `createAccount`, and ACCOUNT-OWN if Deck's account is a member. */
export function createGroup({ members, ...group }: GroupInput, actor: Actor): Promise<void> {
  return audited('group.create', { ...group, details: { members } }, actor, () =>
    ifFree(group, (session, own) => {
      requireOther(members, own);
      return createServerGroup(session, group.name, members);
    }),
  );
}

/** Replaces a group's members. Throws like `accountsOf`, and ACCOUNT-OWN if Deck's account would join or leave. */
export function setMembers({ members, ...group }: GroupInput, actor: Actor): Promise<void> {
  const details: Record<string, unknown> = { members };
  return change('group.members', { ...group, details }, actor, async (session, own, changed) => {
    const before = (await groupNamed(session, group.name))?.members ?? [];
    const joining = members.filter((name) => !before.includes(name));
    const leaving = before.filter((name) => !members.includes(name));
    requireOther([...joining, ...leaving], own);
    details.removed = leaving;
    await changeServerMembers(session, 'addGroupMember', joining, group.name);
    await changeServerMembers(session, 'deleteGroupMember', leaving, group.name);
    changed(savedMembers({ members: before }), savedMembers({ members }));
  });
}

/** Deletes a cluster's group. Throws like `accountsOf`, and ACCOUNT-OWN if Deck's account is a member. */
export function deleteGroup(group: AccountRef, actor: Actor): Promise<void> {
  return change('group.delete', group, actor, async (session, own, changed) => {
    const was = await groupNamed(session, group.name);
    requireOther(was?.members ?? [], own);
    await deleteServerGroup(session, group.name);
    if (was) changed({ ...savedMembers(was), ...savedRights(was) }, null);
  });
}
