'use client';

import { Button } from '@/components/ui/button';
import { TextField } from '@/components/ui/field';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { LdapConfig } from '@/lib/identity/sign-in/schemas';
import { ProviderForm, type ProviderProps } from './provider-form';

const presets = {
  'Active Directory': {
    userFilter: '(&(objectCategory=person)(objectClass=user))',
    nameAttribute: 'sAMAccountName',
  },
  OpenLDAP: { userFilter: '(objectClass=person)', nameAttribute: 'uid' },
};
const defaults: LdapConfig = {
  urls: '',
  ca: '',
  bindDn: '',
  userBase: '',
  groupBase: '',
  mappings: [],
  ...presets.OpenLDAP,
};

export function LdapForm(props: ProviderProps) {
  const t = useT();
  return (
    <ProviderForm
      {...props}
      id="ldap"
      defaults={defaults}
      secretLabel={{ en: 'Bind password', zh: '绑定密码' }}
      groupExample="cn=dba,ou=groups,dc=example,dc=com"
    >
      {(form, { secretField, caField }) => (
        <>
          <Panel title={t({ en: 'Connection', zh: '连接' })}>
            <div className="grid grid-cols-2 gap-3 p-4">
              <TextField
                className="col-span-full"
                label={{ en: 'Servers', zh: '服务器' }}
                help={{
                  en: 'Separate several servers with spaces. An ldap:// address always uses StartTLS.',
                  zh: '多个服务器以空格分隔。ldap:// 地址始终使用 StartTLS。',
                }}
                placeholder="ldaps://dc1.example.com ldaps://dc2.example.com"
                mono
                required
                {...form.field('config.urls')}
              />
              {caField}
              <TextField
                label={{ en: 'Bind DN', zh: '绑定 DN' }}
                help={{
                  en: 'The account that Deck uses to look up users and groups. Leave this field empty to search the directory anonymously.',
                  zh: '有权读取用户和用户组的账户。留空则匿名查询。',
                }}
                placeholder="cn=deck,ou=services,dc=example,dc=com"
                mono
                autoComplete="off"
                {...form.field('config.bindDn')}
              />
              {secretField}
            </div>
          </Panel>
          <Panel
            title={t({ en: 'Users and groups', zh: '用户和用户组' })}
            actions={Object.entries(presets).map(([name, preset]) => (
              <Button
                key={name}
                small
                onClick={() => form.set({ config: { ...form.values.config, ...preset } })}
              >
                {t({ en: `Use ${name} defaults`, zh: `使用 ${name} 默认值` })}
              </Button>
            ))}
          >
            <div className="grid grid-cols-2 gap-3 p-4">
              <TextField
                label={{ en: 'User base DN', zh: '用户 Base DN' }}
                placeholder="ou=people,dc=example,dc=com"
                mono
                required
                {...form.field('config.userBase')}
              />
              <TextField
                label={{ en: 'User filter', zh: '用户过滤器' }}
                mono
                required
                {...form.field('config.userFilter')}
              />
              <TextField
                label={{ en: 'User name attribute', zh: '用户名属性' }}
                help={{
                  en: 'Users can also type DOMAIN\\name or their user principal name.',
                  zh: '用户也可以输入“域\\用户名”或用户主体名称（UPN）。',
                }}
                mono
                required
                {...form.field('config.nameAttribute')}
              />
              <TextField
                label={{ en: 'Group base DN', zh: '用户组 Base DN' }}
                help={{
                  en: 'Leave this field empty to find groups through each user’s memberOf attribute. Nested groups are included whether or not you fill in this field.',
                  zh: '留空则读取用户的 memberOf 属性。两种方式都支持嵌套组。',
                }}
                mono
                {...form.field('config.groupBase')}
              />
              <TextField
                {...form.field('config.domain')}
                label={{ en: 'Domain name (optional)', zh: '域名（可选）' }}
                help={{
                  en: 'The DOMAIN in DOMAIN\\name, if it differs from the first dc= of the users’ DNs. Active Directory reports it by itself.',
                  zh: '“域\\用户名”中的域，仅在与用户 DN 的第一个 dc= 不同时填写。Active Directory 会自动提供。',
                }}
                mono
                value={form.values.config.domain ?? ''}
              />
            </div>
          </Panel>
        </>
      )}
    </ProviderForm>
  );
}
