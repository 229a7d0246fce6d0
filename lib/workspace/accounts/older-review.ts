// What a review says about the accounts that a plan brings back.
import 'server-only';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import {
  type AccessEntry,
  accessEntries,
  holdersIn,
  isHolder,
} from '@/lib/protocols/dolphindb/access-entries';
import { planSteps } from '@/lib/runs/plan-schema';
import type { RuleContext } from '@/lib/runs/rules';
import { maySignIn } from '@/lib/safety/rewind/rewind-point';
import { rewinds } from '@/lib/safety/rewind/stop-window';
import { listed } from '@/lib/safety/used-features/check';
import { type AccessChange, heldIn, lineOf, verdictsOf } from './access-changes';
import { accountStates } from './account-states';
import { ASK } from './change';
import { disabledRecords } from './disabled-record';
import { hasSource, type PointReader, restoresAccounts, undoneIn } from './older-copies';
import { isOwing } from './owed';
import { hasHistory, isWithdrawn, type Undone } from './withdrawals';

/** The hazard for access that the cluster lacks today, and that Deck did not withdraw. */
export const accessReturns = (lines: string[]): Finding =>
  finding.warning('RESTORE-ACCESS-RETURNS', {
    en: 'This gives access that the cluster does not have today. Deck did not withdraw it, so it may have been lost with the data, or withdrawn outside Deck. A user that returns has the password, groups and permissions of the backup.',
    zh: '此操作会带来集群目前没有的访问权限。这些权限并非通过 Deck 收回，可能随数据丢失，也可能已在 Deck 之外被收回。恢复的用户沿用备份时的密码、用户组和权限。',
    seen: listed(lines),
    covers: lines,
    accept: 'read',
    remedy: {
      en: 'Check the list. Afterwards, revoke or disable on the Data → Accounts page whatever should not be there.',
      zh: '请核对列表。完成后，在“数据 → 账户”页撤销不应存在的权限，或停用相应账户。',
      targets: ['page accounts'],
    },
  });

export const hasLeader = async (clusterId: string): Promise<boolean> =>
  Boolean((await askControllers(controllersOf(await resolveCluster(clusterId)))).leader);

const usersIn = (held: AccessEntry[]): string[] =>
  held.flatMap(({ account, right }) => (right === 'ACCOUNT' ? account : []));

async function readPresent({ clusterId, plan }: RuleContext): Promise<AccessEntry[] | undefined> {
  const isRecovery = planSteps(plan).some((step) => hasSource(step, 'metadata'));
  if (isRecovery || !(await maySignIn(plan)) || !(await hasLeader(clusterId))) return undefined;
  return onClusterLeader(clusterId, async (session) => {
    const held = await accessEntries(session, ASK);
    // This notices the accounts that were enabled outside Deck, which the run must not disable.
    if ((await disabledRecords(clusterId)).size > 0) await accountStates(session, clusterId, usersIn(held));
    return held;
  }).catch(() => undefined);
}

function oldPasswords(accounts: Undone[], isRewind: boolean): Finding {
  // Deleted accounts are confirmed as RESTORE-ACCOUNTS, and other restores replace no working password.
  const covers = accounts.flatMap((each) => (each.hadPasswordChange || !isWithdrawn(each) ? each.name : []));
  return finding.warning('RESTORE-OLD-PASSWORDS', {
    en: 'The backup has old passwords of these accounts. At the end of the run, Deck disables those that were disabled or deleted. The others get a random password, and keep their permissions and tokens. Deck leaves admin and its own account as they are.',
    zh: '备份中保存着以下账户的旧密码。任务结束时，Deck 会停用其中已停用或已删除的账户，其余账户改用随机密码，权限和令牌保留。admin 和 Deck 使用的账户保持原样。',
    seen: accounts.map(({ name, state }) => `${name}: ${state}`).join('\n'),
    ...(covers.length > 0 && isRewind && { covers, accept: 'read' as const }),
    remedy: {
      en: 'Afterwards, set the current password on the Data → Accounts page for each account that you still need.',
      zh: '完成后，请在“数据 → 账户”页为仍需使用的账户重新设置当前密码。',
      targets: ['page accounts'],
    },
  });
}

const staysWithdrawn = (changes: AccessChange[]): Finding =>
  finding.info('RESTORE-WITHDRAWN', {
    en: 'These permissions and memberships were withdrawn through Deck after the backup. Deck withdraws them again at the end of the run.',
    zh: '以下权限和用户组成员关系在备份之后已通过 Deck 收回，Deck 会在任务结束时再次收回。',
    seen: listed([...new Set(changes.map(lineOf))]),
    remedy: {
      en: 'If one is needed after all, grant it afterwards on the Data → Accounts page.',
      zh: '如仍需要，请在完成后到“数据 → 账户”页重新授权。',
      targets: ['page accounts'],
    },
  });

/** Returns what older metadata gives to today's accounts. RESTORE-ACCOUNTS names the accounts that come or go. */
function regained(entries: AccessEntry[], held: AccessEntry[], changes: AccessChange[]): string[] {
  const { isWithdrawn, inForce } = verdictsOf(changes);
  const today = holdersIn(held);
  const then = holdersIn(entries);
  const isHeld = heldIn(held);
  const denials = inForce.flatMap((each) => (each.how === 'deny' ? { ...each, allowed: false } : []));
  const stays = heldIn([...entries, ...denials]);
  const grants = entries.filter(
    (each) =>
      each.allowed && !isHolder(each) && today.has(each.account) && !isHeld(each) && !isWithdrawn(each),
  );
  const lifted = held.filter((each) => !each.allowed && then.has(each.account) && !stays(each));
  return [...grants.map(lineOf), ...lifted.map((each) => `lift: ${lineOf(each)}`)];
}

export async function reviewOlderAccounts(ctx: RuleContext, readPoint: PointReader): Promise<Finding[]> {
  const { clusterId, plan, pending } = ctx;
  const isRewind = pending.some(rewinds);
  const isDue = pending.some((step) => restoresAccounts(step) || hasSource(step, 'export'));
  if (!isDue || !(isRewind || (await hasHistory()))) return [];
  const now = await readPresent(ctx);
  // An export holds the accounts that the run began with.
  if (planSteps(plan).some((step) => hasSource(step, 'export'))) return [];
  const present = { users: now && usersIn(now), held: (await isOwing(clusterId)) ? undefined : now };
  const { accounts, access, entries } = await undoneIn({ ctx, plan, readPoint, present });
  const undone = accounts.filter(({ isNewer }) => !isNewer);
  // A restore point leaves the existing accounts as they are.
  const untouched = holdersIn(isRewind ? [] : (now ?? []));
  const withdrawn = verdictsOf(access).inForce.filter(
    ({ account, how, object }) => how !== 'grant' && !untouched.has(account === '*' ? object : account),
  );
  const lines = entries && now ? regained(entries, now, access) : [];
  return [
    ...(undone.length > 0 ? [oldPasswords(undone, isRewind)] : []),
    ...(lines.length > 0 ? [accessReturns(lines)] : []),
    ...(withdrawn.length > 0 ? [staysWithdrawn(withdrawn)] : []),
  ];
}
