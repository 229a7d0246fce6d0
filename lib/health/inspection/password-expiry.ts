import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { counted } from '@/lib/core/text';
import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import type { PasswordTerm } from '@/lib/protocols/dolphindb/password-status';
import { evaluate } from './outcome';
import type { InspectedFinding, Outcome, SourceResult } from './types';

const DAY_MS = 86_400_000;

export interface OwnPassword {
  user: string;
  /** Absent if it never expires. `now` is the leader's clock. */
  term?: PasswordTerm & { now: WallTime };
}

/** Two weeks, or less for a short-lived password, so that a new one is not reported at once. DolphinDB reminds from a week. */
function noticeMs({ setAt, expiresAt }: PasswordTerm): number {
  const half = setAt === undefined ? Number.POSITIVE_INFINITY : (expiresAt - setAt) / 2;
  return Math.min(14 * DAY_MS, Math.max(7 * DAY_MS, half));
}

function expiryFindings({ user, term }: OwnPassword): InspectedFinding[] {
  if (!term || term.expiresAt - term.now > noticeMs(term)) return [];
  const left = term.expiresAt - term.now;
  const days = Math.round(left / DAY_MS);
  const soon =
    left < DAY_MS
      ? { en: 'expires within a day', zh: '将在一天内过期' }
      : { en: `expires in ${counted(days, 'day')}`, zh: `将在 ${days} 天后过期` };
  const when = left > 0 ? soon : { en: 'has expired', zh: '已过期' };
  const at = new Date(term.expiresAt).toISOString().slice(0, 16).replace('T', ' ');
  const found = finding.warning('INSPECT-PASSWORD-EXPIRY', {
    en: `The password of Deck’s DolphinDB account, ${show(user)}, ${when.en} (${at} on the server’s clock). Without it, Deck cannot monitor, back up or change the cluster.`,
    zh: `Deck 使用的 DolphinDB 账户 ${show(user)} 的密码${when.zh}（服务器时间 ${at}）。密码过期后，Deck 将无法监控、备份或变更该集群。`,
    remedy: {
      en: 'On the Data → Accounts page, click “Change password…” under “Account that Deck uses”. If Deck can no longer sign in, reset the password in DolphinDB with resetPwd, and enter it there. The setting passwordEffectTime decides how long a password lasts.',
      zh: '请在“数据 → 账户”页的“Deck 使用的账户”中点击“修改密码…”。如果 Deck 已无法登录，请在 DolphinDB 中用 resetPwd 重置密码，再在该处填写。密码有效期由 passwordEffectTime 决定。',
      targets: ['page accounts', 'POST /clusters/{clusterId}/account/password'],
    },
  });
  return [found];
}

export const PASSWORD_CHECK = {
  id: 'password-expiry',
  title: { en: 'Password of Deck’s account', zh: 'Deck 所用账户的密码' },
  page: 'accounts',
  run: ({ password }: { password: SourceResult<OwnPassword> }): Outcome =>
    evaluate([password], expiryFindings),
};
