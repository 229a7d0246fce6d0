import 'server-only';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { USER_LOCKS } from '@/lib/protocols/dolphindb/account-capabilities';
import { serverAccounts } from '@/lib/protocols/dolphindb/accounts';
import { version } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { allUserLocks, unlockUser } from '@/lib/protocols/dolphindb/user-locks';
import { ASK, audited } from './change';
import { disabledRecords } from './disabled-record';
import { noSuchAccount } from './no-such-account';
import { requireVersion } from './require-version';
import type { AccountRef } from './types';

const lockingOff = (): AppError =>
  new AppError('ACCOUNT-LOCKING-OFF', {
    en: 'This cluster does not lock accounts, because enhancedSecurityVerification is off.',
    zh: '该集群未开启 enhancedSecurityVerification，不会锁定账户。',
    remedy: {
      en: 'If the user cannot sign in, open the account on the Data → Accounts page and click “New password…”.',
      zh: '如果该用户无法登录，请在“数据 → 账户”页展开该账户，点击“重设密码…”。',
      targets: ['page accounts', 'POST /clusters/{clusterId}/accounts/{name}/password'],
    },
  });

const isDisabled = (name: string): AppError =>
  new AppError('ACCOUNT-DISABLED', {
    en: `The account ${name} was disabled through Deck, and its lock is part of that.`,
    zh: `账户 ${name} 已通过 Deck 停用，锁定是停用措施的一部分。`,
    remedy: {
      en: 'To enable the account again, open it on the Data → Accounts page and click “New password…”.',
      zh: '如需重新启用，请在“数据 → 账户”页展开该账户，点击“重设密码…”。',
      targets: ['page accounts', 'POST /clusters/{clusterId}/accounts/{name}/password'],
    },
  });

const stillLocked = (name: string): AppError =>
  new AppError('ACCOUNT-UNLOCK-FAILED', {
    en: `DolphinDB accepted unlockUser, but still lists ${name} as locked.`,
    zh: `DolphinDB 已接受 unlockUser 调用，但 ${name} 仍处于锁定状态。`,
    remedy: {
      en: 'A client may keep signing in with a wrong password. Correct it at the address that the lock names, and unlock the account again.',
      zh: '可能有客户端在反复使用错误的密码登录。请修正锁定记录所示地址上的客户端，再重新解锁。',
    },
  });

async function unlock(session: DdbSession, { clusterId, name }: AccountRef): Promise<string[]> {
  const { number } = await version(session, ASK);
  requireVersion(number, USER_LOCKS, { en: 'Unlocking an account', zh: '解锁账户' });
  if ((await disabledRecords(clusterId)).get(name)?.state) throw isDisabled(name);
  const locks = async () => (await allUserLocks(session, ASK))?.filter(({ user }) => user === name);
  const before = await locks();
  if (!before) throw lockingOff();
  if (before.length === 0) {
    const isKnown =
      name === 'admin' || (await serverAccounts(session, ASK)).some((each) => each.name === name);
    if (!isKnown) throw noSuchAccount(name);
    return [];
  }
  await unlockUser(session, name, ASK);
  if ((await locks())?.length !== 0) throw stillLocked(name);
  return before.map(({ address }) => address ?? '*');
}

/**
 * Lifts all of an account's locks, and reads them back. Deck's own account is not refused, because this takes nothing
 * from it. Throws like `accountsOf`, and ACCOUNT-DISABLED for an account that was disabled through Deck.
 */
export function unlockAccount(account: AccountRef, actor: Actor): Promise<void> {
  const details: Record<string, unknown> = {};
  return audited('account.unlock', { ...account, details, record: { lock: undefined } }, actor, async () => {
    details.addresses = await onClusterLeader(account.clusterId, (session) => unlock(session, account));
  });
}
