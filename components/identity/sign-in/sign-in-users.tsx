'use client';

import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { SignInUser } from '@/lib/identity/sign-in/queries';
import { methodNames } from '@/lib/identity/sign-in/words';

interface Props {
  rows: SignInUser[];
  ownId: string;
}

const states = {
  active: { en: 'active', zh: '有效' },
  disabled: { en: 'disabled', zh: '已停用' },
  removed: { en: 'access ended', zh: '权限已终止' },
  paused: { en: 'access paused', zh: '权限已暂停' },
};
const tones = { active: 'running', disabled: 'stopped', removed: 'stopped', paused: 'attention' } as const;

export function SignInUsers({ rows, ownId }: Props) {
  const t = useT();
  const [resetting, setResetting] = useState<SignInUser>();
  const title = t({ en: 'Users', zh: '用户' });
  const heads = [
    t({ en: 'User name', zh: '用户名' }),
    t({ en: 'Signs in with', zh: '登录方式' }),
    t({ en: 'State', zh: '状态' }),
    t({ en: 'Groups last confirmed', zh: '上次确认用户组' }),
    t({ en: 'Two-factor sign-in', zh: '双重认证' }),
  ];
  const { shown, search, footer } = useShortList(rows, {
    size: 10,
    search: {
      label: t({ en: 'Search users', zh: '搜索用户' }),
      textOf: (row) => `${row.name} ${t(methodNames[row.source])} ${t(states[row.state])}`,
    },
  });
  return (
    <Panel title={title} actions={search}>
      <Table stack label={title} heads={heads}>
        {shown.map((row) => (
          <tr key={row.id}>
            <Td>{row.name}</Td>
            <Td>{t(methodNames[row.source])}</Td>
            <Td>
              <Badge tone={tones[row.state]}>{t(states[row.state])}</Badge>
              {row.reason ? <p className="whitespace-normal text-sm text-muted">{t(row.reason)}</p> : null}
              {row.revokeAt ? (
                <p className="text-sm text-muted">
                  {t({ en: 'API tokens will be revoked: ', zh: 'API 令牌吊销时间：' })}
                  <Time at={row.revokeAt} exact />
                </p>
              ) : null}
            </Td>
            <Td label={heads[3]}>{row.confirmedAt ? <Time at={row.confirmedAt} /> : '–'}</Td>
            <Td label={heads[4]}>
              <div className="flex items-center gap-3">
                {row.hasTwoFactor ? t({ en: 'on', zh: '已开启' }) : t({ en: 'off', zh: '未开启' })}
                {row.hasTwoFactor && row.id !== ownId ? (
                  <Button small onClick={() => setResetting(row)}>
                    {t({ en: 'Reset…', zh: '重置…' })}
                  </Button>
                ) : null}
              </div>
            </Td>
          </tr>
        ))}
      </Table>
      {footer}
      <RemoveDialog
        row={resetting}
        remove={({ id }) => post('resetTwoFactor', { userId: id })}
        title={{
          en: `Reset two-factor sign-in for ${resetting?.name}?`,
          zh: `重置 ${resetting?.name} 的双重认证？`,
        }}
        action={{ en: 'Reset', zh: '重置' }}
        success={{ en: 'Two-factor sign-in was reset.', zh: '已重置双重认证。' }}
        onClose={() => setResetting(undefined)}
      >
        <p>
          {t({
            en: 'The user will be signed out, and their authenticator app and recovery codes will stop working. Anyone who knows their password can then set up a new app, so first verify that the request really comes from this user.',
            zh: '该用户将退出登录，其身份验证器和恢复码随即失效。此后知道其密码的人都能重新设置，请先核实申请人的身份。',
          })}
        </p>
      </RemoveDialog>
    </Panel>
  );
}
