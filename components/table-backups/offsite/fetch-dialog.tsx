'use client';

import { useState } from 'react';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { CheckboxField, Options, SelectField, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { CopyRow, OffsiteView } from '@/lib/table-backups/offsite-storage/view';

interface Props extends Pick<OffsiteView, 'dataNodes' | 'directory'> {
  clusterId: string;
  copy: CopyRow;
  onClose: () => void;
}

export function FetchDialog({ clusterId, copy, dataNodes, onClose, ...suggested }: Props) {
  const t = useT();
  const [nodeAlias, setNodeAlias] = useState(dataNodes[0] ?? '');
  const [directory, setDirectory] = useState(suggested.directory);
  // Each review connects to the host, so it waits until the path has been typed.
  const [reviewed, setReviewed] = useState(directory);
  const [databases, setDatabases] = useState(copy.databases);
  const size = formatBytes(copy.sizeBytes);
  return (
    <OperationDialog
      kind="offsite-fetch"
      input={{
        clusterId,
        sourceClusterId: copy.sourceClusterId,
        copyId: copy.id,
        nodeAlias,
        directory: reviewed,
        ...(databases.length < copy.databases.length && { databases }),
      }}
      aside={{ directory }}
      title={t({ en: 'Fetch an off-site copy', zh: '取回异地副本' })}
      verb={{ en: 'Fetch', zh: '取回' }}
      onClose={onClose}
      form={
        <>
          <p>
            {t({
              en: `Deck downloads the off-site copy (${size} in all) to the host of a data node. The copy then appears under Restore points. Your tables do not change until you restore from that copy.`,
              zh: `Deck 将把异地副本（共 ${size}）下载到某个数据节点所在的主机，之后该副本会出现在“恢复点”中。在您从中恢复之前，任何表都不会改变。`,
            })}
          </p>
          <div className="grid grid-cols-2 gap-3">
            <SelectField
              label={t({ en: 'Data node', zh: '数据节点' })}
              value={nodeAlias}
              onChange={(e) => setNodeAlias(e.target.value)}
            >
              <Options of={dataNodes} />
            </SelectField>
            <TextField
              field="directory"
              label={t({ en: 'Directory on the node’s host', zh: '该节点主机上的目录' })}
              mono
              required
              value={directory}
              onChange={(e) => setDirectory(e.target.value)}
              onBlur={() => setReviewed(directory)}
            />
          </div>
          {copy.databases.length > 1 ? (
            <fieldset className="flex max-h-48 flex-col gap-1 overflow-y-auto">
              <legend className="mb-1 font-medium">{t({ en: 'Databases', zh: '数据库' })}</legend>
              <CheckboxField
                small
                checked={databases.length === copy.databases.length}
                onChange={(all) => setDatabases(all ? copy.databases : [])}
              >
                {t({ en: 'All databases', zh: '全部数据库' })}
              </CheckboxField>
              {copy.databases.map((path) => (
                <CheckboxField
                  key={path}
                  small
                  checked={databases.includes(path)}
                  onChange={() => setDatabases(toggled(databases, path))}
                >
                  <span className="break-all font-mono text-sm">{path}</span>
                </CheckboxField>
              ))}
            </fieldset>
          ) : null}
        </>
      }
    />
  );
}
