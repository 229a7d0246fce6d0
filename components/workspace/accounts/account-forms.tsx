'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { send } from '@/components/form/use-action';
import { CheckboxField, TextField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';

const passwordHelp = {
  en: '8 to 20 characters, no spaces. Some clusters also require a capital letter and a symbol.',
  zh: '8 至 20 个字符，不含空格；部分集群还要求包含大写字母和符号。',
};

function PasswordField({ value, onChange }: { value: string; onChange: (value: string) => void }) {
  const t = useT();
  return (
    <NewPasswordField
      field="password"
      label={t({ en: 'Password', zh: '密码' })}
      required
      value={value}
      onChange={(e) => onChange(e.target.value)}
      help={t(passwordHelp)}
    />
  );
}

/** Form for a new cluster account. */
export function AddAccount({
  clusterId,
  groups,
  done,
}: {
  clusterId: string;
  groups: string[];
  done: () => void;
}) {
  const t = useT();
  const [input, setInput] = useState({ name: '', password: '', isAdmin: false, groups: [] as string[] });
  return (
    <ActionForm
      send={() => send('createAccount', { clusterId, ...input })}
      done={done}
      success={{ en: 'Account added.', zh: '已添加账户。' }}
      verb={{ en: 'Add account', zh: '添加账户' }}
    >
      <TextField
        field="name"
        label={t({ en: 'Name', zh: '用户名' })}
        required
        autoComplete="off"
        value={input.name}
        onChange={(e) => setInput({ ...input, name: e.target.value })}
        help={t({
          en: 'Up to 30 letters, digits, dashes or underscores, starting with a letter.',
          zh: '以字母开头，可含字母、数字、短横线和下划线，最长 30 个字符。',
        })}
      />
      <PasswordField value={input.password} onChange={(password) => setInput({ ...input, password })} />
      <CheckboxField checked={input.isAdmin} onChange={(isAdmin) => setInput({ ...input, isAdmin })}>
        {t({ en: 'Cluster administrator', zh: '集群管理员' })}
      </CheckboxField>
      {groups.map((group) => (
        <CheckboxField
          key={group}
          checked={input.groups.includes(group)}
          onChange={() => setInput({ ...input, groups: toggled(input.groups, group) })}
        >
          {t({ en: `Member of ${group}`, zh: `加入用户组 ${group}` })}
        </CheckboxField>
      ))}
    </ActionForm>
  );
}

/** Form for resetting an account's password. */
export function ResetPassword({
  clusterId,
  name,
  done,
}: {
  clusterId: string;
  name: string;
  done: () => void;
}) {
  const t = useT();
  const [password, setPassword] = useState('');
  return (
    <ActionForm
      send={() => send('resetAccountPassword', { clusterId, name, password })}
      done={done}
      success={{ en: 'Password changed.', zh: '密码已修改。' }}
      verb={{ en: 'Change password', zh: '修改密码' }}
    >
      <p>
        {t({
          en: `The old password stops working immediately. Clients and start-up scripts that sign in as ${name} must use the new one.`,
          zh: `旧密码将立即失效，以 ${name} 登录的客户端和启动脚本须改用新密码。`,
        })}
      </p>
      <PasswordField value={password} onChange={setPassword} />
    </ActionForm>
  );
}
