'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { send } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { CheckboxField, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import { savedMembers } from '@/lib/workspace/accounts/saved';
import type { ClusterAccounts } from '@/lib/workspace/accounts/types';

interface Props {
  clusterId: string;
  accounts: ClusterAccounts['accounts'];
  /** Absent for a new group. */
  group?: ClusterAccounts['groups'][number];
  done: () => Promise<void>;
}

/** Form for a new group's name and for a group's members. */
export function GroupForm({ clusterId, accounts, group, done }: Props) {
  const t = useT();
  const [name, setName] = useState(group?.name ?? '');
  const [members, setMembers] = useState(group?.members ?? []);
  const save = useSave('setAccountGroupMembers', group ? savedMembers(group) : null);
  const input = { clusterId, name, members };
  // Deck does not change the account that it uses itself.
  const offered = accounts.filter(({ own }) => !own);
  return (
    <ActionForm
      send={() => (group ? save(input) : send('createAccountGroup', input))}
      done={done}
      success={{ en: 'Group saved.', zh: '用户组已保存。' }}
    >
      {group ? null : (
        <TextField
          field="name"
          label={t({ en: 'Group name', zh: '用户组名称' })}
          required
          autoComplete="off"
          value={name}
          onChange={(e) => setName(e.target.value)}
          help={t({
            en: 'Up to 30 letters, digits, dashes or underscores, starting with a letter.',
            zh: '以字母开头，可含字母、数字、短横线和下划线，最长 30 个字符。',
          })}
        />
      )}
      <fieldset>
        <legend className="mb-1 font-medium">{t({ en: 'Members', zh: '成员' })}</legend>
        {offered.length === 0 ? (
          <p className="text-muted">
            {t({
              en: 'There are no DolphinDB accounts that you can add to this group yet.',
              zh: '还没有可选的账户。',
            })}
          </p>
        ) : (
          <div className="flex max-h-60 flex-col gap-1 overflow-auto">
            {offered.map((account) => (
              <CheckboxField
                key={account.name}
                checked={members.includes(account.name)}
                onChange={() => setMembers(toggled(members, account.name))}
              >
                {account.name}
              </CheckboxField>
            ))}
          </div>
        )}
      </fieldset>
    </ActionForm>
  );
}
