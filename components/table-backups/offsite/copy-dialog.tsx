'use client';

import { useFields } from '@/components/form/use-fields';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { NamedOptions, SelectField } from '@/components/ui/field';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { OffsiteView } from '@/lib/table-backups/offsite-storage/view';

interface Props {
  clusterId: string;
  points: OffsiteView['points'];
  targets: { id: string; name: string }[];
  initial: { pointId: string; targetId: string };
  onClose: () => void;
}

export function CopyDialog({ clusterId, points, targets, initial, onClose }: Props) {
  const t = useT();
  const when = useWhen();
  // No value can be wrong.
  const form = useFields(initial);
  return (
    <OperationDialog
      kind="offsite-copy"
      input={{ clusterId, ...form.values }}
      title={t({ en: 'Copy a restore point off site', zh: '将恢复点复制到异地' })}
      verb={{ en: 'Copy and verify', zh: '复制并校验' }}
      onClose={onClose}
      fields={form}
      form={
        <div className="grid grid-cols-2 gap-3">
          <SelectField label={{ en: 'Restore point', zh: '恢复点' }} {...form.field('pointId')}>
            <NamedOptions
              of={points.map(({ id, takenAt, policyName }) => ({
                id,
                name: `${when.time(takenAt)} · ${policyName}`,
              }))}
            />
          </SelectField>
          <SelectField label={{ en: 'Target', zh: '目标' }} {...form.field('targetId')}>
            <NamedOptions of={targets} />
          </SelectField>
        </div>
      }
    />
  );
}
