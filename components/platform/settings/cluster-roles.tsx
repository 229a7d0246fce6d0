'use client';

import { AlertTriangle } from 'lucide-react';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { Link } from '@/components/ui/link';
import { WordOptions } from '@/components/ui/word-options';
import { hasRole, type RoleName, roleNames, roles } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import type { GrantableCluster, UserRow } from '@/lib/identity/auth/update-user';

type Grants = UserRow['clusters'];

interface FieldsProps {
  clusters: GrantableCluster[];
  /** The user's role on all clusters. A role on one cluster can only be higher. */
  base: string;
  value: Grants;
  onChange: (value: Grants) => void;
}

/** One role selector for each cluster. */
export function ClusterRoleFields({ clusters, base, value, onChange }: FieldsProps) {
  const t = useT();
  const inherited = roles.find((role) => role === base);
  const change = (id: string, role: string) => {
    const { [id]: _before, ...others } = value;
    onChange(role ? { ...others, [id]: role as RoleName } : others);
  };
  if (clusters.length === 0)
    return <p className="text-muted">{t({ en: 'No cluster is deployed yet.', zh: '尚未部署任何集群。' })}</p>;
  return (
    <div className="flex max-h-80 flex-col gap-1 overflow-y-auto">
      {clusters.map(({ id, name }) => (
        <label key={id} className="flex items-center justify-between gap-3">
          <span className="wrap-anywhere">{name}</span>
          <select
            className="h-8 w-44 shrink-0 rounded border border-line-strong bg-panel px-2"
            value={value[id] && !hasRole(base, value[id]) ? value[id] : ''}
            onChange={(event) => change(id, event.target.value)}
          >
            <option value="">
              {t(inherited ? roleNames[inherited] : { en: 'No access', zh: '无权访问' })}
            </option>
            <WordOptions words={roleNames} of={roles.filter((role) => !hasRole(base, role))} />
          </select>
        </label>
      ))}
    </div>
  );
}

interface FormProps {
  user: UserRow;
  clusters: GrantableCluster[];
  done: () => void;
}

/** Edits a user's per-cluster roles. */
export function ClusterRolesForm({ user, clusters, done }: FormProps) {
  const t = useT();
  // No value can be wrong.
  const form = useRequestForm('updateUser', {
    values: { userId: user.id, clusters: user.clusters },
    read: user.saved,
    done,
    success: { en: 'Saved.', zh: '已保存。' },
  });
  return (
    <ActionForm form={form}>
      <p className="text-muted">
        {t({
          en: 'A role that you assign for a cluster applies to that cluster only. It does not let the user manage hosts, packages or users.',
          zh: '集群角色仅对该集群有效，不包含管理主机、安装包和用户的权限。',
        })}
      </p>
      <ClusterRoleFields
        clusters={clusters}
        base={user.role}
        value={form.values.clusters ?? {}}
        onChange={form.field('clusters').onChange}
      />
    </ActionForm>
  );
}

/** Lists the per-cluster roles that are higher than a user's role on all clusters. */
export function ClusterRoleList({ user, clusters }: Pick<FormProps, 'user' | 'clusters'>) {
  const t = useT();
  const lines = clusters.flatMap(({ id, name }) => {
    const role = user.clusters[id];
    return role && !hasRole(user.role, role)
      ? [t({ en: `${name}: ${roleNames[role].en}`, zh: `${name}：${roleNames[role].zh}` })]
      : [];
  });
  if (lines.length === 0 && hasRole(user.role, 'viewer')) return null;
  return (
    <p className="text-sm text-muted">
      {lines.join(' · ') || t({ en: 'No access to any cluster', zh: '无权访问任何集群' })}
    </p>
  );
}

/** Warns about the clusters on which operators' scripts run with Deck's account. */
export function SharedAccountWarning({ clusters }: { clusters: GrantableCluster[] }) {
  const t = useT();
  const shared = clusters.filter(({ deployed, ownAccounts }) => deployed && !ownAccounts);
  if (shared.length === 0) return null;
  return (
    <div className="flex gap-2 border-line border-b bg-attention-ground px-4 py-2">
      <AlertTriangle aria-hidden className="mt-0.5 size-4 shrink-0 text-attention" />
      <div>
        <p>
          {t({
            en: 'In the clusters below, any script that an operator runs on the Data → Query page uses the DolphinDB administrator account. To change this, open each cluster’s Data → Accounts page and require users to log in with their own DolphinDB accounts.',
            zh: '在以下集群的“数据 → 查询”页中，操作员的脚本均以 DolphinDB 管理员账户执行。如需避免，请在各集群的“数据 → 账户”页要求用户使用自己的 DolphinDB 账户登录。',
          })}
        </p>
        <ul className="flex flex-wrap gap-x-3">
          {shared.map(({ id, name }) => (
            <li key={id}>
              <Link className="underline" href={`/clusters/${id}/accounts`}>
                {name}
              </Link>
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
