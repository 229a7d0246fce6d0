'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { send } from '@/components/form/use-action';
import { CheckboxField, SelectField, TextField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import { useT } from '@/lib/core/i18n/client';
import { hasRole, type RoleName, roleNames, roles } from '@/lib/core/roles';
import type { CreateTokenInput } from '@/lib/identity/tokens/schemas';

export interface TokenChoices {
  clusters: { id: string; name: string }[];
  highestRole: RoleName;
}

const lifetimes = [7, 30, 90, 180, 365];

export function TokenForm({
  clusters,
  highestRole,
  done,
}: TokenChoices & { done: (secret: string) => void }) {
  const t = useT();
  const [input, setInput] = useState<CreateTokenInput>({
    name: '',
    role: 'viewer',
    clusterIds: null,
    days: 90,
  });
  const { clusterIds } = input;
  return (
    <ActionForm
      send={() => send('createToken', input)}
      done={({ secret }) => done(secret)}
      success={{ en: 'Token created.', zh: '已创建令牌。' }}
      verb={{ en: 'Create token', zh: '创建令牌' }}
    >
      <TextField
        field="name"
        label={t({ en: 'Name', zh: '名称' })}
        required
        maxLength={60}
        autoComplete="off"
        value={input.name}
        onChange={(e) => setInput({ ...input, name: e.target.value })}
        help={t({
          en: 'The audit log shows the token’s name next to your user name.',
          zh: '审计日志会在您的用户名旁显示此名称。',
        })}
      />
      <SelectField
        label={t({ en: 'Role', zh: '角色' })}
        value={input.role}
        onChange={(e) => setInput({ ...input, role: e.target.value as RoleName })}
        help={t({
          en: 'A viewer token can only read. An operator token can also start operations. An administrator token can start operations even during a change freeze.',
          zh: '查看者令牌只读；操作员令牌还可发起操作；管理员令牌还可在冻结期内强制执行。',
        })}
      >
        <WordOptions words={roleNames} of={roles.filter((role) => hasRole(highestRole, role))} />
      </SelectField>
      <SelectField
        label={t({ en: 'Clusters', zh: '集群' })}
        value={clusterIds ? 'selected' : 'all'}
        onChange={(e) => setInput({ ...input, clusterIds: e.target.value === 'all' ? null : [] })}
      >
        <option value="all">
          {t({ en: 'All clusters that you can access', zh: '您有权访问的所有集群' })}
        </option>
        {clusters.length > 0 ? (
          <option value="selected">{t({ en: 'Selected clusters only', zh: '仅限指定集群' })}</option>
        ) : null}
      </SelectField>
      {clusterIds ? (
        <fieldset className="flex max-h-48 flex-col gap-1 overflow-y-auto">
          <legend className="sr-only">{t({ en: 'Selected clusters', zh: '指定集群' })}</legend>
          {clusters.map(({ id, name }) => {
            const others = clusterIds.filter((each) => each !== id);
            return (
              <CheckboxField
                key={id}
                checked={clusterIds.includes(id)}
                onChange={(on) => setInput({ ...input, clusterIds: on ? [...others, id] : others })}
              >
                {name}
              </CheckboxField>
            );
          })}
        </fieldset>
      ) : null}
      <SelectField
        label={t({ en: 'Expires after', zh: '有效期' })}
        value={input.days}
        onChange={(e) => setInput({ ...input, days: Number(e.target.value) })}
      >
        {lifetimes.map((days) => (
          <option key={days} value={days}>
            {t({ en: `${days} days`, zh: `${days} 天` })}
          </option>
        ))}
      </SelectField>
    </ActionForm>
  );
}
