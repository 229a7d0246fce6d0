'use client';

import type { ReactNode } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { CheckboxField, FieldGroup, TextField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { Radios } from '@/components/ui/radios';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import { type Preset, presetWords } from '@/lib/workspace/accounts/presets';
import type { AccountRef } from '@/lib/workspace/accounts/types';
import { DatabaseChoice } from './database-choice';

export const nameHelp = {
  en: 'Up to 30 letters, digits, dashes or underscores, starting with a letter.',
  zh: '以字母开头，可含字母、数字、短横线和下划线，最长 30 个字符。',
};

const password = {
  label: { en: 'Password', zh: '密码' },
  help: {
    en: '8 to 20 characters, no spaces. Some clusters also require a capital letter and a symbol.',
    zh: '8 至 20 个字符，不含空格；部分集群还要求包含大写字母和符号。',
  },
};

const accessWords = { none: { en: 'None: grant permissions later', zh: '无：稍后再授权' }, ...presetWords };

interface NewValues {
  name: string;
  password: string;
  isAdmin: boolean;
  groups: string[];
  access: Preset | 'none';
  scope: 'all' | 'chosen';
  databases: string[];
}

type Props = AccountRef & { done: () => void };

/** Form for a new cluster account. */
export function AddAccount({
  clusterId,
  groups,
  done,
}: Omit<Props, 'name'> & { groups: string[] }): ReactNode {
  const values: NewValues = {
    name: '',
    password: '',
    isAdmin: false,
    groups: [],
    access: 'none',
    scope: 'all',
    databases: [],
  };
  const form = useRequestForm('createAccount', {
    values,
    input: ({ access, scope, databases, ...account }: NewValues) => ({
      clusterId,
      ...account,
      ...(access !== 'none' && { access, ...(scope === 'chosen' && { databases }) }),
    }),
    check: ({ access, scope, databases }: NewValues) => ({
      databases: access !== 'none' &&
        scope === 'chosen' &&
        databases.length === 0 && { en: 'Tick at least one database.', zh: '请至少勾选一个数据库。' },
    }),
    done,
  });
  const { access, scope, databases } = form.values;
  return (
    <ActionForm form={form} verb={{ en: 'Add account', zh: '添加账户' }}>
      <TextField
        {...form.field('name')}
        label={{ en: 'Name', zh: '用户名' }}
        required
        autoComplete="off"
        help={nameHelp}
      />
      <NewPasswordField {...form.field('password')} {...password} required />
      <FieldGroup {...form.group('access')} label={{ en: 'Access', zh: '访问权限' }}>
        <Radios
          name="access"
          words={accessWords}
          value={access}
          onChange={(access) => form.set({ access })}
        />
      </FieldGroup>
      {access === 'none' ? null : (
        <DatabaseChoice
          {...form.group('databases')}
          clusterId={clusterId}
          chosen={scope === 'chosen' ? databases : undefined}
          onChange={(chosen) => form.set({ scope: chosen ? 'chosen' : 'all', databases: chosen ?? [] })}
        />
      )}
      <CheckboxField {...form.box('isAdmin')} label={{ en: 'Cluster administrator', zh: '集群管理员' }} />
      {/* A ticked group may have been deleted since. */}
      {[...new Set([...groups, ...form.values.groups])].map((group) => (
        <CheckboxField
          key={group}
          label={{ en: `Member of ${group}`, zh: `加入用户组 ${group}` }}
          checked={form.values.groups.includes(group)}
          onChange={() => form.set({ groups: toggled(form.values.groups, group) })}
        />
      ))}
    </ActionForm>
  );
}

/** Form for resetting an account's password. */
export function ResetPassword({ clusterId, name, done }: Props): ReactNode {
  const t = useT();
  const form = useRequestForm('resetAccountPassword', {
    values: { clusterId, name, password: '' },
    done,
    success: { en: 'Password changed.', zh: '密码已修改。' },
  });
  return (
    <ActionForm form={form} verb={{ en: 'Change password', zh: '修改密码' }}>
      <p>
        {t({
          en: `The old password stops working immediately. Clients and start-up scripts that sign in as ${name} must use the new one.`,
          zh: `旧密码将立即失效，以 ${name} 登录的客户端和启动脚本须改用新密码。`,
        })}
      </p>
      <NewPasswordField {...form.field('password')} {...password} required />
    </ActionForm>
  );
}
