'use client';

import { useAction } from '@/components/form/use-action';
import { Badge } from '@/components/ui/badge';
import { Button, buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import { type Limits, limitsOf } from '@/lib/identity/sign-in/limits';
import type { ProviderView } from '@/lib/identity/sign-in/providers';
import type { ProviderId } from '@/lib/identity/sign-in/schemas';
import { methodNames } from '@/lib/identity/sign-in/words';

interface Props {
  id: ProviderId;
  view?: ProviderView<Partial<Limits>>;
  address?: string;
}

const purposes = {
  ldap: {
    en: 'Users type their LDAP password into Deck’s sign-in page. Their LDAP groups determine their roles in Deck.',
    zh: '用户在 Deck 登录页输入域账户密码，角色由其所属的用户组决定。',
  },
  oidc: {
    en: 'Users sign in at your identity provider, such as Keycloak or Microsoft Entra ID. Their groups decide their roles.',
    zh: '用户通过身份提供方（如 Keycloak 或 Microsoft Entra ID）单点登录，角色由其所属的用户组决定。',
  },
};

export function ProviderPanel({ id, view, address }: Props) {
  const t = useT();
  const { run, busy, error } = useAction('checkUsers');
  const isOn = view?.enabled;
  const failure = isOn ? view.checkError : undefined;
  const hours = limitsOf(view?.config).pauseAfterHours;
  return (
    <Panel
      title={t(methodNames[id])}
      actions={
        <Badge tone={isOn ? 'running' : 'stopped'}>
          {isOn ? t({ en: 'on', zh: '已开启' }) : t({ en: 'off', zh: '未开启' })}
        </Badge>
      }
    >
      <div className="flex flex-col gap-3 p-4">
        <p className="text-muted">{t(purposes[id])}</p>
        {address ? <p className="break-all font-mono text-sm">{address}</p> : null}
        {isOn && view.checkedAt ? (
          <p>
            {failure
              ? t({
                  en: `Deck could not check whether users were removed from your directory or identity provider. Deck pauses the access of users whom it has not confirmed for ${hours} h. Last attempt: `,
                  zh: `未能检查用户是否已从目录服务或身份提供方中移除。超过 ${hours} 小时未获确认的用户将被暂停权限。上次尝试：`,
                })
              : t({ en: 'Last check for removed users: ', zh: '上次检查用户是否被移除：' })}
            <Time at={view.checkedAt} />
          </p>
        ) : null}
        <ErrorNotice error={error ?? failure} />
        <div className="flex gap-2">
          <Link href={`/settings/sign-in/${id}`} className={buttonClass()}>
            {view ? t({ en: 'Edit', zh: '编辑' }) : t({ en: 'Set up', zh: '设置' })}
          </Link>
          {isOn ? (
            <Button busy={busy} onClick={() => run({ provider: id })}>
              {t({ en: 'Check users now', zh: '立即检查用户' })}
            </Button>
          ) : null}
        </div>
      </div>
    </Panel>
  );
}
