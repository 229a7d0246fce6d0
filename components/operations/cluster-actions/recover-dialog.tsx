'use client';

import { useFields } from '@/components/form/use-fields';
import { useSettled } from '@/components/form/use-settled';
import { NewHostButton } from '@/components/inventory/hosts/new-host';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { FieldGroup, TextField } from '@/components/ui/field';
import { Radios } from '@/components/ui/radios';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { InputOf } from '@/lib/registry/kinds';

type Way = InputOf<'recover-controller'>['from'];

const ways: Record<Way, Text> = {
  metadata: { en: 'The metadata copy and the surviving data nodes', zh: '元数据副本和幸存的数据节点' },
  tables: { en: 'Table backups', zh: '库表备份' },
};

/** Recovers from the loss of the only controller's host, or of a standalone server's. Mount it to open it. */
export function RecoverDialog({ clusterId, onClose }: { clusterId: string; onClose: () => void }) {
  const t = useT();
  const { controllers } = useCapabilities();
  const form = useFields({ from: (controllers ? 'metadata' : 'tables') as Way, host: '' });
  const { from } = form.values;
  const host = useSettled(form.values.host);
  return (
    <OperationDialog
      kind="recover-controller"
      input={host === undefined ? undefined : { clusterId, from, ...(host && { host }) }}
      title={t({ en: 'Recover from a lost host', zh: '主机丢失后恢复' })}
      verb={{ en: 'Recover', zh: '恢复' }}
      danger
      onClose={onClose}
      fields={form}
      form={
        <>
          {controllers ? (
            <FieldGroup {...form.group('from')} label={{ en: 'Recover from', zh: '恢复来源' }}>
              <Radios name="from" words={ways} value={from} onChange={(next) => form.set({ from: next })} />
            </FieldGroup>
          ) : null}
          <TextField
            {...form.field('host')}
            label={{ en: 'Spare host', zh: '备用主机' }}
            help={{
              en: 'Its name or address on the Hosts page. Leave it empty if the lost host is back at its old address.',
              zh: '填写其在“主机”页中的名称或地址。如果丢失的主机已在原地址重装，请留空。',
            }}
            // Enter in the name must not start the run.
            onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
          />
          <NewHostButton onAdded={([{ name }]) => form.set({ host: name })} />
        </>
      }
    />
  );
}
