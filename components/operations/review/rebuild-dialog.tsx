'use client';

import { useFields } from '@/components/form/use-fields';
import { SelectField } from '@/components/ui/field';
import { HostOptions } from '@/components/ui/host-names';
import { useT } from '@/lib/core/i18n/client';
import { OperationDialog } from './operation-dialog';

interface Props {
  clusterId: string;
  /** The addresses to choose from. */
  hosts: string[];
  onClose: () => void;
}

export default function RebuildDialog({ clusterId, hosts, onClose }: Props) {
  const t = useT();
  // No value can be wrong.
  const form = useFields({ host: hosts.length === 1 ? hosts[0] : '' });
  const { host } = form.values;
  return (
    <OperationDialog
      kind="rebuild-host"
      input={host ? { clusterId, host } : undefined}
      title={t({ en: 'Rebuild the host', zh: '重建主机' })}
      verb={{ en: 'Rebuild', zh: '重建' }}
      fields={form}
      form={
        <SelectField
          label={{ en: 'Host that lost its files', zh: '丢失文件的主机' }}
          className="w-72"
          {...form.field('host')}
        >
          {host ? null : <option value="">{t({ en: 'Choose…', zh: '请选择…' })}</option>}
          <HostOptions hosts={hosts.map((address) => ({ address }))} />
        </SelectField>
      }
      onClose={onClose}
    />
  );
}
