'use client';

import { useFields } from '@/components/form/use-fields';
import { useSettled } from '@/components/form/use-settled';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Estimate } from '@/components/table-backups/backup/backup-dialog';
import { RestorePreview } from '@/components/table-backups/restore/restore-preview';
import { given, ReaderFields } from '@/components/table-backups/restore/source-fields';
import { useT } from '@/lib/core/i18n/client';
import type { MoveTarget } from '@/lib/table-backups/move/view';

interface Props {
  step: 'backup' | 'restore';
  clusterId: string;
  target: MoveTarget;
  onClose: () => void;
}

export default function CopyDialog({ step, clusterId, target, onClose }: Props) {
  const t = useT();
  const form = useFields({ nodeAlias: '', directory: '' });
  const input = useSettled({
    clusterId: target.id,
    sourceClusterId: clusterId,
    nodeAlias: given(form.values.nodeAlias),
    directory: given(form.values.directory),
  });
  if (step === 'backup')
    return (
      <OperationDialog
        kind="server-move-backup"
        input={{ clusterId, targetClusterId: target.id }}
        title={t({ en: `Back up for the move to ${target.name}`, zh: `为迁移到 ${target.name} 执行备份` })}
        verb={{ en: 'Start backup', zh: '开始备份' }}
        onClose={onClose}
      >
        {(shown) => shown && <Estimate {...shown} />}
      </OperationDialog>
    );
  return (
    <OperationDialog
      kind="server-move-restore"
      input={input}
      title={t({ en: `Restore into ${target.name}`, zh: `恢复到 ${target.name}` })}
      verb={(shown) =>
        shown?.lines.some(({ replaces }) => replaces)
          ? { en: 'Restore and replace', zh: '恢复并替换' }
          : { en: 'Restore', zh: '开始恢复' }
      }
      fields={form}
      form={<ReaderFields nodes={target.dataNodes} form={form} />}
      onClose={onClose}
    >
      {(shown) => shown && <RestorePreview {...shown} />}
    </OperationDialog>
  );
}
