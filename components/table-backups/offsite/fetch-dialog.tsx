'use client';

import { useFields } from '@/components/form/use-fields';
import { useSettled } from '@/components/form/use-settled';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { CheckboxField, FieldGroup, Options, SelectField, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { CopyRow, OffsiteView } from '@/lib/table-backups/offsite-storage/view';

interface Props extends Pick<OffsiteView, 'dataNodes' | 'directory'> {
  clusterId: string;
  copy: CopyRow;
  onClose: () => void;
}

export function FetchDialog({ clusterId, copy, dataNodes, directory, onClose }: Props) {
  const t = useT();
  const form = useFields({ nodeAlias: dataNodes[0] ?? '', directory, databases: copy.databases });
  const { databases, ...place } = form.values;
  const input = useSettled({
    clusterId,
    sourceClusterId: copy.sourceClusterId,
    copyId: copy.id,
    ...place,
    ...(databases.length < copy.databases.length && { databases }),
  });
  const size = formatBytes(copy.sizeBytes);
  return (
    <OperationDialog
      kind="offsite-fetch"
      input={input}
      title={t({ en: 'Fetch an off-site copy', zh: '取回异地副本' })}
      verb={{ en: 'Fetch', zh: '取回' }}
      onClose={onClose}
      fields={form}
      form={
        <>
          <p>
            {t({
              en: `Deck downloads the off-site copy (${size} in all) to the host of a data node. The copy then appears under Restore points. Your tables do not change until you restore from that copy.`,
              zh: `Deck 将把异地副本（共 ${size}）下载到某个数据节点所在的主机，之后该副本会出现在“恢复点”中。在您从中恢复之前，任何表都不会改变。`,
            })}
          </p>
          <div className="grid grid-cols-2 gap-3">
            <SelectField label={{ en: 'Data node', zh: '数据节点' }} {...form.field('nodeAlias')}>
              <Options of={dataNodes} />
            </SelectField>
            <TextField
              {...form.field('directory')}
              label={{ en: 'Directory on the node’s host', zh: '该节点主机上的目录' }}
              mono
              required
            />
          </div>
          {copy.databases.length > 1 ? (
            <FieldGroup {...form.group('databases')} label={{ en: 'Databases', zh: '数据库' }}>
              <CheckboxField
                small
                checked={databases.length === copy.databases.length}
                onChange={(all) => form.set({ databases: all ? copy.databases : [] })}
              >
                {t({ en: 'All databases', zh: '全部数据库' })}
              </CheckboxField>
              {copy.databases.map((path) => (
                <CheckboxField
                  key={path}
                  small
                  checked={databases.includes(path)}
                  onChange={() => form.set({ databases: toggled(databases, path) })}
                >
                  <span className="break-all font-mono text-sm">{path}</span>
                </CheckboxField>
              ))}
            </FieldGroup>
          ) : null}
        </>
      }
    />
  );
}
