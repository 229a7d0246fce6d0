'use client';

import { Users } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { OpeningRow } from '@/components/ui/opening-row';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { ClusterAccounts } from '@/lib/workspace/accounts/types';
import { GroupForm } from './group-form';
import { Names, RightsCount, RightsList } from './rights-of';

type Group = ClusterAccounts['groups'][number];

interface Props extends ClusterAccounts {
  clusterId: string;
  mayChange: boolean;
  onRights: (name: string) => void;
}

/** A cluster's groups with their members and the permissions that they grant. */
export function GroupsPanel({ clusterId, accounts, groups, mayChange, onRights }: Props) {
  const t = useT();
  const [editing, setEditing] = useState<Group | 'new'>();
  const [removing, setRemoving] = useState<string>();
  const title = t({ en: 'Groups', zh: '用户组' });
  const { shown, search, footer } = useShortList(groups, {
    size: 5,
    search: {
      label: t({ en: 'Search groups', zh: '搜索用户组' }),
      textOf: ({ name, members }) => `${name} ${members.join(' ')}`,
    },
  });
  const known =
    editing === 'new' ? undefined : (groups.find(({ name }) => name === editing?.name) ?? editing);
  const add = mayChange ? (
    <Button small onClick={() => setEditing('new')}>
      <Users aria-hidden className="size-4" />
      {t({ en: 'Add group…', zh: '添加用户组…' })}
    </Button>
  ) : undefined;
  const heads = [
    t({ en: 'Group', zh: '用户组' }),
    t({ en: 'Members', zh: '成员' }),
    t({ en: 'Permissions', zh: '权限' }),
    '',
  ];
  return (
    <Panel
      title={title}
      actions={
        <>
          {search}
          {add}
        </>
      }
    >
      {groups.length === 0 ? (
        <p className="px-4 py-3 text-muted">
          {t({
            en: 'No groups yet. A group’s permissions apply to all its members.',
            zh: '还没有用户组。用户组的权限对其所有成员生效。',
          })}
        </p>
      ) : (
        <Table stack wide label={title} heads={heads}>
          {shown.map((group) => (
            <GroupRow
              key={group.name}
              group={group}
              mayChange={mayChange}
              onMembers={() => setEditing(group)}
              onRights={() => onRights(group.name)}
              onRemove={() => setRemoving(group.name)}
            />
          ))}
        </Table>
      )}
      {footer}
      <Dialog
        open={editing !== undefined}
        onClose={() => setEditing(undefined)}
        title={
          known
            ? t({ en: `Members of ${known.name}`, zh: `${known.name} 的成员` })
            : t({ en: 'Add group', zh: '添加用户组' })
        }
      >
        <GroupForm
          clusterId={clusterId}
          accounts={accounts}
          group={known}
          done={() => setEditing(undefined)}
        />
      </Dialog>
      <RemoveDialog
        row={removing === undefined ? undefined : { id: removing }}
        remove={({ id }) => post('deleteAccountGroup', { clusterId, name: id })}
        title={{ en: `Delete ${removing}?`, zh: `删除 ${removing}？` }}
        action={{ en: 'Delete', zh: '删除' }}
        success={{ en: 'Group deleted.', zh: '用户组已删除。' }}
        onClose={() => setRemoving(undefined)}
      >
        <p>
          {t({
            en: 'The accounts in this group are not deleted. The group’s allowed and denied permissions stop applying to them, so they may lose or gain access.',
            zh: '成员账户会保留。该组的授权和禁止均不再生效，成员的权限可能减少，也可能增加。',
          })}
        </p>
      </RemoveDialog>
    </Panel>
  );
}

interface RowProps {
  group: Group;
  mayChange: boolean;
  onMembers: () => void;
  onRights: () => void;
  onRemove: () => void;
}

function GroupRow({
  group: { name, members, rights },
  mayChange,
  onMembers,
  onRights,
  onRemove,
}: RowProps): ReactNode {
  const t = useT();
  return (
    <OpeningRow
      columns={4}
      title={name}
      details={
        <>
          {members.length > 0 ? (
            <p>{t({ en: `Members: ${members.join(', ')}`, zh: `成员：${members.join('、')}` })}</p>
          ) : null}
          <RightsList rights={rights} />
          {mayChange ? (
            <div className="flex flex-wrap gap-2">
              <Button
                small
                onClick={onMembers}
                aria-label={t({ en: `Members of ${name}`, zh: `${name} 的成员` })}
              >
                {t({ en: 'Members…', zh: '成员…' })}
              </Button>
              <Button
                small
                kind="danger"
                onClick={onRemove}
                aria-label={t({ en: `Delete ${name}`, zh: `删除 ${name}` })}
              >
                {t({ en: 'Delete…', zh: '删除…' })}
              </Button>
            </div>
          ) : null}
        </>
      }
    >
      <Td label={t({ en: 'Members', zh: '成员' })}>
        <Names names={members} />
      </Td>
      <Td>
        <RightsCount rights={rights} />
      </Td>
      <Td className="text-right">
        {mayChange ? (
          <Button
            small
            onClick={onRights}
            aria-label={t({ en: `Permissions of ${name}`, zh: `${name} 的权限` })}
          >
            {t({ en: 'Permissions…', zh: '权限…' })}
          </Button>
        ) : null}
      </Td>
    </OpeningRow>
  );
}
