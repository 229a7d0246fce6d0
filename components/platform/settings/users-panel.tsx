'use client';

import { UserPlus } from 'lucide-react';
import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { GrantableCluster, UserRow } from '@/lib/identity/auth/update-user';
import { ClusterRoleList, ClusterRolesForm, SharedAccountWarning } from './cluster-roles';
import { AddUser, ChangeRole, ResetPassword } from './user-forms';

const sources: Record<string, string> = { ldap: 'LDAP', oidc: 'OpenID Connect' };

const states = {
  active: ['running', { en: 'active', zh: '有效' }],
  held: ['attention', { en: 'on hold after a restore', zh: '恢复后待确认' }],
  disabled: ['stopped', { en: 'disabled', zh: '已停用' }],
} as const;

type Task = 'add' | 'role' | 'grant' | 'reset' | 'delete';

interface Props {
  rows: UserRow[];
  clusters: GrantableCluster[];
  ownId: string;
  /** The users who wait for confirmation after a restore. */
  heldIds: string[];
}

export function UsersPanel({ rows, clusters, ownId, heldIds }: Props) {
  const t = useT();
  const [{ task, row: chosen }, setOpen] = useState<{ task?: Task; row?: UserRow }>({});
  const close = () => setOpen({});
  // The current row lets a form say that it is outdated.
  const user = rows.find(({ id }) => id === chosen?.id) ?? chosen;
  const name = user?.username;
  const heads = [
    t({ en: 'User name', zh: '用户名' }),
    t({ en: 'Role', zh: '角色' }),
    t({ en: 'State', zh: '状态' }),
    t({ en: 'Actions', zh: '操作' }),
  ];
  const { shown, search, footer } = useShortList(rows, {
    search: {
      label: t({ en: 'Search users', zh: '搜索用户' }),
      textOf: (row) => `${row.username} ${t(row.saved.role)}`,
    },
  });
  return (
    <Panel
      title={t({ en: 'Users', zh: '用户' })}
      actions={
        <>
          {search}
          <Button small kind="primary" onClick={() => setOpen({ task: 'add' })}>
            <UserPlus aria-hidden className="size-4" />
            {t({ en: 'Add user', zh: '添加用户' })}
          </Button>
        </>
      }
    >
      <SharedAccountWarning clusters={clusters} />
      <Table stack label={t({ en: 'Users', zh: '用户' })} heads={heads}>
        {shown.map((row) => (
          <UserLine
            key={row.id}
            row={row}
            own={row.id === ownId}
            clusters={clusters}
            isHeld={heldIds.includes(row.id)}
            open={(next) => setOpen({ task: next, row })}
          />
        ))}
      </Table>
      {footer}
      <Dialog open={task === 'add'} onClose={close} title={t({ en: 'Add user', zh: '添加用户' })}>
        <AddUser clusters={clusters} done={close} />
      </Dialog>
      <Dialog
        open={task === 'role'}
        onClose={close}
        title={t({ en: `Change the role of ${name}`, zh: `修改 ${name} 的角色` })}
      >
        {user ? <ChangeRole user={user} done={close} /> : null}
      </Dialog>
      <Dialog
        open={task === 'grant'}
        onClose={close}
        title={t({ en: `Cluster roles of ${name}`, zh: `${name} 的集群角色` })}
      >
        {user ? <ClusterRolesForm user={user} clusters={clusters} done={close} /> : null}
      </Dialog>
      <Dialog open={task === 'reset'} onClose={close} title={t({ en: 'New password', zh: '重设密码' })}>
        {user ? <ResetPassword user={user} done={close} /> : null}
      </Dialog>
      <RemoveDialog
        row={task === 'delete' ? user : undefined}
        remove={({ id }) => post('deleteUser', { userId: id })}
        title={{ en: `Delete ${name}?`, zh: `删除用户 ${name}？` }}
        action={{ en: 'Delete', zh: '删除' }}
        success={{ en: 'User deleted.', zh: '已删除用户。' }}
        onClose={close}
      >
        <p>
          {t({
            en: 'The user is signed out of all sessions. Their name remains in the audit log and in the history of runs.',
            zh: '该用户的所有会话都将退出。审计日志和任务记录中仍保留其用户名。',
          })}
        </p>
      </RemoveDialog>
    </Panel>
  );
}

function DisableButton({ row }: { row: UserRow }) {
  const t = useT();
  const { run, busy, error } = useAction(useSave('updateUser', row.saved), {
    success: { en: 'Saved.', zh: '已保存。' },
  });
  return (
    <>
      <Button small busy={busy} onClick={() => run({ userId: row.id, disabled: !row.disabled })}>
        {row.disabled ? t({ en: 'Enable', zh: '启用' }) : t({ en: 'Disable', zh: '停用' })}
      </Button>
      <ErrorNotice error={error} />
    </>
  );
}

interface UserLineProps {
  row: UserRow;
  own: boolean;
  clusters: GrantableCluster[];
  isHeld: boolean;
  open: (task: Task) => void;
}

function UserLine({ row, own, clusters, isHeld, open }: UserLineProps) {
  const t = useT();
  const isLocal = row.source === 'local';
  const [tone, state] = states[row.disabled ? 'disabled' : isHeld ? 'held' : 'active'];
  return (
    <tr className="*:align-middle">
      <Td>
        {row.username} {isLocal ? null : <Badge>{sources[row.source]}</Badge>}
      </Td>
      <Td>
        {t(row.saved.role)}
        <ClusterRoleList user={row} clusters={clusters} />
      </Td>
      <Td>
        <Badge tone={tone}>{t(state)}</Badge>
      </Td>
      <Td>
        <div className="flex flex-wrap gap-2">
          {isLocal && !own ? (
            <Button small onClick={() => open('role')}>
              {t({ en: 'Change role…', zh: '修改角色…' })}
            </Button>
          ) : null}
          {isLocal && row.role !== 'administrator' && clusters.length > 0 ? (
            <Button small onClick={() => open('grant')}>
              {t({ en: 'Cluster roles…', zh: '集群角色…' })}
            </Button>
          ) : null}
          {isLocal ? (
            <Button small onClick={() => open('reset')}>
              {t({ en: 'New password', zh: '重设密码' })}
            </Button>
          ) : null}
          {own ? null : (
            <>
              <DisableButton row={row} />
              <Button small kind="danger" onClick={() => open('delete')}>
                {t({ en: 'Delete…', zh: '删除…' })}
              </Button>
            </>
          )}
        </div>
      </Td>
    </tr>
  );
}
