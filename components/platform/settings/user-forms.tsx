'use client';

import type { ComponentProps } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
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

function RoleField(props: Omit<ComponentProps<typeof SelectField>, 'label'>) {
  return (
    <SelectField
      label={{ en: 'Role', zh: '角色' }}
      {...props}
      help={{
        en: 'Viewers have read-only access. Operators can also deploy and run operations. Administrators can also manage users, credentials and settings.',
        zh: '查看者只读；操作员还可部署和执行任务；管理员还可管理用户、凭据与设置。',
      }}
    >
      <WordOptions words={deckRoles} />
    </SelectField>
  );
}

export function AddUser({ clusters, done }: AddProps) {
  const form = useRequestForm('createUser', {
    values: { username: '', role: 'viewer' as DeckRole, password: '', clusters: {} as UserRow['clusters'] },
    input: (values) => ({ ...values, clusters: values.role === 'none' ? values.clusters : undefined }),
    done,
    success: { en: 'User added.', zh: '已添加用户。' },
  });
  return (
    <ActionForm form={form} verb={{ en: 'Add user', zh: '添加用户' }}>
      <TextField
        {...form.field('username')}
        label={{ en: 'User name', zh: '用户名' }}
        required
        autoComplete="off"
        help={{
          en: '2 to 40 letters, digits, dots, dashes or underscores.',
          zh: '2 至 40 个字母、数字、点、短横线或下划线。',
        }}
      />
      <RoleField {...form.field('role')} />
      {form.values.role === 'none' ? (
        <ClusterRoleFields clusters={clusters} base="none" {...form.field('clusters')} />
      ) : null}
      <NewPasswordField
        {...form.field('password')}
        label={{ en: 'Password', zh: '密码' }}
        required
        help={passwordHelp}
      />
    </ActionForm>
  );
}

export function ResetPassword({ user, done }: ChangeProps) {
  const t = useT();
  const form = useRequestForm('updateUser', {
    values: { userId: user.id, password: '' },
    read: user.saved,
    done,
    success: {
      en: 'Password changed. The user is signed out, and their API tokens are revoked.',
      zh: '密码已修改，该用户已退出登录，其 API 令牌均已吊销。',
    },
  });
  return (
    <ActionForm form={form} verb={{ en: 'Change', zh: '修改' }}>
      <p>
        {t({
          en: 'This signs the user out and revokes all their API tokens. Scripts that use those tokens stop working.',
          zh: '该用户将退出登录，其所有 API 令牌都会被吊销，使用这些令牌的脚本将失效。',
        })}
      </p>
      <NewPasswordField
        {...form.field('password')}
        label={`${t({ en: 'New password of', zh: '新密码：' })} ${user.username}`}
        required
        help={passwordHelp}
      />
    </ActionForm>
  );
}

export function ChangeRole({ user, done }: ChangeProps) {
  const form = useRequestForm('updateUser', {
    values: { userId: user.id, role: user.role as DeckRole },
    read: user.saved,
    done,
    success: { en: 'Saved.', zh: '已保存。' },
  });
  return (
    <ActionForm form={form}>
      <RoleField {...form.field('role')} />
    </ActionForm>
  );
}
