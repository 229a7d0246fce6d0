'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { CheckboxField, FieldGroup, SelectField, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { WordOptions } from '@/components/ui/word-options';
import { hasRole, type RoleName, roleNames, roles } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';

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
  const form = useRequestForm('createToken', {
    values: { name: '', role: 'viewer', clusterIds: null, days: 90, runsScripts: false },
    done: ({ secret }) => done(secret),
    showsOnce: true,
    success: { en: 'Token created.', zh: '已创建令牌。' },
  });
  const { clusterIds, role } = form.values;
  return (
    <ActionForm form={form} verb={{ en: 'Create token', zh: '创建令牌' }}>
      <TextField
        {...form.field('name')}
        label={{ en: 'Name', zh: '名称' }}
        required
        autoComplete="off"
        help={{
          en: 'The audit log shows the token’s name next to your user name.',
          zh: '审计日志会在您的用户名旁显示此名称。',
        }}
      />
      <SelectField
        {...form.field('role')}
        label={{ en: 'Role', zh: '角色' }}
        onChange={(e) => form.set({ role: e.target.value as RoleName, runsScripts: false })}
        help={{
          en: 'A viewer token can only read. An operator token can also start operations. An administrator token can also override change freezes, destroy clusters and manage DolphinDB accounts. With that role on all clusters, it can change Deck’s users, credentials and settings.',
          zh: '查看者令牌只读；操作员令牌还可发起操作；管理员令牌还可在冻结期内强制执行、销毁集群和管理 DolphinDB 账户；若对所有集群具有该角色，还可修改 Deck 的用户、凭据和设置。',
        }}
      >
        <WordOptions words={roleNames} of={roles.filter((each) => hasRole(highestRole, each))} />
      </SelectField>
      {hasRole(role, 'operator') ? (
        <div className="flex flex-col gap-1">
          <CheckboxField {...form.box('runsScripts')} label={{ en: 'Can run scripts', zh: '允许执行脚本' }} />
          <p className="text-muted text-xs">
            {t({
              en: 'Needed for “deck query”. Scripts can read, change and delete data, as on the Query page.',
              zh: '“deck query”需要此权限。与“查询”页一样，脚本可以读取、修改和删除数据。',
            })}
          </p>
        </div>
      ) : null}
      <SelectField
        label={{ en: 'Clusters', zh: '集群' }}
        value={clusterIds ? 'selected' : 'all'}
        onChange={(e) => form.set({ clusterIds: e.target.value === 'all' ? null : [] })}
      >
        <option value="all">
          {t({ en: 'All clusters that you can access', zh: '您有权访问的所有集群' })}
        </option>
        {clusters.length > 0 ? (
          <option value="selected">{t({ en: 'Selected clusters only', zh: '仅限指定集群' })}</option>
        ) : null}
      </SelectField>
      {clusterIds ? (
        <FieldGroup
          {...form.group('clusterIds')}
          label={{ en: 'Selected clusters', zh: '指定集群' }}
          hidesLabel
          className="flex max-h-48 flex-col gap-1 overflow-y-auto"
        >
          {clusters.map(({ id, name }) => (
            <CheckboxField
              key={id}
              label={name}
              checked={clusterIds.includes(id)}
              onChange={() => form.set({ clusterIds: toggled(clusterIds, id) })}
            />
          ))}
        </FieldGroup>
      ) : null}
      <SelectField
        {...form.field('days')}
        label={{ en: 'Expires after', zh: '有效期' }}
        onChange={(e) => form.set({ days: Number(e.target.value) })}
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
