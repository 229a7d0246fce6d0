'use client';

import { Plus, Trash2 } from 'lucide-react';
import { Button } from '@/components/ui/button';
import { CheckboxField, FieldGroup, SelectField, TextField } from '@/components/ui/field';
import { IconButton } from '@/components/ui/icon-button';
import { Panel } from '@/components/ui/panel';
import { toggled } from '@/components/ui/toggled';
import { WordOptions } from '@/components/ui/word-options';
import { roleNames, roles } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import type { ProviderFields } from './provider-values';

interface Props {
  form: ProviderFields;
  clusters: { id: string; name: string }[];
  example: string;
}

const scopes = {
  all: { en: 'Deck and all clusters', zh: 'Deck 及所有集群' },
  some: { en: 'Selected clusters', zh: '指定集群' },
};

export function addMapping(form: ProviderFields, group = ''): void {
  const { value, onChange } = form.field('config.mappings');
  onChange([...value, { group, role: 'viewer', clusterIds: null }]);
}

function MappingRows({ form, clusters, example }: Props) {
  const t = useT();
  const { value, onChange } = form.field('config.mappings');
  return value.map(({ group, clusterIds }, index) => {
    const row = `config.mappings.${index}` as const;
    const setClusters = form.field(`${row}.clusterIds`).onChange;
    return (
      <div key={row} className="grid grid-cols-[minmax(0,1fr)_10rem_14rem_auto] items-start gap-2">
        <TextField
          {...form.field(`${row}.group`)}
          label={{ en: 'Group', zh: '用户组' }}
          mono
          required
          placeholder={example}
        />
        <SelectField {...form.field(`${row}.role`)} label={{ en: 'Role', zh: '角色' }}>
          <WordOptions words={roleNames} of={roles} />
        </SelectField>
        <SelectField
          label={{ en: 'Applies to', zh: '范围' }}
          value={clusterIds ? 'some' : 'all'}
          onChange={(event) => setClusters(event.target.value === 'all' ? null : [])}
        >
          <WordOptions words={scopes} of={clusters.length > 0 || clusterIds ? ['all', 'some'] : ['all']} />
        </SelectField>
        <div className="pt-6">
          <IconButton
            icon={Trash2}
            label={t({ en: `Remove the group ${group}`, zh: `删除用户组 ${group}` })}
            onClick={() => onChange(value.filter((_, at) => at !== index))}
          />
        </div>
        {clusterIds ? (
          <div className="col-span-full">
            <FieldGroup
              {...form.group(`${row}.clusterIds`)}
              label={scopes.some}
              hidesLabel
              className="flex flex-wrap gap-x-4 gap-y-1"
            >
              {clusters.map(({ id, name }) => (
                <CheckboxField
                  key={id}
                  label={name}
                  checked={clusterIds.includes(id)}
                  onChange={() => setClusters(toggled(clusterIds, id))}
                />
              ))}
            </FieldGroup>
          </div>
        ) : null}
      </div>
    );
  });
}

export function MappingPanel(props: Props) {
  const t = useT();
  return (
    <Panel title={t({ en: 'Roles', zh: '角色' })}>
      <div className="flex flex-col gap-3 p-4">
        <p className="text-muted">
          {t({
            en: 'Only members of these groups can sign in. A user who is in several groups gets the highest of those groups’ roles.',
            zh: '只有以下用户组的成员可以登录。属于多个组的用户获得其中最高的角色。',
          })}
        </p>
        <MappingRows {...props} />
        <Button small className="self-start" onClick={() => addMapping(props.form)}>
          <Plus aria-hidden className="size-4" />
          {t({ en: 'Add group', zh: '添加用户组' })}
        </Button>
      </div>
    </Panel>
  );
}
