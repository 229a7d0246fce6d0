'use client';

import type { ComponentProps } from 'react';
import type { Fields } from '@/components/form/use-fields';
import { Options, SelectField, TextField } from '@/components/ui/field';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { RestoreChoices } from '@/lib/table-backups/restore/choices';

export interface PointDialogProps {
  clusterId: string;
  pointId: string;
  onClose: () => void;
}

/** Returns undefined for an empty field, so that the operation uses its default. */
export const given = (text: string): string | undefined => text.trim() || undefined;

export function TakenAt({ choices }: { choices: RestoreChoices }) {
  const t = useT();
  return (
    <p className="text-muted">
      {t({ en: 'Restore point: ', zh: '恢复点：' })}
      <Time at={choices.takenAt} exact />
    </p>
  );
}

/** The value of `DatabaseField` for every database of the restore point. */
export const ALL_DATABASES = '*';

export const chosenDatabase = (value: string): string | undefined =>
  value === ALL_DATABASES ? undefined : value || undefined;

/** With an empty value, nothing is selected yet. */
export function DatabaseField({
  choices,
  ...props
}: { choices: RestoreChoices } & Omit<ComponentProps<typeof SelectField>, 'label'>) {
  const t = useT();
  return (
    <SelectField {...props} label={{ en: 'Database', zh: '数据库' }}>
      {props.value ? null : (
        <option value="">{t({ en: 'Choose what to restore', zh: '请选择要恢复的内容' })}</option>
      )}
      <Options of={choices.databases.map(({ path }) => path)} />
      <option value={ALL_DATABASES}>{t({ en: 'All databases', zh: '全部数据库' })}</option>
    </SelectField>
  );
}

interface ReaderProps {
  nodes: string[];
  form: { field(name: 'nodeAlias' | 'directory'): ReturnType<Fields<{ text: string }>['field']> };
}

/** Which node reads the files, and where it keeps its copy of them. */
export function ReaderFields({ nodes, form }: ReaderProps) {
  const t = useT();
  const automatic = t({ en: 'Automatic', zh: '自动选择' });
  return (
    <details>
      <summary className="text-muted">
        {t({ en: 'Data node and temporary directory', zh: '数据节点与临时目录' })}
      </summary>
      <div className="mt-2 grid grid-cols-2 gap-3">
        <SelectField label={{ en: 'Data node', zh: '数据节点' }} {...form.field('nodeAlias')}>
          <option value="">{automatic}</option>
          <Options of={nodes} />
        </SelectField>
        <TextField
          {...form.field('directory')}
          mono
          label={{ en: 'Temporary directory', zh: '临时目录' }}
          help={{
            en: 'Deck copies the backup files to this directory on the node’s host. Deck deletes the copies after the restore.',
            zh: 'Deck 将备份文件复制到该节点所在主机的此目录，用完后删除。',
          }}
          placeholder={automatic}
        />
      </div>
    </details>
  );
}
