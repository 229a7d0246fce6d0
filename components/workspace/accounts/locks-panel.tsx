'use client';

import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { AccountLock, ClusterAccounts } from '@/lib/workspace/accounts/types';

function reasonOf({ address, lockedAt = '?', endsAt = '?' }: AccountLock): Text {
  if (address === undefined)
    return {
      en: `Locked by an administrator at ${lockedAt} (server time), with no end.`,
      zh: `由管理员于 ${lockedAt}（服务器时间）锁定，不会自动解锁。`,
    };
  return {
    en: `Locked after failed logins from ${address}, until ${endsAt} (server time).`,
    zh: `因来自 ${address} 的登录多次失败而锁定，${endsAt}（服务器时间）自动解锁。`,
  };
}

interface Props extends Pick<ClusterAccounts, 'locks' | 'locksUnread'> {
  clusterId: string;
  mayChange: boolean;
}

/** The locked users, if there are any. Disabled accounts are marked in the list of accounts instead. */
export function LocksPanel({ clusterId, locks = [], locksUnread, mayChange }: Props) {
  const t = useT();
  const { run, busy, error } = useAction('unlockAccount', {
    success: { en: 'Account unlocked.', zh: '账户已解锁。' },
  });
  const locked = locks.filter(({ ofDisabled }) => !ofDisabled);
  const { shown, footer } = useShortList([...groupBy(locked, ({ name }) => name)], { size: 3 });
  if (locksUnread)
    return (
      <Notice kind="warning">
        {t({
          en: 'DolphinDB did not list its locked accounts. Reload the page to try again.',
          zh: 'DolphinDB 未返回被锁定的账户，请刷新页面重试。',
        })}
      </Notice>
    );
  if (locked.length === 0) return null;
  return (
    <Panel title={t({ en: 'Locked accounts', zh: '已锁定的账户' })}>
      <ul className="divide-y divide-line">
        {shown.map(([name, own]) => (
          <li key={name} className="flex items-center justify-between gap-3 px-4 py-2">
            <div className="wrap-anywhere">
              <span className="font-medium">{name}</span>
              {own.map((lock) => (
                <p key={lock.address ?? '*'} className="text-muted">
                  {t(reasonOf(lock))}
                </p>
              ))}
            </div>
            {mayChange ? (
              <Button
                small
                busy={busy}
                aria-label={t({ en: `Unlock ${name}`, zh: `解锁 ${name}` })}
                onClick={() => run({ clusterId, name })}
              >
                {t({ en: 'Unlock', zh: '解锁' })}
              </Button>
            ) : null}
          </li>
        ))}
      </ul>
      {footer}
      {error ? (
        <div className="px-4 pb-3">
          <ErrorNotice error={error} />
        </div>
      ) : null}
    </Panel>
  );
}
