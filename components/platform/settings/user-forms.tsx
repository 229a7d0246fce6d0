'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { send } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { SelectField, TextField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { WordOptions } from '@/components/ui/word-options';
import { useT } from '@/lib/core/i18n/client';
import { passwordHelp } from '@/lib/identity/auth/password-rules';
import { deckRoles } from '@/lib/identity/auth/saved-user';
import type { CreateUserInput } from '@/lib/identity/auth/schemas';
import type { GrantableCluster, UserRow } from '@/lib/identity/auth/update-user';
import { ClusterRoleFields } from './cluster-roles';

type DeckRole = CreateUserInput['role'];

interface AddProps {
  clusters: GrantableCluster[];
  done: () => void;
}

interface ChangeProps {
  user: UserRow;
  done: () => void;
}

function RoleField({ value, onChange }: { value: DeckRole; onChange: (role: DeckRole) => void }) {
  const t = useT();
  return (
    <SelectField
      label={t({ en: 'Role', zh: '角色' })}
      value={value}
      onChange={(e) => onChange(e.target.value as DeckRole)}
      help={t({
        en: 'Viewers have read-only access. Operators can also deploy and run operations. Administrators can also manage users, credentials and settings.',
        zh: '查看者只读；操作员还可部署和执行任务；管理员还可管理用户、凭据与设置。',
      })}
    >
      <WordOptions words={deckRoles} />
    </SelectField>
  );
}

export function AddUser({ clusters, done }: AddProps) {
  const t = useT();
  const [input, setInput] = useState({ username: '', role: 'viewer' as DeckRole, password: '' });
  const [grants, setGrants] = useState<UserRow['clusters']>({});
  const isLimited = input.role === 'none';
  return (
    <ActionForm
      send={() => send('createUser', { ...input, ...(isLimited && { clusters: grants }) })}
      done={done}
      success={{ en: 'User added.', zh: '已添加用户。' }}
      verb={{ en: 'Add user', zh: '添加用户' }}
    >
      <TextField
        field="username"
        label={t({ en: 'User name', zh: '用户名' })}
        required
        autoComplete="off"
        value={input.username}
        onChange={(e) => setInput({ ...input, username: e.target.value })}
        help={t({
          en: '2 to 40 letters, digits, dots, dashes or underscores.',
          zh: '2 至 40 个字母、数字、点、短横线或下划线。',
        })}
      />
      <RoleField value={input.role} onChange={(role) => setInput({ ...input, role })} />
      {isLimited ? (
        <ClusterRoleFields clusters={clusters} base="none" value={grants} onChange={setGrants} />
      ) : null}
      <NewPasswordField
        field="password"
        label={t({ en: 'Password', zh: '密码' })}
        required
        value={input.password}
        onChange={(e) => setInput({ ...input, password: e.target.value })}
        help={t(passwordHelp)}
      />
    </ActionForm>
  );
}

export function ResetPassword({ user, done }: ChangeProps) {
  const update = useSave('updateUser', user.saved);
  const t = useT();
  const [password, setPassword] = useState('');
  return (
    <ActionForm
      send={() => update({ userId: user.id, password })}
      done={done}
      success={{
        en: 'Password changed. The user is signed out, and their API tokens are revoked.',
        zh: '密码已修改，该用户已退出登录，其 API 令牌均已吊销。',
      }}
      verb={{ en: 'Change', zh: '修改' }}
    >
      <p>
        {t({
          en: 'This signs the user out and revokes all their API tokens. Scripts that use those tokens stop working.',
          zh: '该用户将退出登录，其所有 API 令牌都会被吊销，使用这些令牌的脚本将失效。',
        })}
      </p>
      <NewPasswordField
        field="password"
        label={`${t({ en: 'New password of', zh: '新密码：' })} ${user.username}`}
        required
        value={password}
        onChange={(e) => setPassword(e.target.value)}
        help={t(passwordHelp)}
      />
    </ActionForm>
  );
}

export function ChangeRole({ user, done }: ChangeProps) {
  const update = useSave('updateUser', user.saved);
  const [role, setRole] = useState(user.role as DeckRole);
  return (
    <ActionForm
      send={() => update({ userId: user.id, role })}
      done={done}
      success={{ en: 'Saved.', zh: '已保存。' }}
    >
      <RoleField value={role} onChange={setRole} />
    </ActionForm>
  );
}
