'use client';

import { UserPlus } from 'lucide-react';
import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { send, useAction } from '@/components/form/use-action';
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

interface Props {
  rows: UserRow[];
  clusters: GrantableCluster[];
  ownId: string;
  /** The users who wait for confirmation after a restore. */
  heldIds: string[];
}

export function UsersPanel({ rows, clusters, ownId, heldIds }: Props) {
  const t = useT();
  const [adding, setAdding] = useState(false);
  const [resetting, setResetting] = useState<UserRow>();
  const [changing, setChanging] = useState<UserRow>();
  const [granting, setGranting] = useState<UserRow>();
  const [leaving, setLeaving] = useState<UserRow>();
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
          <Button small kind="primary" onClick={() => setAdding(true)}>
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
            onRole={() => setChanging(row)}
            onGrant={() => setGranting(row)}
            onReset={() => setResetting(row)}
            onDelete={() => setLeaving(row)}
          />
        ))}
      </Table>
      {footer}
      <Dialog open={adding} onClose={() => setAdding(false)} title={t({ en: 'Add user', zh: '添加用户' })}>
        <AddUser clusters={clusters} done={() => setAdding(false)} />
      </Dialog>
      <Dialog
        open={changing !== undefined}
        onClose={() => setChanging(undefined)}
        title={t({ en: `Change the role of ${changing?.username}`, zh: `修改 ${changing?.username} 的角色` })}
      >
        {changing ? <ChangeRole user={changing} done={() => setChanging(undefined)} /> : null}
      </Dialog>
      <Dialog
        open={granting !== undefined}
        onClose={() => setGranting(undefined)}
        title={t({ en: `Cluster roles of ${granting?.username}`, zh: `${granting?.username} 的集群角色` })}
      >
        {granting ? (
          <ClusterRolesForm user={granting} clusters={clusters} done={() => setGranting(undefined)} />
        ) : null}
      </Dialog>
      <Dialog
        open={resetting !== undefined}
        onClose={() => setResetting(undefined)}
        title={t({ en: 'New password', zh: '重设密码' })}
      >
        {resetting ? <ResetPassword user={resetting} done={() => setResetting(undefined)} /> : null}
      </Dialog>
      <RemoveDialog
        row={leaving}
        remove={({ id }) => send('deleteUser', { userId: id })}
        title={{ en: `Delete ${leaving?.username}?`, zh: `删除用户 ${leaving?.username}？` }}
        action={{ en: 'Delete', zh: '删除' }}
        success={{ en: 'User deleted.', zh: '已删除用户。' }}
        onClose={() => setLeaving(undefined)}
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

/** Give it a new key when the row changes, because it saves over what the row shows now. */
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
  onRole: () => void;
  onGrant: () => void;
  onReset: () => void;
  onDelete: () => void;
}

function UserLine({ row, own, clusters, isHeld, onRole, onGrant, onReset, onDelete }: UserLineProps) {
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
            <Button small onClick={onRole}>
              {t({ en: 'Change role…', zh: '修改角色…' })}
            </Button>
          ) : null}
          {isLocal && row.role !== 'administrator' && clusters.length > 0 ? (
            <Button small onClick={onGrant}>
              {t({ en: 'Cluster roles…', zh: '集群角色…' })}
            </Button>
          ) : null}
          {isLocal ? (
            <Button small onClick={onReset}>
              {t({ en: 'New password', zh: '重设密码' })}
            </Button>
          ) : null}
          {own ? null : (
            <>
              <DisableButton key={JSON.stringify(row.saved)} row={row} />
              <Button small kind="danger" onClick={onDelete}>
                {t({ en: 'Delete…', zh: '删除…' })}
              </Button>
            </>
          )}
        </div>
      </Td>
    </tr>
  );
}
