import 'server-only';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { type ServerAccount, serverAccounts } from '@/lib/protocols/dolphindb/accounts';
import { version } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { defaultLimits, type LimitName, setServerLimit } from '@/lib/protocols/dolphindb/user-limits';
import { ASK, audited, type Changed, requireOther } from './change';
import { LIMITS, limitNames } from './limit-table';
import { noSuchAccount } from './no-such-account';
import { requireVersion } from './require-version';
import { savedLimits } from './saved';
import type { LimitsChange, Verified } from './types';

async function accountNamed(session: DdbSession, name: string): Promise<ServerAccount> {
  const account = (await serverAccounts(session, ASK)).find((each) => each.name === name);
  if (!account) throw noSuchAccount(name);
  return account;
}

/** Whether the account could do less afterwards. */
function restricts({ limits, isAdmin }: ServerAccount, limit: LimitName, value: number | null): boolean {
  return (
    value !== null && value < (limits[limit] ?? defaultLimits(isAdmin)[limit] ?? Number.POSITIVE_INFINITY)
  );
}

function unchanged(name: string, limits: LimitName[]): AppError {
  const labels = limits.map((limit) => LIMITS[limit].label);
  return new AppError('ACCOUNT-LIMIT-UNCHANGED', {
    en: `DolphinDB accepted the limits of ${name}, but reports another value for: ${labels.map(({ en }) => en).join(', ')}.`,
    zh: `DolphinDB 已接受 ${name} 的资源限制，但以下各项返回的值与所设不同：${labels.map(({ zh }) => zh).join('、')}。`,
    remedy: {
      en: 'Open the account’s limits again to see what applies, and check the leader controller’s log.',
      zh: '请重新打开该账户的资源限制查看当前值，并检查 leader 控制节点的日志。',
    },
  });
}

async function apply(
  session: DdbSession,
  own: string,
  change: LimitsChange,
  changed: Changed,
): Promise<Verified> {
  const { name } = change;
  const { number } = await version(session, ASK);
  const given = limitNames.filter((limit) => change[limit] !== undefined);
  for (const limit of given) requireVersion(number, LIMITS[limit].since, LIMITS[limit].feature);
  const before = await accountNamed(session, name);
  const wanted = given.map((limit) => ({
    limit,
    value: change[limit] ?? defaultLimits(before.isAdmin)[limit] ?? null,
  }));
  // Deck's backups and checks would fail or wait behind other work. Lifting a limit cannot harm them.
  if (wanted.some(({ limit, value }) => restricts(before, limit, value))) requireOther([name], own);
  for (const each of wanted)
    if (before.limits[each.limit] !== each.value) await setServerLimit(session, { user: name, ...each }, ASK);
  const { limits } = await accountNamed(session, name);
  changed(savedLimits(before), savedLimits({ limits }));
  const reported = wanted.filter(({ limit }) => limits[limit] !== undefined);
  const wrong = reported.filter(({ limit, value }) => limits[limit] !== value).map(({ limit }) => limit);
  if (wrong.length > 0) throw unchanged(name, wrong);
  return { verified: reported.length === wanted.length };
}

/**
 * Sets or clears the given limits of a user, and reads them back. Throws like `accountsOf`, and ACCOUNT-OWN for a
 * stricter limit on Deck's account.
 */
export function setLimits(change: LimitsChange, actor: Actor): Promise<Verified> {
  const { clusterId, name } = change;
  const details = Object.fromEntries(
    limitNames
      .filter((limit) => change[limit] !== undefined)
      .map((limit) => [limit, change[limit] ?? { en: 'default', zh: '默认值' }]),
  );
  return audited('account.limits', { clusterId, name, details }, actor, (changed) =>
    onClusterLeader(clusterId, (session, own) => apply(session, own, change, changed)),
  );
}
