'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { CheckboxField, FieldGroup, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import { savedMembers } from '@/lib/workspace/accounts/saved';
import { BUILT_IN, type ClusterAccounts } from '@/lib/workspace/accounts/types';
import { nameHelp } from './account-forms';

interface Props {
  clusterId: string;
  accounts: ClusterAccounts['accounts'];
  /** Absent for a new group. */
  group?: ClusterAccounts['groups'][number] | undefined;
  done: () => void;
}

/** Form for a new group's name and for a group's members. */
export function GroupForm({ clusterId, accounts, group, done }: Props) {
  const t = useT();
  const form = useRequestForm(group ? 'setAccountGroupMembers' : 'createAccountGroup', {
    values: { clusterId, name: group?.name ?? '', members: group?.members ?? [] },
    read: group && savedMembers(group),
    done,
    success: { en: 'Group saved.', zh: '用户组已保存。' },
  });
  const { members } = form.values;
  // Deck does not change the account that it uses itself. A ticked account may have been deleted since.
  const offered = [...new Set([...accounts.map(({ name }) => name), ...members])].filter(
    (name) => !accounts.some((account) => account.own && account.name === name) && !BUILT_IN.has(name),
  );
  return (
    <ActionForm form={form}>
      {group ? null : (
        <TextField
          {...form.field('name')}
          label={{ en: 'Group name', zh: '用户组名称' }}
          required
          autoComplete="off"
          help={nameHelp}
        />
      )}
      <FieldGroup {...form.group('members')} label={{ en: 'Members', zh: '成员' }}>
        {offered.length === 0 ? (
          <p className="text-muted">
            {t({
              en: 'There are no DolphinDB accounts that you can add to this group yet.',
              zh: '还没有可选的账户。',
            })}
          </p>
        ) : null}
        {offered.map((name) => (
          <CheckboxField
            key={name}
            label={name}
            checked={members.includes(name)}
            onChange={() => form.set({ members: toggled(members, name) })}
          />
        ))}
      </FieldGroup>
    </ActionForm>
  );
}
